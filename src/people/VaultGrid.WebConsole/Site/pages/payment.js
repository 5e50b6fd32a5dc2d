// One payment, with what can still be done about it.
import { amount, exact } from '../ui/amounts.js';
import { command } from '../ui/copy.js';
import { h } from '../ui/dom.js';
import { aside, badge, card, columns, facts, fold, link, linkButton, row, title, warning } from '../ui/layout.js';
import { quoted, said, who } from '../ui/text.js';
import { time } from '../ui/time.js';
import { accountOf, paymentOf } from '../wallet/accounts.js';
import { payeeOf, progress } from '../wallet/payments.js';
import { replacements } from '../wallet/replacing.js';

const EVERY_MS = 2000;

const awaitsApprovals = payment =>
  payment.requestId && ['unsigned', 'signed', 'sent'].includes(payment.state) && !payment.transactions.at(-1)?.hash;

const order = payment =>
  h(
    'section',
    { class: 'card' },
    title(h('span', { class: 'verb' }, 'Payment '), exact(payment.amount, payment.asset)),
    facts({
      To: payeeOf(payment),
      From: link(`wallet/${payment.account}`, said(payment.account)),
      'Fee ceiling': amount(payment.feeCeiling, payment.coin, { up: true }),
      Purpose: quoted(payment.purpose),
      Ordered: [time(payment.ordered), ' by ', said(who(payment.caller))],
      Id: said(payment.id),
      Batch: said(payment.batch),
    }),
    payment.warnings.map(warning),
  );

const givingUp = payment => [
  aside('It may have been paid. Look for its transactions in an explorer. If you then want to end it:'),
  command(`vaultgrid wallet cancel ${payment.account} ${payment.id} --give-up`),
];

function requestLink(payment) {
  const path = `request/${payment.requestId}`;
  return row(
    awaitsApprovals(payment)
      ? linkButton(path, 'Review its request', 'primary')
      : link(path, 'Its request and approvals'),
  );
}

export default async function ({ args: [name, id], rights, live }) {
  const account = await accountOf(name);
  const mayPay = rights.mayPay(account);
  const draw = (payment, refresh) => [
    columns(
      order(payment),
      card(
        ['Payment ', badge(payment.state)],
        progress(payment),
        payment.requestId && requestLink(payment),
        mayPay && replacements(payment, refresh),
        mayPay && payment.state === 'unknown' && givingUp(payment),
      ),
    ),
    payment.nonce >= 0 && fold('Technical details', facts({ Nonce: payment.nonce })),
  ];
  return live(() => paymentOf(name, id), draw, EVERY_MS);
}
