// What can hold a payment up whatever its approvals: its key's freezes and totals, and what a lift lets go. All of it is the grid's word.
import { get, orProblem } from '../api.js';
import { hearsayCard } from '../requests/hearsay.js';
import { amount } from '../ui/amounts.js';
import { h } from '../ui/dom.js';
import { aside, notice } from '../ui/layout.js';
import { said } from '../ui/text.js';
import { keyPath } from './forms.js';
import { askFreezes, frozen, whyFrozen } from './freezing.js';
import { askWaiting, waitingCard } from './waiting.js';

const PATIENCE_MS = 3000;

const asked = new WeakMap();

/** Undefined for a key without totals. */
export const askTotals = async key => (await get(`${keyPath(key)}/limits`)).items[0];

/** Asks once for each reading. A slow answer doesn't hold the page up: a later call gets it. */
export function askStanding(reading) {
  if (!reading.isApprovable || !reading.signingKey) return null;
  const key = { key: reading.signingKey };
  if (!asked.has(reading)) asked.set(reading, Promise.all([askFreezes(key), askTotals(key)].map(orProblem)));
  return Promise.race([asked.get(reading), new Promise(resolve => setTimeout(resolve, PATIENCE_MS))]);
}

const freezeCard = freeze =>
  hearsayCard(
    frozen(freeze),
    notice('bad', whyFrozen(freeze)),
    !freeze.client && aside('The key signs nothing until its quorum lifts the freeze. You can approve meanwhile.'),
  );

const room = ({ available, total, unit, onFees, period }) =>
  aside(amount(available, unit), ' left of ', amount(total, unit), onFees ? ' for fees in ' : ' in ', said(period));

function permitCard(permits, limits) {
  const totalsOf = permit => limits?.totals?.filter(total => total.permit === permit).map(room) ?? [];
  const judge = permit => [h('p', {}, said(permit)), totalsOf(permit)];
  return permits.length > 0 && hearsayCard(permits.length > 1 ? 'The rules that can permit it' : 'The rule that permits it', permits.map(judge));
}

export const standingCards = ([freezes, limits], { permits }) => [
  freezes.problem ? aside('It is not known now whether the key is frozen.') : freezes.map(freezeCard),
  limits?.problem && aside('It is not known now what is left of the key’s totals.'),
  permitCard(permits, limits),
];

/** For a lift: the freezes, and what waits behind them. */
export const askLifted = async key => ({ freezes: await askFreezes({ key }), waiting: await askWaiting(key) });

export const liftCards = ({ freezes, waiting }, refresh) => [
  freezes.map(freeze => hearsayCard(frozen(freeze), notice('bad', whyFrozen(freeze)))),
  waitingCard(waiting, refresh),
];
