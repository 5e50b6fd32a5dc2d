// An account's statement of a month, as a file for a spreadsheet (docs/reference/wallet.md, "Statements").
import { get } from '../api.js';
import { field, form, input } from '../ui/controls.js';
import { download } from '../ui/dom.js';
import { aside, card, notice } from '../ui/layout.js';

// Without it, Excel reads the file in the machine's code page.
const BYTE_ORDER_MARK = '\ufeff';

/** @param {Date} date */
const dayOf = date => date.toISOString().slice(0, 10);

/** @param {{ name: string }} account */
export function statementCard({ name }) {
  /** @param {{ from: string, through: string }} days */
  async function save({ from, through }) {
    /** @type {string} */
    const text = await get(`/console/api/statements/${name}`, { from, through });
    download(`${name}-${from}-${through}.csv`, BYTE_ORDER_MARK + text);
    return text.includes(',"closing",')
      ? notice('good', 'Downloaded.')
      : notice('warn', 'Downloaded, but without balances: this account has not been reconciled yet.');
  }
  const today = dayOf(new Date());
  const day = (/** @type {string} */ member, /** @type {string} */ value) => input(member, { type: 'date', required: true, value });
  return card(
    'Statement',
    aside('For each asset, the opening balance and the lines give the closing balance. Days are in UTC.'),
    form('Download CSV', save, field('First day', day('from', `${today.slice(0, 8)}01`)), field('Last day', day('through', today))),
  );
}
