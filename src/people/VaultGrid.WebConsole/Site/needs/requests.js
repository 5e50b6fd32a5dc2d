// Requests that wait for people.
import { get, optional } from '../api.js';
import { approvalsInShort, headline, warningBadge } from '../requests/listing.js';
import { withReadings } from '../requests/readings.js';
import { badge } from '../ui/layout.js';
import { count, quoted } from '../ui/text.js';
import { HOUR, msUntil, relative } from '../ui/time.js';

const LOOKED_AT = 200;
const SHOWN = 8;
const SOON_MS = 4 * HOUR;

/** The open requests that expire first, and how many others there are. */
export async function askOpenRequests() {
  const page = (await optional(get('/v1/requests', { state: 'open', limit: LOOKED_AT }))) ?? { items: [] };
  const byExpiry = page.items.toSorted((one, other) => Date.parse(one.expires) - Date.parse(other.expires));
  return {
    shown: await withReadings(byExpiry.slice(0, SHOWN)),
    others: byExpiry.length - SHOWN,
    hasMore: Boolean(page.next),
  };
}

function requestNeed(request, blocked) {
  const expiresSoon = msUntil(request.expires) < SOON_MS;
  const behind = blocked.filter(payment => payment.blockedBy.requestId === request.requestId).length;
  return {
    tone: expiresSoon || behind > 0 ? 'warn' : 'busy',
    icon: 'pen',
    path: `request/${request.requestId}`,
    title: headline(request),
    about: quoted(request.reading?.purpose),
    badges: [
      warningBadge(request),
      behind > 0 && badge(`blocks ${count(behind, 'payment')}`, 'warn'),
      expiresSoon && badge(['expires ', relative(request.expires)], 'warn'),
      badge(approvalsInShort(request), 'busy'),
    ],
  };
}

/** `blocked` are the payments that wait behind another. */
export function requestNeeds({ shown, others, hasMore }, blocked) {
  const title = hasMore ? 'More open requests' : count(others, 'more open request');
  return [
    ...shown.map(request => requestNeed(request, blocked)),
    (others > 0 || hasMore) && { tone: 'busy', icon: 'check', path: 'requests?state=open', title },
  ];
}
