// What people take elsewhere: hashes and commands.
import { announce, fill, h } from './dom.js';
import { icon } from './icons.js';
import { code } from './text.js';

export function copier(text, what) {
  const button = h(
    'button',
    { type: 'button', class: 'copy', 'aria-label': `Copy ${what}`, onclick: copy },
    icon('copy'),
  );
  async function copy() {
    await navigator.clipboard.writeText(text);
    announce(`Copied ${what}`);
    fill(button, icon('tick'));
    setTimeout(() => fill(button, icon('copy')), 1500);
  }
  return button;
}

/** A hash, shortened. Never for an address: look-alikes are made to match at both ends. */
export function hash(hex) {
  if (!hex) return null;
  const start = hex.slice(0, 10);
  return h('span', { class: 'hash', title: hex }, code(`${start}…${hex.slice(-4)}`), copier(hex, start));
}

/** A command whose lines break between its words, and not behind an option's hyphens. */
export function command(text) {
  const words = text.split(/( )/).map(word => (word === ' ' ? word : h('span', {}, word)));
  return h('div', { class: 'command' }, h('code', {}, words), copier(text, 'the command'));
}
