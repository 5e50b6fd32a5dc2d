// Moments, in the browser's time zone. The exact one is each element's title.
import { h } from './dom.js';

export const MINUTE = 60_000;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

const dates = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'short' });
const seconds = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'medium' });
const distances = new Intl.RelativeTimeFormat('en');

const moment = (iso, words) => h('time', { datetime: iso, title: iso }, words);

export const msUntil = iso => Date.parse(iso) - Date.now();
export const time = iso => iso && moment(iso, dates.format(new Date(iso)));
export const exactTime = iso => iso && moment(iso, seconds.format(new Date(iso)));

function distance(ms) {
  const size = Math.abs(ms);
  if (size < MINUTE) return ms > 0 ? 'within a minute' : 'just now';
  if (size < 2 * HOUR) return distances.format(Math.trunc(ms / MINUTE), 'minute');
  if (size < 2 * DAY) return distances.format(Math.trunc(ms / HOUR), 'hour');
  return distances.format(Math.trunc(ms / DAY), 'day');
}

/** Such as "in 40 minutes" or "3 hours ago". */
export const relative = iso => moment(iso, distance(msUntil(iso)));
