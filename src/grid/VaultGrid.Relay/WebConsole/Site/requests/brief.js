// What a request asks, in the order in which its approver needs it.
import { grouped } from '../decimals.js';
import { amount, exact } from '../ui/amounts.js';
import { h } from '../ui/dom.js';
import { aside, facts, title, warning } from '../ui/layout.js';
import { address, capital, prose, quoted, said, sentence } from '../ui/text.js';
import { isEffect } from './readings.js';

const GRIDS_WORD = ', says the grid';
const FEE = /^(?<before>at most |)(?<sum>\d+\.\d+) (?<coin>[A-Z]+)(?<after>\b.*)$/;
const DIFFERENCE_TONES = { added: 'good', removed: 'bad', changed: 'warn' };

function value(text) {
  if (!text.endsWith(GRIDS_WORD)) return said(text);
  return [said(text.slice(0, -GRIDS_WORD.length)), h('span', { class: 'hearsay' }, GRIDS_WORD)];
}

/** A fee is an upper limit, so it is rounded up. */
function fact({ label, value: text }) {
  const fee = /\bfees?\b/.test(label) && FEE.exec(text)?.groups;
  return [label, fee ? [fee.before, amount(fee.sum, fee.coin, { up: true }), value(fee.after)] : value(text)];
}

export const lines = some => facts(some.map(fact));

/** Lines as the command line prints them, warnings first. */
export const summary = some => [
  some.filter(line => line.isWarning).map(line => warning(line.value)),
  lines(some.filter(line => !line.isWarning)),
];

function payment({ value: sum, asset, name, address: to, standing }) {
  const isFamiliar = standing.startsWith('in the address book') && !/never paid|not paid/.test(standing);
  return [
    title(h('span', { class: 'verb' }, 'Pay '), exact(sum, asset)),
    h(
      'div',
      { class: 'recipient' },
      h('p', {}, h('span', { class: 'verb' }, 'to '), name && h('strong', { class: 'payee' }, said(name)), address(to)),
      h('p', { class: `standing ${isFamiliar ? 'good' : 'warn'}` }, value(capital(standing))),
    ),
  ];
}

// Effects and warnings follow in full, so the headline needn't count or repeat them.
function otherRequest({ headline }) {
  const words = headline.split(': ')[0].replace(/, with \d+ warnings?$/, '');
  return h('div', { class: 'headline' }, title(prose(words.replace(/(?<=^Pay )[\d.]+/, grouped))));
}

function difference(same) {
  const [{ kind, label }] = same;
  const values = same.map(change => h('p', {}, said(change.value)));
  return h('li', { class: DIFFERENCE_TONES[kind] }, h('strong', {}, capital(`${label} ${kind}`)), h('div', {}, values));
}

function differences(changes) {
  const groups = Map.groupBy(changes, ({ kind, label }) => `${kind} ${label}`);
  return (
    changes.length > 0 &&
    h('ul', { class: 'differences', 'aria-label': 'What changes' }, [...groups.values()].map(difference))
  );
}

const purpose = text =>
  text && h('blockquote', {}, h('p', {}, quoted(text)), aside('The requester’s words. Nobody checked them.'));

export function brief(reading) {
  const effects = reading.facts.filter(isEffect);
  const terms = [lines(reading.facts.filter(line => !isEffect(line))), purpose(reading.purpose)];

  // Totals and the purpose must not stand below a thousand payees.
  const isBatch = reading.facts.some(line => line.label === 'total');
  const payouts = () =>
    h(
      'ol',
      { class: 'payouts', 'aria-label': 'Payouts' },
      effects.map(line => h('li', {}, sentence(line.value))),
    );
  return [
    reading.pays ? payment(reading.pays) : otherRequest(reading),
    reading.warnings.map(warning),
    differences(reading.changes),
    isBatch ? [terms, payouts()] : [effects.map(line => h('p', { class: 'effect' }, sentence(line.value))), terms],
  ];
}
