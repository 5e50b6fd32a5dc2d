// Payments, and where they stand.
import { amount, exact } from '../ui/amounts.js';
import { stages } from '../ui/charts.js';
import { hash } from '../ui/copy.js';
import { h } from '../ui/dom.js';
import { aside, badge, facts, link } from '../ui/layout.js';
import { right, table } from '../ui/table.js';
import { address, quoted, said, sentence, who } from '../ui/text.js';
import { time } from '../ui/time.js';
import { detailOf } from '../words.js';

const STAGES = { unsigned: 'Ordered', signed: 'Signed', sent: 'Sent', included: 'In a block', final: 'Final' };

export const paymentPage = payment => `payment/${payment.account}/${payment.id}`;

export const payeeOf = payment => [
  payment.payee && h('strong', { class: 'payee' }, said(payment.payee)),
  address(payment.to),
];

/** Such as "2 ETH to acme". */
export const inShort = payment => [
  exact(payment.amount, payment.asset),
  ' to ',
  payment.payee ? said(payment.payee) : address(payment.to),
];

export const paymentTable = payments =>
  table(
    'Payments',
    payments,
    {
      Payment: payment => [
        link(paymentPage(payment), said(payment.id)),
        payment.purpose && aside(quoted(payment.purpose)),
      ],
      Amount: right(payment => amount(payment.amount, payment.asset)),
      To: payeeOf,
      State: payment => [badge(payment.state), payment.stoppedBy && badge('stopped', 'warn'), payment.detail && aside(sentence(detailOf(payment)))],
      Ordered: payment => time(payment.ordered),
    },
    'No payments yet.',
  );

const VERDICTS = { waiting: 'Waits for', cleared: 'Cleared by', refused: 'Refused by' };

const verdict = ({ state, screeners, reason }) => [`${VERDICTS[state] ?? state} `, said(screeners.join(' and ')), reason && [': ', quoted(reason)]];

/** How far a payment has come on its chain. */
export const progress = payment => [
  payment.state in STAGES && stages(Object.values(STAGES), Object.keys(STAGES).indexOf(payment.state) + 1),
  payment.detail && h('p', {}, sentence(detailOf(payment)), '.'),
  facts({
    'Stopped by': payment.stoppedBy && said(who(payment.stoppedBy)),
    Screening: payment.screening && verdict(payment.screening),
    'Approved by': payment.approvedBy && said(who(payment.approvedBy.join(', '))),
    Transaction: hash(payment.hash),
    Block: payment.block?.number.toLocaleString('en'),
    'Fee paid': payment.fee && amount(payment.fee, payment.coin),
  }),
];
