// Charts. Each says its numbers in words too: colour alone tells nothing.
import { h, svg } from './dom.js';
import { aside, badge, empty, row, toneOf, unseen } from './layout.js';
import { DAY, HOUR, MINUTE } from './time.js';

const BUCKETS = 24;
const STEPS = [
  [MINUTE, 'minute'],
  [10 * MINUTE, '10 minutes'],
  [HOUR, 'hour'],
  [6 * HOUR, '6 hours'],
  [DAY, 'day'],
  [7 * DAY, 'week'],
  [30 * DAY, '30 days'],
];
const percent = share => `${100 * share}%`;

/** Events ({ at, state }) over time, up to the newest, stacked by state. */
export function timeline(label, events) {
  if (events.length === 0) return empty('Nothing yet.');
  const times = events.map(event => Date.parse(event.at));
  const [step, unit] =
    STEPS.find(([length]) => length * (BUCKETS - 1) >= Math.max(...times) - Math.min(...times)) ?? STEPS.at(-1);
  const first = Math.floor(Math.max(...times) / step) - BUCKETS + 1;
  const buckets = Array.from({ length: BUCKETS }, (_, place) =>
    events.filter((_, index) => Math.floor(times[index] / step) === first + place),
  );
  const states = [...new Set(events.map(event => event.state))].sort();
  const top = 2 * Math.ceil(Math.max(...buckets.map(bucket => bucket.length)) / 2);
  const format = new Intl.DateTimeFormat('en-GB', {
    month: 'short',
    day: 'numeric',
    ...(step < DAY && { hour: 'numeric', minute: 'numeric' }),
  });
  const when = place => format.format((first + place) * step);
  const among = (some, state) => some.filter(event => event.state === state).length;

  function column(bucket, place) {
    let below = 0;
    return states
      .filter(state => among(bucket, state) > 0)
      .map(state => {
        const number = among(bucket, state);
        below += number;
        const box = {
          x: percent((place + 0.15) / BUCKETS),
          width: percent(0.7 / BUCKETS),
          y: percent(1 - below / top),
          height: percent(number / top),
        };
        return svg(
          'rect',
          { class: toneOf(state), rx: 2, ...box },
          svg('title', {}, `${when(place)}: ${number} ${state}`),
        );
      });
  }

  const words = buckets
    .flatMap((bucket, place) => (bucket.length > 0 ? `${when(place)}: ${bucket.length}` : []))
    .join('; ');
  const scale = (name, marks) =>
    h(
      'div',
      { class: name },
      marks.map(mark => h('span', {}, mark)),
    );
  return [
    h(
      'div',
      { class: 'timeline', role: 'img', 'aria-label': `${label} per ${unit}. ${words}` },
      scale('y', [top, top / 2, 0]),
      svg(
        'svg',
        {},
        [0, 0.5, 1].map(percent).map(y => svg('line', { x1: 0, x2: '100%', y1: y, y2: y })),
        buckets.map(column),
      ),
      scale('x', [when(0), when(BUCKETS - 1)]),
    ),
    row(
      states.map(state => badge(`${among(events, state)} ${state}`, toneOf(state))),
      aside(`${label} per ${unit}`),
    ),
  ];
}

/** Amounts ({ label, value, tone }) beside each other. */
export function bars(items, unit = '') {
  const most = Math.max(...items.map(item => item.value)) || 1;
  return h(
    'ul',
    { class: 'bars' },
    items.map(({ label, value, tone = 'busy' }) =>
      h(
        'li',
        {},
        h('span', {}, label),
        svg(
          'svg',
          { 'aria-hidden': 'true' },
          svg('rect', { class: tone, width: percent(value / most), height: '100%', rx: 3 }),
        ),
        h('span', {}, value.toLocaleString('en', { maximumFractionDigits: 1 }), unit),
      ),
    ),
  );
}

/** How often each of the most frequent names occurs, for bars. */
export const tally = names =>
  [...Map.groupBy(names, name => name)]
    .map(([label, same]) => ({ label, value: same.length }))
    .sort((one, other) => other.value - one.value)
    .slice(0, 8);

/** The stages of something, of which so many are behind it. */
export const stages = (names, passed) =>
  h(
    'ol',
    { class: 'stages' },
    names.map((name, place) =>
      h('li', { class: place < passed && 'passed' }, name, unseen(place < passed ? ': yes' : ': not yet')),
    ),
  );
