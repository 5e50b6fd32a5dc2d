// Requests in plain words, as the relay or the approver reads them from their bytes (RequestReading.cs).
import { get } from '../api.js';
import { jsonOf } from '../bytes.js';
import { isApprover } from '../host.js';

const READINGS_KEPT = 500;
const OPEN_KEPT_MS = 60_000;
const EFFECTS = [
  'transfer',
  'allowance',
  'revocation',
  'delegation',
  'ownership',
  'deployment',
  'message',
  'call',
  'staking',
  'lending',
  'proxy',
];
const AMOUNT = /^(?<value>\S+) (?<asset>.+)$/;
const PAYEE = /^(?:(?<name>[^()]+) \((?<named>\w+)\)|(?<bare>\w+)), (?<standing>.+)$/;

const kept = new Map();

export const isEffect = line => EFFECTS.includes(line.label);

/** Amount and payee of a request that pays one payee and does nothing else. */
function plainPayment(facts) {
  const [first, second] = facts;
  if (first?.label !== 'amount' || second?.label !== 'payee') return null;
  const amount = AMOUNT.exec(first.value)?.groups;
  const payee = PAYEE.exec(second.value)?.groups;
  return (
    amount && payee && { ...amount, name: payee.name, address: payee.named ?? payee.bare, standing: payee.standing }
  );
}

async function ask(id) {
  const reading = await get(`/console/api/requests/${id}`);
  const pays = plainPayment(reading.facts);
  return {
    ...reading,
    pays,
    facts: pays ? reading.facts.slice(2) : reading.facts,
    policy: reading.policy && jsonOf(reading.policy),
  };
}

/** The reading of a request in this status. It costs the relay many calls, so it is kept until the status changes. */
export async function read(status) {
  const { requestId, hash, state, changed, approvers, approverKeys, refusal } = status;

  // A key gets new prices and rules without a change of its open requests.
  const period = state === 'open' && Math.floor(performance.now() / OPEN_KEPT_MS);
  const key = [requestId, hash, state, changed, approvers, approverKeys, refusal?.detail, period].join();
  if (kept.size > READINGS_KEPT) kept.clear();
  if (kept.has(key)) return kept.get(key);
  const reading = await ask(status.requestId);

  // The key's holders may answer next time.
  if (isApprover && state === 'open' && reading.isRead && !reading.isApprovable) return reading;

  // A listing doesn't show that somebody has replaced their passkey's approval by their own key's.
  if (approverKeys || !reading.approvals?.ownKeysMissing) kept.set(key, reading);
  return reading;
}

/** The requests of a listing, each with its `reading` where that can be had: one that fails must not hide the others. */
export const withReadings = requests =>
  Promise.all(requests.map(async status => ({ ...status, reading: await read(status).catch(() => null) })));

/** A rejected request is one of the refused ones in the API. */
export const stateOf = status =>
  status.refusal?.code === 'request.rejected' && status.state === 'refused' ? 'rejected' : status.state;
