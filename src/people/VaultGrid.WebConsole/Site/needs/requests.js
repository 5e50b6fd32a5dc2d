// Requests that wait for people.
import { all, optional } from '../api.js';
import { isApprover } from '../host.js';
import { approvalsInShort, headline, warningBadge, worthBadge } from '../requests/listing.js';
import { withReadings } from '../requests/readings.js';
import { badge } from '../ui/layout.js';
import { count, quoted } from '../ui/text.js';
import { HOUR, msUntil, relative } from '../ui/time.js';

const MAX_READ = 100;
const SHOWN = 8;
const SOON_MS = 4 * HOUR;

const isApproved = ({ reading }) => reading?.approvals?.missing === 0 && !reading.approvals.missingBeyondTotal;

/** The requests on which this caller can decide (for a client, on which anybody can), and how many others there are. */
export async function askOpenRequests(caller) {
  const awaits = caller.startsWith('vaultgrid://admin/') ? caller : 'anybody';
  const waiting = (await optional(all('/v1/requests', { awaits }))) ?? [];
  const unread = waiting.toSorted((one, other) => Date.parse(one.expires) - Date.parse(other.expires));

  // Those that only wait for a delay or a limit can still be rejected, but must not hide one that lacks approvals.
  const [lacking, approved] = [[], []];
  while (unread.length > 0 && lacking.length < SHOWN && approved.length < MAX_READ) {
    const read = await withReadings(unread.splice(0, SHOWN));
    for (const request of read) (isApproved(request) ? approved : lacking).push(request);
  }
  const listed = [...lacking, ...approved];
  return { shown: listed.slice(0, SHOWN), others: listed.length + unread.length - SHOWN };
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
      worthBadge(request),
      warningBadge(request),
      behind > 0 && badge(`blocks ${count(behind, 'payment')}`, 'warn'),
      expiresSoon && badge(['expires ', relative(request.expires)], 'warn'),
      badge(approvalsInShort(request), 'busy'),
    ],
  };
}

/** `blocked` are the payments that wait behind another. */
export function requestNeeds({ shown, others }, blocked) {
  const title = count(others, 'more open request');
  return [
    ...shown.map(request => requestNeed(request, blocked)),
    others > 0 && { tone: 'busy', icon: 'check', path: isApprover ? 'requests?awaits=me' : 'requests?state=open', title },
  ];
}
