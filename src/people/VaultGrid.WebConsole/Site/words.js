// The console's words for the API's states. There "held" is also a node's phase and a share's state; here only a deposit is held.

export const phaseOf = ({ phase }) => (phase === 'held' ? 'suspended' : phase);

export const shareStateOf = ({ state }) => ({ held: 'has its share', missing: 'lacks its share' })[state] ?? state;

/** What a payment waits for, or why it ended. An earlier payment that the wallet calls "held up" is "stuck" here. */
export function detailOf({ detail, reason }) {
  if (reason?.name !== 'earlier-payment') return detail;
  const earlier = reason.payment ? `payment ${reason.payment}` : 'a payment of another account of this address';
  const waits = `waits for ${earlier}, which has nonce ${reason.nonce} and is`;

  // A sentence that says more, such as why a speed-up failed, is shown whole.
  return detail === `${waits} held up` ? `${waits} stuck` : detail;
}
