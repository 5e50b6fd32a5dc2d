// Deposits that screening keeps from being credited.
import { optional } from '../api.js';
import { badge } from '../ui/layout.js';
import { count, said, sentence } from '../ui/text.js';
import { relative } from '../ui/time.js';
import { screeningsOf } from '../wallet/screenings.js';

const LOOKED_AT = 500;
const HOLDS = { refused: ['warn', 'refused by a screener'], waiting: ['busy', 'waiting for a screener'] };

/** The screenings of the held deposits of an account's key, oldest first for each state. */
export async function heldDepositsOf(account) {
  if (!account.key) return [];
  const asked = Object.keys(HOLDS).map(state => optional(screeningsOf(account, state, undefined, LOOKED_AT)));
  return (await Promise.all(asked)).flatMap(page => page?.items ?? []).filter(screening => screening.deposit);
}

function depositNeed(alike) {
  const [{ account, state, effects, asked }] = alike;
  const [tone, why] = HOLDS[state];
  return {
    tone,
    icon: 'shield',
    path: `wallet/${account}/${state}`,
    title: [`${count(alike.length, 'deposit')} held in `, said(account)],
    about: [sentence(effects.join('; ')), ', ', relative(asked), alike.length > 1 && ', and later ones', '.'],
    badges: badge(why, tone),
  };
}

/** One need for each account and state. */
export const depositNeeds = held =>
  [...Map.groupBy(held, ({ account, state }) => `${account} ${state}`).values()].map(depositNeed);
