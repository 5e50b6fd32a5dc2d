// What pages are put together from.
import { search } from '../api.js';
import { isApprover } from '../host.js';
import { h } from './dom.js';
import { capital, code, sentence } from './text.js';

const TONES = {
  good: ['done', 'final', 'member', 'in-use', 'approved', 'active'],
  busy: ['open', 'running', 'unsigned', 'signed', 'sent', 'included', 'seen', 'waiting'],
  warn: ['held', 'suspended', 'behind', 'silent', 'unknown', 'missing', 'blocked'],
  bad: ['refused', 'rejected', 'failed', 'detached', 'reverted', 'revoked', 'lost', 'frozen', 'overtaken'],
};

export const toneOf = state => Object.keys(TONES).find(tone => TONES[tone].includes(state)) ?? 'plain';

export const title = (...children) => h('h1', { tabindex: -1 }, children);
export const heading = (name, ...about) =>
  h('div', { class: 'heading' }, title(name), about.length > 0 && h('p', {}, about));
export const card = (name, ...children) => h('section', { class: 'card' }, h('h2', {}, name), children);
export const columns = (...children) => h('div', { class: 'columns' }, children);
export const stack = (...children) => h('div', { class: 'stack' }, children);
export const row = (...children) => h('div', { class: 'row' }, children);

/** Something on the left, and what can be done with it on the right. */
export const spread = (...children) => h('div', { class: 'row spread' }, children);

export const link = (path, ...children) => h('a', { href: `#/${path}` }, children);
export const linkButton = (path, label, kind = '') => h('a', { href: `#/${path}`, class: `button ${kind}` }, label);
export const aside = (...children) => h('p', { class: 'aside' }, children);
export const empty = (...children) => h('p', { class: 'empty' }, children);
export const unseen = (...children) => h('span', { class: 'unseen' }, children);
export const badge = (state, tone = toneOf(state)) => h('span', { class: `badge ${tone}` }, state);
export const notice = (tone, ...children) => h('p', { class: `notice ${tone}` }, children);
export const warning = text => notice('warn', h('strong', {}, 'Warning: '), sentence(text));
export const fold = (name, ...children) => h('details', { class: 'card' }, h('summary', {}, name), stack(children));

export function failure(problem) {
  const name = typeof problem.code === 'string' && code(`(${problem.code})`);
  const mayQuoteGrid = isApprover && [422, 503].includes(problem.status);
  return notice('bad', sentence(problem.detail ?? problem.message), ' ', name, mayQuoteGrid && ' This may be the grid’s word.');
}

/** Stands beside an address or a public key. The relay serves this page, so nothing on it can check the relay's word. */
export const unverified = check => aside('Not verified here. Check it with ', code(`vaultgrid ${check}`), '.');

// Requesters name the members of typed data. A label that can't break would leave its value no room.
function term(label) {
  if (!/\.|\S{18}/.test(label)) return h('dt', {}, capital(label));
  const parts = label.split(/(?<=\.)/).map(part => [part, h('wbr')]);
  return h('dt', { class: 'long' }, parts);
}

/** Labels with their values, from an object or from pairs; those without a value are left out. */
export function facts(pairs) {
  const told = (Array.isArray(pairs) ? pairs : Object.entries(pairs)).filter(([, value]) => value || value === 0);
  const fact = ([label, value]) => [term(label), h('dd', {}, value)];
  return told.length > 0 && h('dl', { class: 'facts' }, told.map(fact));
}

export function tabs(label, choices) {
  const tab = ([name, path, isCurrent]) => h('a', { href: `#/${path}`, 'aria-current': isCurrent && 'true' }, name);
  return h('nav', { class: 'tabs', 'aria-label': label }, choices.map(tab));
}

/** Links to the first and the next page of a listing. */
export function pager(path, query, next, [first, further] = ['Newest', 'Older']) {
  const at = after => path + search({ ...Object.fromEntries(query), after });
  return row(query.has('after') && link(at(), first), next && link(at(next), further));
}
