// What only the grid vouches for. Each such fact has a mark, for the eye and for screen readers, and one legend explains the marks.
import { h } from '../ui/dom.js';
import { icon } from '../ui/icons.js';
import { aside, unseen } from '../ui/layout.js';
import { said } from '../ui/text.js';

// How the relay ends such a line (RequestBrief.cs).
const SUFFIX = ', says the grid';

export const hearsay = (...words) =>
  h('span', { class: 'hearsay' }, icon('speech'), unseen('The grid’s word: '), h('span', {}, words));

/** A card of which everything is the grid's word. */
export const hearsayCard = (name, ...children) =>
  h(
    'section',
    { class: 'card hearsay' },
    h('h2', {}, name, icon('speech'), unseen(' (all of it is the grid’s word)')),
    children,
  );

export const legend = (others = 'The other facts come from what you sign.') =>
  aside(
    h('span', { class: 'hearsay' }, icon('speech'), h('span', {}, 'says the grid')),
    ` No signature covers a fact with this mark. ${others}`,
  );

/** A line's value, all of which is the grid's word if the relay says so. */
export const wholly = text => (text.endsWith(SUFFIX) ? hearsay(said(text.slice(0, -SUFFIX.length))) : said(text));

/** What the policy says of a payee, then what the grid says of earlier payments. */
export function standing(text) {
  const cut = text.lastIndexOf('; ');
  if (cut < 0 || !text.endsWith(SUFFIX)) return wholly(text);
  return [said(text.slice(0, cut)), ' ', wholly(text.slice(cut + 2))];
}
