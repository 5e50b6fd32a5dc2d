// What pages are put together from.
import { search } from './api.js';
import { announce, fill, h } from './dom.js';
import { icon } from './icons.js';

const TONES = {
  good: ['done', 'final', 'member', 'in-use', 'approved', 'active'],
  busy: ['open', 'running', 'unsigned', 'signed', 'sent', 'included'],
  warn: ['held', 'behind', 'silent', 'unknown', 'missing'],
  bad: ['refused', 'failed', 'detached', 'reverted', 'revoked'],
};
const dates = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'medium' });

export const toneOf = state => Object.keys(TONES).find(tone => TONES[tone].includes(state)) ?? 'plain';
export const capital = text => text.charAt(0).toUpperCase() + text.slice(1);
export const count = (number, one, many = `${one}s`) => `${number.toLocaleString()} ${number === 1 ? one : many}`;
export const who = identity => identity.replaceAll('vaultgrid://', '');

export const heading = (title, ...about) => h('div', { class: 'heading' }, h('h1', { tabindex: -1 }, title), about.length > 0 && h('p', {}, about));
export const card = (title, ...children) => h('section', { class: 'card' }, h('h2', {}, title), children);
export const columns = (...children) => h('div', { class: 'columns' }, children);
export const row = (...children) => h('div', { class: 'row' }, children);
export const link = (path, ...children) => h('a', { href: `#/${path}` }, children);
export const aside = (...children) => h('p', { class: 'aside' }, children);
export const code = text => text && h('code', {}, text);
export const badge = (state, tone = toneOf(state)) => h('span', { class: `badge ${tone}` }, state);
export const notice = (tone, ...children) => h('p', { class: `notice ${tone}` }, children);
export const failure = problem => notice('bad', problem.detail ?? problem.message, ' ', typeof problem.code === 'string' && code(`(${problem.code})`));
export const time = iso => iso && h('time', { datetime: iso, title: iso }, dates.format(new Date(iso)));
export const field = (label, input) => h('label', { class: 'field' }, label, input);

function copier(text, what) {
  const button = h('button', { type: 'button', class: 'copy', 'aria-label': `Copy ${what}`, onclick: copy }, icon('copy'));
  async function copy() {
    await navigator.clipboard.writeText(text);
    announce(`Copied ${what}`);
    fill(button, icon('tick'));
    setTimeout(() => fill(button, icon('copy')), 1500);
  }
  return button;
}

/** A hash, shortened. Never for an address: look-alikes are made to match at both ends. */
export const hash = hex => hex && h('span', { class: 'hash', title: hex }, code(`${hex.slice(0, 10)}…${hex.slice(-4)}`), copier(hex, hex.slice(0, 10)));

/** A sentence whose addresses and hashes are set as code, which is narrower and easier to compare. */
export const sentence = text => capital(text).split(/\b([0-9A-Za-z]{26,})\b/).map((part, place) => place % 2 ? code(part) : part);

export const command = text => h('div', { class: 'command' }, code(text), copier(text, 'the command'));

/** Stands beside an address or a public key. The relay serves this page, so nothing on it can check the relay's word. */
export const unverified = check => aside('Not verified here. Check it with ', code(`vaultgrid ${check}`), '.');

/** Labels with their values, from an object or from pairs; those without a value are left out. */
export function facts(pairs) {
  const told = (Array.isArray(pairs) ? pairs : Object.entries(pairs)).filter(([, value]) => value || value === 0);
  return h('dl', { class: 'facts' }, told.map(([label, value]) => [h('dt', {}, capital(label)), h('dd', {}, value)]));
}

/** Lines as the command line prints them, warnings first. */
export const summary = lines => [
  lines.filter(line => line.isWarning).map(line => notice('warn', h('strong', {}, 'Warning: '), line.value)),
  facts(lines.filter(line => !line.isWarning).map(({ label, value }) => [label, /^0x\w+$/.test(value) ? code(value) : value])),
];

export function table(label, rows, cells, empty = 'Nothing yet.') {
  if (rows.length === 0) return h('p', { class: 'empty' }, empty);
  return h('table', { 'aria-label': label },
    h('thead', {}, h('tr', {}, Object.keys(cells).map(name => h('th', { scope: 'col' }, name)))),
    h('tbody', {}, rows.map(each => h('tr', {}, Object.entries(cells).map(([name, cell]) => h('td', { 'data-label': name }, h('div', {}, cell(each))))))));
}

export const tabs = (label, choices) =>
  h('nav', { class: 'tabs', 'aria-label': label }, choices.map(([title, path, isCurrent]) => h('a', { href: `#/${path}`, 'aria-current': isCurrent && 'true' }, title)));

/** Links to the first and the next page of a listing that has the newest first. */
export function pager(path, query, next) {
  const at = after => path + search({ ...Object.fromEntries(query), after });
  return row(query.has('after') && link(at(), 'Newest'), next && link(at(next), 'Older'));
}

// Runs one thing at a time and tells how it ended. The control is not disabled meanwhile, which would drop the keyboard's focus.
function worker(control) {
  const result = h('div', { class: 'stack', role: 'status' });
  async function run(work) {
    if (control.ariaDisabled === 'true') return;
    control.ariaDisabled = 'true';
    fill(result, aside('Working…'));
    try {
      fill(result, await work());
    } catch (problem) {
      fill(result, failure(problem));
    }
    control.ariaDisabled = null;
  }
  return { result, run };
}

export function action(label, work, kind = 'primary') {
  const button = h('button', { type: 'button', class: kind, onclick: () => run(work) }, label);
  const { result, run } = worker(button);
  return h('div', { class: 'stack' }, row(button), result);
}

export function form(label, work, ...fields) {
  const button = h('button', { class: 'primary' }, label);
  const { result, run } = worker(button);
  function onsubmit(event) {
    event.preventDefault();
    run(() => work(Object.fromEntries(new FormData(event.target))));
  }
  return h('form', { class: 'stack', onsubmit }, fields, row(button), result);
}

/** Takes files that are dropped on it or chosen, one after the other. */
export function dropZone(label, work) {
  const input = h('input', { type: 'file', multiple: true, class: 'unseen', onchange: () => take([...input.files]) });
  const { result, run } = worker(input);
  const take = files => run(async () => {
    input.value = '';
    const told = [];
    for (const file of files) told.push(await work(file).catch(failure));
    return told;
  });
  function ondrop(event) {
    event.preventDefault();
    take([...event.dataTransfer.files]);
  }
  return h('div', { class: 'stack' }, h('label', { class: 'drop', ondragover: event => event.preventDefault(), ondrop }, input, label), result);
}
