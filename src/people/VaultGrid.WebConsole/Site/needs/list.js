// The list "What needs you". A need is { tone, icon, path, title, about, badges }; one without a page has no path.
import { h } from '../ui/dom.js';
import { icon } from '../ui/icons.js';
import { link, row } from '../ui/layout.js';

const URGENCY = ['bad', 'warn', 'busy'];

const titleOf = ({ path, title }) => (path ? link(path, title) : h('strong', {}, title));

const entry = need =>
  h(
    'li',
    { class: need.tone },
    icon(need.icon),
    h('div', {}, titleOf(need), need.about && h('p', { class: 'aside' }, need.about)),
    row(need.badges),
  );

/** The most urgent first. Needs that are false are left out. */
export function needList(needs) {
  const sorted = needs.filter(Boolean).sort((one, other) => URGENCY.indexOf(one.tone) - URGENCY.indexOf(other.tone));
  if (sorted.length === 0) return h('p', { class: 'calm good' }, icon('tick'), 'Nothing needs you now.');
  return h('ul', { class: 'needs', 'aria-label': 'What needs you' }, sorted.map(entry));
}
