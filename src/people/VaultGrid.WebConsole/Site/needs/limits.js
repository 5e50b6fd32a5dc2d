// Totals that are nearly used.
import { all, optional } from '../api.js';
import { rounded } from '../decimals.js';
import { badge } from '../ui/layout.js';
import { said } from '../ui/text.js';
import { relative } from '../ui/time.js';

export const askLimits = async () => (await optional(all('/v1/key-limits'))) ?? [];

const limitNeed = (key, { total, unit, period, onFees, available, percent, frees: [next] = [] }) => ({
  tone: 'warn',
  icon: 'pulse',
  path: 'keys',
  title: said(`Key ${key.keyId} nears its limit of ${total} ${unit} in ${period}${onFees ? ' on fees' : ''}`),
  about: [said(`${rounded(available)} ${unit}`), ' can be paid now.', next && [' More is free ', relative(next.at), '.']],
  badges: badge(`${percent} % used`, 'warn'),
});

export const limitNeeds = keys =>
  keys.flatMap(key => key.totals.filter(total => total.nearlyUsed).map(total => limitNeed(key, total)));
