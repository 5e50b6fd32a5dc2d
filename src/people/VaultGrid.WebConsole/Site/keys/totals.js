import { all, optional } from '../api.js';
import { amount as rounded } from '../ui/amounts.js';
import { badge, card, warning } from '../ui/layout.js';
import { table } from '../ui/table.js';
import { said } from '../ui/text.js';
import { time } from '../ui/time.js';

const amount = (total, number, rounding) => rounded(number, total.unit, rounding);

/** What is spent of a key's totals; nothing for a key without any. */
export async function totalsCard(key) {
  const [limits] = (await optional(all('/v1/key-limits', { key: key.key }))) ?? [];
  return limits ? card('Totals', totalsTable(limits)) : null;
}

export function totalsTable(limits) {
  const notes = new Set(limits.totals.map(total => total.note).filter(Boolean));
  const columns = {
    Total: total => [amount(total, total.total), total.onFees ? ' of fees in ' : ' in ', said(total.period)],
    Spent: total => [amount(total, total.spent, { up: true }), ' ', badge(`${total.percent} %`, total.nearlyUsed ? 'warn' : 'good')],
    Available: total => amount(total, total.available),
    'Next free': total => total.frees[0] && [amount(total, total.frees[0].amount), ', ', time(total.frees[0].at)],
    Permit: total => said(total.permit),
  };
  return [[...notes].map(warning), table('Totals', limits.totals, columns, 'No holder states its counts.')];
}
