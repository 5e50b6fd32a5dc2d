// Why an account waits for its ledger, and which holders lag.
import { get } from '../api.js';
import { notice } from '../ui/layout.js';
import { sentence } from '../ui/text.js';
import { accountPath } from './accounts.js';

// Older silos don't tell, which keeps nobody from the account.
export const ledgerOf = account => get(`${accountPath(account.name)}/ledger`).catch(() => ({ lagging: [] }));

export function ledgerState({ refill, waits, lagging }) {
  if (refill) return notice('warn', `This account waits: the database has ${refill.taken} of ${refill.total} notes back.`);
  if (waits) return notice('bad', sentence(`this account waits: ${waits}`));
  return lagging.length > 0 && notice('warn', `Its ledger lags at node ${lagging.join(', ')}.`);
}
