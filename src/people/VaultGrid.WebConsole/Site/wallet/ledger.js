// Why an account waits for its ledger, and which holders lag.
import { get } from '../api.js';
import { notice } from '../ui/layout.js';
import { sentence } from '../ui/text.js';
import { accountPath } from './accounts.js';

// Older silos don't tell, which keeps nobody from the account.
export const ledgerOf = account => get(`${accountPath(account.name)}/ledger`).catch(() => ({ lagging: [] }));

export function ledgerState({ refill, waits, lagging }) {
  if (waits) return notice(refill ? 'warn' : 'bad', 'This account pays nothing now. ', sentence(waits));
  return lagging.length > 0 && notice('warn', sentence(`its ledger lags at node ${lagging.join(', ')}.`));
}
