import { all, optional } from '../api.js';
import { badge, card, warning } from '../ui/layout.js';
import { table } from '../ui/table.js';
import { said } from '../ui/text.js';
import { time } from '../ui/time.js';

const amount = (total, number) => said(`${number} ${total.unit}`);

/** What is spent of a key's totals; nothing for a key without any. */
export async function totalsCard(key) {
  const [limits] = (await optional(all('/v1/key-limits', { key: key.key }))) ?? [];
  if (!limits) return null;
  const notes = new Set(limits.totals.map(total => total.note).filter(Boolean));
  const columns = {
    Total: total => [amount(total, total.total), total.onFees ? ' of fees in ' : ' in ', said(total.period)],
    Spent: total => [amount(total, total.spent), ' ', badge(`${total.percent} %`, total.nearlyUsed ? 'warn' : 'good')],
    Available: total => amount(total, total.available),
    'Next free': total => total.frees[0] && [amount(total, total.frees[0].amount), ', ', time(total.frees[0].at)],
    Permit: total => said(total.permit),
  };
  return card('Totals', [...notes].map(warning), table('Totals', limits.totals, columns, 'No holder states its counts.'));
}
