// What a request asks, in the order in which its approver needs it.
import { grouped } from '../decimals.js';
import { exact, withCents } from '../ui/amounts.js';
import { h } from '../ui/dom.js';
import { aside, facts, title, warning } from '../ui/layout.js';
import { address, capital, prose, quoted, said, sentence } from '../ui/text.js';
import { relative } from '../ui/time.js';
import { feeFact, isFeePart } from './fees.js';
import { hearsay, legend, standing, wholly } from './hearsay.js';
import { isEffect } from './readings.js';

const DIFFERENCE_TONES = { added: 'good', removed: 'bad', changed: 'warn', loosened: 'bad' };

// The label decides where the grid's word is looked for. Other values may be a requester's signed text, which is shown whole.
function fact({ label, value: told }) {
  const value = label.startsWith('worth') ? withCents(told) : told;
  if (label === 'payee' || label === 'payees') return [label, standing(value)];
  return [label, /^(account|asked by|judged by|worth now|admins of .+)$/.test(label) ? wholly(value) : said(value)];
}

export const isTechnical = line => line.label === 'gives way';

export const lines = some => facts(some.map(fact));

/** The account's name is the grid's word, and its key is signed; the path is a technical detail. */
function payer(path, account, payment) {
  const name = account ? wholly(account.value) : payment && hearsay(said(payment.account));
  return ['from', [name && h('p', {}, name), h('p', {}, said(/ of (the key \S+) in /.exec(path.value)?.[1] ?? path.value))]];
}

/** The facts that are no effects, with one for who pays and one for all fees. */
function termsOf({ status, reading, payment }) {
  const all = reading.facts.filter(line => !isEffect(line) && !isTechnical(line));
  const [path, account] = ['from', 'account'].map(label => all.find(line => line.label === label));
  const parts = reading.maxFees.length > 0 ? all.filter(isFeePart) : [];
  function merged(line) {
    if (line === path) return [payer(path, account, payment)];
    if (line === parts[0]) return [feeFact(reading.maxFees, parts)];
    return parts.includes(line) || (path && line === account) ? [] : [fact(line)];
  }
  const compared = reading.comparedBy?.length > 0 && ['With its order, by ', said(reading.comparedBy.join(', '))];
  return facts([...all.flatMap(merged), ['compared', compared], ['expires', status.state === 'open' && relative(reading.expires)]]);
}

/** Lines as the command line prints them, warnings first. */
export const summary = some => [
  some.filter(line => line.isWarning).map(line => warning(line.value)),
  lines(some.filter(line => !line.isWarning)),
];

function plainPayment({ value: sum, asset, name, address: to, standing: known }) {
  const isFamiliar = known.startsWith('in the address book') && !/never paid|not paid/.test(known);
  return [
    title(h('span', { class: 'verb' }, 'Pay '), exact(sum, asset)),
    h(
      'div',
      { class: 'recipient' },
      h('p', {}, h('span', { class: 'verb' }, 'to '), name && h('strong', { class: 'payee' }, said(name)), address(to)),
      h('p', { class: `standing ${isFamiliar ? 'good' : 'warn'}` }, standing(capital(known))),
    ),
  ];
}

// Effects and warnings follow in full, so the headline needn't count or repeat them.
function otherRequest({ headline }) {
  const words = headline.split(': ')[0].replace(/, with \d+ warnings?$/, '');
  return h('div', { class: 'headline' }, title(prose(words.replace(/(?<=^Pay )[\d.]+/, grouped))));
}

/** One line for each address, behind all its lists: a payee's name is a list too. */
function byAddress(entries) {
  const groups = Map.groupBy(entries, entry => entry.slice(entry.indexOf(' ')));
  const lists = same => same.map(entry => entry.split(' ')[0]).toSorted((one, other) => (one === 'book') - (other === 'book'));
  return [...groups].map(([listed, same]) => lists(same).join(', ') + listed).toSorted();
}

function difference(same) {
  const [{ kind, label }] = same;
  const told = same.map(change => change.value);
  const values = (label === 'listed address' ? byAddress(told) : told).map(value => h('p', {}, said(value)));
  return h('li', { class: DIFFERENCE_TONES[kind] }, h('strong', {}, capital(`${label} ${kind}`)), h('div', {}, values));
}

export function differences(changes) {
  const groups = Map.groupBy(changes, ({ kind, label }) => `${kind} ${label}`);
  return (
    changes.length > 0 &&
    h('ul', { class: 'differences', 'aria-label': 'What changes' }, [...groups.values()].map(difference))
  );
}

const purpose = text =>
  text && h('blockquote', {}, h('p', {}, quoted(text)), aside('The requester’s words. Nobody checked them.'));

export function brief(request) {
  const { reading } = request;
  const effects = reading.facts.filter(isEffect);
  const terms = [termsOf(request), purpose(reading.purpose), legend()];

  // Totals and the purpose must not stand below a thousand payees.
  const isBatch = reading.facts.some(line => line.label === 'total');
  const payouts = () =>
    h(
      'ol',
      { class: 'payouts', 'aria-label': 'Payouts' },
      effects.map(line => h('li', {}, sentence(line.value))),
    );
  return [
    reading.pays ? plainPayment(reading.pays) : otherRequest(reading),
    reading.warnings.map(warning),
    differences(reading.changes),
    isBatch ? [terms, payouts()] : [effects.map(line => h('p', { class: 'effect' }, sentence(line.value))), terms],
  ];
}
