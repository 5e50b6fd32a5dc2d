// What waits for a screener, and what one has refused (docs/build/screening.md).
import { get } from '../api.js';
import { command } from '../ui/copy.js';
import { h } from '../ui/dom.js';
import { aside, badge, card, link } from '../ui/layout.js';
import { table } from '../ui/table.js';
import { count, quoted, said, sentence } from '../ui/text.js';
import { time } from '../ui/time.js';

const EFFECTS_SHOWN = 3;

/** A page of the screenings of an account's key, oldest first. */
export const screeningsOf = (account, state, after, limit) =>
  get(`/v1/clusters/${account.clusters[0]}/screenings/${account.key}`, { state, after, limit });

function subjectOf({ account, payment, deposit, requestId, purpose }) {
  if (deposit) return [`Deposit to `, said(deposit.reference ?? account), aside(said(deposit.id))];
  const name = payment ? link(`payment/${account}/${payment}`, said(payment)) : link(`request/${requestId}`, 'Request');
  return [name, purpose && aside(quoted(purpose))];
}

const effectsOf = ({ effects }) => [
  effects.slice(0, EFFECTS_SHOWN).map(effect => h('div', {}, sentence(effect))),
  effects.length > EFFECTS_SHOWN && aside(`and ${count(effects.length - EFFECTS_SHOWN, 'more effect')}`),
];

const MEASURES = { block: 'blocked', freeze: 'froze' };

export function verdictWords({ by, clears, measure, reason }) {
  const deed = MEASURES[measure] ?? (clears ? 'cleared' : 'refused');
  return [said(by), ` ${deed} it`, reason && [': ', quoted(reason)]];
}

const stateOf = ({ state, screeners, verdicts }) => [
  badge(state),
  verdicts.map(verdict => aside(verdictWords(verdict))),
  state === 'waiting' && aside('For ', said(screeners.join(' and '))),
];

const waysOut = ({ account, deposit }) => [
  aside('Administrators release a refused deposit, or approve its return:'),
  command(`vaultgrid wallet screening release ${account} ${deposit.id}`),
  command(`vaultgrid wallet screening return ${account} ${deposit.id}`),
];

export function screeningCard(name, screenings, none, pager) {
  const refused = screenings.find(one => one.deposit && one.state === 'refused');
  const columns = { Of: subjectOf, Does: effectsOf, State: stateOf, Asked: one => time(one.asked) };
  return card(name, table(name, screenings, columns, none), refused && waysOut(refused), pager);
}
