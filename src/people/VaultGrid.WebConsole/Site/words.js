// The console's words for the API's states. There "held" is also a node's phase and a share's state; here only a deposit is held.

export const phaseOf = ({ phase }) => (phase === 'held' ? 'suspended' : phase);

export const shareStateOf = ({ state }) => ({ held: 'has its share', missing: 'lacks its share' })[state] ?? state;

/** What a payment waits for, or why it ended. An earlier payment that the wallet calls "held up" is "stuck" here. */
export function detailOf({ detail, reason, blockedBy }) {
  if (reason?.name !== 'earlier-payment' || reason.nonce === undefined || blockedBy) return detail;
  const earlier = reason.payment ? `payment ${reason.payment}` : 'a payment of another account of this address';
  return `waits for ${earlier}, which has nonce ${reason.nonce} and is stuck`;
}

/** What a payment lacks of a total, and the way out. */
export function shortageOf({ total, until }) {
  const { unit, needed, available, limit, period, onFees, note } = total;
  const lack = `this takes ${needed} ${unit} of the ${onFees ? 'fee-total' : 'total'} ${limit} ${unit} in ${period}`;
  return `${lack}, of which ${available} ${unit} can be paid now${note ? ` (${note})` : ''}; ${wayOutOf(total, until)}`;
}

function wayOutOf({ needsAllHolders }, until) {
  if (until) return `waiting helps: enough is free at ${new Date(until).toISOString().slice(0, 19)}Z`;
  return needsAllHolders ? 'bring all holders back, or pay less at once' : "waiting doesn't help: pay less at once, or raise the total";
}
