// Orders a payment: a form, then what the wallet has built of it, then the order.
import { get } from '../api.js';
import { isDecimal, isZero } from '../decimals.js';
import { amount, exact } from '../ui/amounts.js';
import { action, button, field, form, input, openDialog } from '../ui/controls.js';
import { focusPage, h } from '../ui/dom.js';
import { aside, card, columns, facts, heading, link, notice, warning } from '../ui/layout.js';
import { quoted, said } from '../ui/text.js';
import { accountOf, accountPath, balancesOf, canPayFrom } from '../wallet/accounts.js';
import { balanceTiles } from '../wallet/balances.js';
import { amountInput, forget, nextOrder, preview, send } from '../wallet/ordering.js';
import { inShort, payeeOf, paymentPage } from '../wallet/payments.js';

async function review(account, typed) {
  const order = Object.fromEntries(Object.entries(typed).map(([name, value]) => [name, value.trim() || undefined]));
  const built = await preview(account, order);

  // The address and the fee that were shown are ordered, whatever the name means and the chain asks by then.
  async function confirm() {
    const payment = await send(account, { ...order, to: built.to, feeCeiling: built.feeCeiling });
    location.hash = `#/${paymentPage(payment)}`;
  }
  openDialog(
    'Order this payment?',
    h('p', { class: 'sum' }, exact(built.amount, built.asset)),
    facts({
      To: payeeOf(built),
      From: said(account.name),
      'Fee ceiling': amount(built.feeCeiling, built.coin, { up: true }),
      Purpose: quoted(built.purpose),
    }),
    built.warnings.map(warning),
    built.reason?.total && warning(built.detail),
    aside(
      'It is paid once the key’s administrators have approved it.',
      // The wallet names the gaps only when it files the request.
      built.chain.startsWith('eip155:') &&
        ' If earlier payments are still unsigned, the request adds fees for filling their gaps, and shows the total.',
    ),
    action('Order payment', confirm),
  );
}

function payeeField(book, value) {
  const suggestions = h(
    'datalist',
    { id: 'book' },
    book.map(entry => h('option', { value: entry.name ?? entry.address }, entry.address)),
  );
  const hint = book.length > 0 ? 'A name from the address book, or a whole address.' : 'A whole address.';
  return [field('Payee', input('to', { required: true, list: 'book', value }), hint), suggestions];
}

function assetField(balances, chosen) {
  const option = ({ asset, contract = '' }) =>
    h('option', { value: contract, selected: contract === (chosen ?? '') }, asset);
  return field('Asset', h('select', { name: 'asset' }, balances.map(option)));
}

function orderForm(account, book, payable, { id, unanswered = {} }) {
  const idInput = input('id', {
    required: true,
    value: id,
    pattern: '[\\w\\-]{1,64}',
    title: 'Up to 64 letters, digits, hyphens and underscores',
  });
  return form(
    'Review',
    typed => review(account, typed),
    payeeField(book, unanswered.to),
    h(
      'div',
      { class: 'pair' },
      field('Amount', amountInput('amount', { required: true, value: unanswered.amount })),
      assetField(payable, unanswered.asset),
    ),
    field(
      'Purpose',
      input('purpose', { maxlength: 200, value: unanswered.purpose }),
      'Approvers read it, and the statement keeps it.',
    ),
    field('Id', idInput, 'Each id is paid once. Put in your own, such as an invoice’s number.'),
  );
}

/** It stays until the user dismisses it: a page that was loaded may not have been read. */
function reminder(account, id, ...words) {
  function dismiss() {
    forget(account, id);
    shown.remove();
    focusPage();
  }
  const shown = notice('warn', words, ' ', button('Dismiss', dismiss, { class: 'inline' }));
  return shown;
}

function earlierOrders(account, { arrived, unanswered }) {
  const came = 'An order got no answer, but it arrived. Don’t order it again: ';
  const lost = 'An order got no answer. Here it is again, under the same id, so it is paid only once.';
  return [
    arrived.map(payment => reminder(account, payment.id, came, link(paymentPage(payment), inShort(payment)))),
    unanswered && reminder(account, unanswered.id, lost),
  ];
}

// The form would otherwise offer an unanswered order's amount in another asset.
const isOffered = ({ available, contract }, unanswered) =>
  (isDecimal(available) && !isZero(available)) || (unanswered && contract === unanswered.asset);

export default async function ({ args: [name], rights }) {
  const account = await accountOf(name);
  const top = heading('Pay', 'From ', link(`wallet/${name}`, said(name)));
  if (!canPayFrom(account, rights))
    return [
      top,
      notice(
        'warn',
        'Paying here takes an account with a key of the grid, and the rights ‘file’ and ‘execute’ on that key.',
      ),
    ];

  const [balances, book, next] = await Promise.all([
    balancesOf(account),
    get(`${accountPath(name)}/address-book`),
    nextOrder(account),
  ]);
  const payable = balances.items?.filter(balance => isOffered(balance, next.unanswered)) ?? [];
  const order =
    payable.length > 0 ? orderForm(account, book.items, payable, next) : aside('Nothing is available to pay from.');
  const cards = columns(card('New payment', order), card('Balances', balanceTiles(balances)));
  return [top, earlierOrders(account, next), cards];
}
