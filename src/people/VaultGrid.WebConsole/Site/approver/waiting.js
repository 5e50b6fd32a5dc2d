// What a frozen key will pay once its freeze is lifted. Each request can be rejected where it stands.
import { all } from '../api.js';
import { hearsayCard } from '../requests/hearsay.js';
import { approvalsInShort, headline } from '../requests/listing.js';
import { withReadings } from '../requests/readings.js';
import { button } from '../ui/controls.js';
import { aside, link, notice } from '../ui/layout.js';
import { right, table } from '../ui/table.js';
import { count, quoted, said, who } from '../ui/text.js';
import { listAccounts, openPaymentsOf } from '../wallet/accounts.js';
import { inShort, paymentPage } from '../wallet/payments.js';
import { confirmRejection } from './decision.js';

/** @import { RequestReading } from '../../answers.js' */
/** @typedef {{ requestId: string, action: string, state: string, approvals: number, caller: string, reading: RequestReading | null }} ReadRequest */
/** @typedef {{ account: string, id: string, state: string, purpose: string, caller: string, requestId?: string }} Payment */

const MAX_READ = 50;
const MAX_ACCOUNTS = 500;

/** @param {string} key */
export async function askWaiting(key) {
  const [open, accounts] = await Promise.all([all('/v1/requests', { state: 'open' }), listAccounts(undefined, MAX_ACCOUNTS)]);

  // Those with the most approvals leave first.
  const asked = open.filter(request => request.key === key && request.action === 'sign').toSorted((one, other) => other.approvals - one.approvals);
  const own = accounts.items.filter((/** @type {{ key?: string }} */ account) => account.key === key);

  /** @type {Payment[]} */
  const payments = (await Promise.all(own.map(openPaymentsOf))).flat();
  return {
    requests: /** @type {ReadRequest[]} */ (await withReadings(asked.slice(0, MAX_READ))),
    unread: asked.length - MAX_READ,
    ownCalls: payments.filter(payment => payment.state === 'unsigned' && !payment.requestId),
  };
}

/** @param {Awaited<ReturnType<typeof askWaiting>>} waiting @param {() => Promise<void>} refresh */
export function waitingCard({ requests, unread, ownCalls }, refresh) {
  const reject = (/** @type {ReadRequest} */ request) =>
    request.reading && button('Reject', () => confirmRejection({ status: request, reading: request.reading, refresh }), { class: 'refusing' });

  /** @type {Record<string, (request: ReadRequest) => unknown>} */
  const ofRequests = {
    Payment: request => [link(`request/${request.requestId}`, headline(request)), request.reading && aside(quoted(request.reading.purpose))],
    Approvals: approvalsInShort,
    'Ordered by': request => said(who(request.caller)),
    Action: right(reject),
  };

  /** @type {Record<string, (payment: Payment) => unknown>} */
  const ofCalls = {
    Payment: payment => [link(paymentPage(payment), inShort(payment)), aside(quoted(payment.purpose))],
    'Ordered by': payment => said(who(payment.caller)),
  };
  return hearsayCard(
    'What leaves after the lift',
    table('Waiting payments', requests, ofRequests, 'No payment waits for approvers.'),
    unread > 0 && notice('warn', `Not shown: ${count(unread, 'further request')}, with no more approvals than these.`),
    ownCalls.length > 0 && [
      notice('warn', 'A client can sign these by itself, within its permits. If you doubt one, freeze that client before the lift.'),
      table('Payments by own call', ownCalls, ofCalls),
    ],
  );
}
