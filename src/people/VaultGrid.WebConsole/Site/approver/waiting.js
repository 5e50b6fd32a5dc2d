// What a frozen key will pay once its freeze is lifted. Each request can be rejected, and each other payment stopped, where it stands.
import { all, get, post } from '../api.js';
import { hearsayCard } from '../requests/hearsay.js';
import { approvalsInShort, headline } from '../requests/listing.js';
import { withReadings } from '../requests/readings.js';
import { action, button, closeDialog, openDialog } from '../ui/controls.js';
import { h } from '../ui/dom.js';
import { aside, link, notice } from '../ui/layout.js';
import { right, table } from '../ui/table.js';
import { quoted, said, who } from '../ui/text.js';
import { inShort, paymentPage } from '../wallet/payments.js';
import { confirmRejection } from './decision.js';
import { keyPath } from './forms.js';

/** @import { RequestReading } from '../../answers.js' */
/** @typedef {{ requestId: string, action: string, state: string, approvals: number, caller: string, reading: RequestReading | null }} ReadRequest */
/** @typedef {{ account: string, id: string, state: string, purpose: string, caller: string, requestId?: string, hash?: string, batch?: string, stoppedBy?: string }} Payment */

const MAX_READ = 50;

const STATES = { unsigned: 'Not signed', signed: 'Signed, waits to be sent', sent: 'Sent, in no block', unknown: 'May have been paid' };
const CAN_BE_SENT = 'Whoever has a signed transaction can still send it, until a block has its cancellation. A client has those of its own calls.';

/** @param {string} key */
export async function askWaiting(key) {
  const [open, payments] = await Promise.all([all('/v1/requests', { state: 'open' }), get(`${keyPath({ key })}/payments`)]);

  // Those with the most approvals leave first.
  const asked = open.filter(request => request.key === key && request.action === 'sign').toSorted((one, other) => other.approvals - one.approvals);
  const ids = new Set(asked.map(request => request.requestId));
  return {
    requests: /** @type {ReadRequest[]} */ (await withReadings(asked.slice(0, MAX_READ))),
    unread: /** @type {ReadRequest[]} */ (asked.slice(MAX_READ)),
    others: /** @type {Payment[]} */ (payments.items).filter(payment => payment.hash || !ids.has(payment.requestId)),
  };
}

/** @param {Payment} payment @param {() => Promise<void>} refresh */
function confirmStop(payment, refresh) {
  async function stop() {
    await post(`/console/api/accounts/${payment.account}/payments/${payment.id}/stop`, {});
    closeDialog();
    await refresh();
  }
  const signed = 'The wallet sends only its cancellation, which is signed after the lift and may need approvals.';
  openDialog(
    'Stop this payment?',
    h('p', {}, h('strong', {}, inShort(payment))),
    h('p', {}, 'This can’t be undone. ', payment.hash ? signed : 'The wallet drops it, and takes no signature for it.'),
    payment.batch && aside('In Bitcoin, this stops all payouts of its batch.'),
    notice('warn', CAN_BE_SENT),
    action('Stop payment', stop),
  );
}

/** @param {Awaited<ReturnType<typeof askWaiting>>} waiting @param {() => Promise<void>} refresh */
export function waitingCard({ requests, unread, others }, refresh) {
  const reject = (/** @type {ReadRequest} */ request) =>
    request.reading && button('Reject', () => confirmRejection({ status: request, reading: request.reading, refresh }), { class: 'refusing' });

  /** @type {Record<string, (request: ReadRequest) => unknown>} */
  const ofRequests = {
    Payment: request => [link(`request/${request.requestId}`, headline(request)), request.reading && aside(quoted(request.reading.purpose))],
    Approvals: approvalsInShort,
    'Ordered by': request => said(who(request.caller)),
    Action: right(reject),
  };

  const stop = (/** @type {Payment} */ payment) =>
    payment.stoppedBy ? ['Stopped by ', said(who(payment.stoppedBy))] : button('Stop', () => confirmStop(payment, refresh), { class: 'refusing' });

  /** @type {Record<string, (payment: Payment) => unknown>} */
  const ofOthers = {
    Payment: payment => [link(paymentPage(payment), inShort(payment)), aside(quoted(payment.purpose))],
    State: payment => STATES[/** @type {keyof typeof STATES} */ (payment.state)] ?? said(payment.state),
    'Ordered by': payment => said(who(payment.caller)),
    Action: right(stop),
  };
  return hearsayCard(
    'What leaves after the lift',
    table('Waiting payments', requests, ofRequests, 'No payment waits for approvers.'),
    unread.length > 0 && [
      notice('warn', 'These have no more approvals than those above. Open one to read or reject it.'),
      table('Further requests', unread, { Request: (/** @type {ReadRequest} */ one) => link(`request/${one.requestId}`, said(one.requestId)) }),
    ],
    others.length > 0 && [notice('warn', CAN_BE_SENT), table('Payments that need no further approval', others, ofOthers)],
    aside('Clients go on paying within their permits. If you doubt one, freeze that client before the lift.'),
  );
}
