// One figure for all the fees that a request's approvals allow (MaxFee.cs), with its parts folded away.
import { amount } from '../ui/amounts.js';
import { h } from '../ui/dom.js';
import { aside, stack } from '../ui/layout.js';
import { capital, said } from '../ui/text.js';

// The relay's labels, and the names of these parts here.
const PARTS = new Map([
  ['fee', 'first attempt'],
  ['fee at most', 'first attempt'],
  ['fees', 'first attempts'],
  ['fee ceiling', 'fee ceiling'],
  ['fee ceilings', 'fee ceilings'],
  ['gap fees', 'gap fees'],
]);

export const isFeePart = line => PARTS.has(line.label);

/** A fee is an upper limit, so it is rounded up. */
function figure(fee, _, all) {
  const [value, ...unit] = fee.amount.split(' ');
  return h('p', {}, amount(value, unit.join(' '), { up: true }), all.length > 1 && [' on ', said(fee.chain)]);
}

function explained(parts) {
  const order = [...PARTS.keys()];
  const sorted = parts.toSorted((one, other) => order.indexOf(one.label) - order.indexOf(other.label));
  const has = label => parts.some(part => part.label === label);
  return h(
    'details',
    { class: 'parts' },
    h('summary', {}, 'How it adds up', has('gap fees') && ', with gap fees'),
    stack(
      sorted.map(({ label, value }) => h('p', {}, h('strong', {}, capital(PARTS.get(label)), ': '), said(value))),
      aside(
        'A transaction counts with its first attempt or its ceiling, whichever is higher.',
        has('gap fees') && ' Gap fees come on top.',
        has('gap fees') && has('fees') && ' Where a gap is a payout of this batch, only the higher of the two fees counts.',
        (has('fee at most') || has('fees')) && ' A rollup also charges for data, which no signed field limits.',
      ),
    ),
  );
}

/** The label and the value of the one fact. Only an exact fee needs no explanation. */
export const feeFact = (maxFees, parts) => [
  'fee at most',
  [maxFees.map(figure), parts.some(part => part.label !== 'fee') && explained(parts)],
];
