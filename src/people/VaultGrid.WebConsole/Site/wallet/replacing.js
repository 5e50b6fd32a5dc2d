// Speeding a payment up, and cancelling it (docs/build/payments.md, "Speed up and cancel").
import { post } from '../api.js';
import { exact } from '../ui/amounts.js';
import { button, closeDialog, field, form, openDialog } from '../ui/controls.js';
import { announce, h } from '../ui/dom.js';
import { notice, row } from '../ui/layout.js';
import { detailOf } from '../words.js';
import { paymentPath } from './accounts.js';
import { amountInput } from './ordering.js';
import { inShort } from './payments.js';

const MOST_SPEED_UPS = 15;

const newest = payment => payment.transactions.at(-1);

// A payment without a request is signed by its caller, and so is each replacement. The console has no key for that.
const isReplaceable = payment => ['signed', 'sent'].includes(payment.state) && Boolean(payment.requestId);

// In Bitcoin, the payouts of a batch are one transaction.
const isCancelledAlone = payment => !(payment.batch && payment.chain.startsWith('bitcoin:'));

// No fee helps a payment that waits behind another.
function canSpeedUp(payment) {
  if (!isReplaceable(payment) || payment.blockedBy) return false;
  return Boolean(newest(payment)?.hash) && payment.transactions.length <= MOST_SPEED_UPS;
}

const canCancel = payment =>
  (payment.state === 'unsigned' || isReplaceable(payment)) && isCancelledAlone(payment) && !newest(payment)?.cancels;

const ceilingField = payment =>
  field(
    `Higher fee ceiling in ${payment.coin}`,
    amountInput('feeCeiling'),
    'Optional. A higher ceiling needs new approvals.',
  );

async function replace(payment, how, order, refresh) {
  const changed = await post(`${paymentPath(payment)}/${how}`, order);
  closeDialog();
  await refresh();
  announce(`The payment is ${changed.state}. ${detailOf(changed) ?? ''}`);
  return changed;
}

function speedUp(payment, refresh) {
  // It names the transaction that it replaces, so a retry raises the fee once.
  async function send({ feeCeiling }) {
    await replace(payment, 'speed-up', { replaces: newest(payment).hash, feeCeiling: feeCeiling || undefined }, refresh);
  }
  openDialog(
    'Speed up this payment?',
    h('p', { class: 'effect' }, inShort(payment)),
    h(
      'p',
      {},
      'It is sent again with a higher fee, below its approved ceiling of ',
      exact(payment.feeCeiling, payment.coin),
      '. The chain takes only one of the two.',
    ),
    form('Raise the fee', send, ceilingField(payment)),
  );
}

function cancel(payment, refresh) {
  const isSigned = payment.state !== 'unsigned';
  async function send({ feeCeiling }) {
    const { state } = await replace(payment, 'cancel', { feeCeiling: feeCeiling || undefined }, refresh);
    if (isSigned || state === 'dropped') return;
    openDialog(
      'This payment was not dropped',
      notice('warn', 'It went on meanwhile, and may still be paid. Wait for “cancelled” before you pay again.'),
    );
  }
  const outcome = isSigned
    ? 'It is signed, so a transaction that pays nobody races it, for a fee. Either may win: wait for “cancelled” before you pay again.'
    : 'It is not signed yet. It is dropped at once, and costs nothing.';
  openDialog(
    'Cancel this payment?',
    h('p', { class: 'effect' }, inShort(payment)),
    h('p', {}, outcome),
    form({ label: 'Cancel the payment', kind: 'danger' }, send, isSigned && ceilingField(payment)),
  );
}

/** The buttons that this payment's state allows. */
export const replacements = (payment, refresh) =>
  row(
    canSpeedUp(payment) && button('Speed up', () => speedUp(payment, refresh)),
    canCancel(payment) && button('Cancel payment', () => cancel(payment, refresh)),
  );
