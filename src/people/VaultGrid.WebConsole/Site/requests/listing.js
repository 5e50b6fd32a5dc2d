// Requests in lists.
import { isApprover } from '../host.js';
import { exact, withCents } from '../ui/amounts.js';
import { aside, badge, link, row } from '../ui/layout.js';
import { table } from '../ui/table.js';
import { address, capital, count, quoted, said, sentence, who } from '../ui/text.js';
import { time } from '../ui/time.js';
import { stateOf } from './readings.js';

export function headline({ action, reading }) {
  if (!reading) return capital(action.replaceAll('-', ' '));
  const { pays } = reading;
  if (!pays) return sentence(reading.headline);
  return ['Pay ', exact(pays.value, pays.asset), ' to ', pays.name ? said(pays.name) : address(pays.address)];
}

export function approvalsInShort({ state, approvals, reading }) {
  const progress = state === 'open' && reading?.approvals;
  if (!progress) return count(approvals, 'approval');
  if (progress.ownKeysMissing > 0) return `Needs ${count(progress.ownKeysMissing, 'own key')}`;
  if (progress.missingBeyondTotal > 0) return `Needs ${progress.missingBeyondTotal} more beyond a total`;
  if (progress.hindrance) return 'Stopped by the rules';
  const given = progress.approved.length;
  return progress.missing === 0 ? 'Has its approvals' : `${given} of ${count(given + progress.missing, 'approval')}`;
}

/** What it is worth at the prices that will judge it, such as "1,500.00 USD". */
export function worthBadge({ reading }) {
  const valueOf = label => reading?.facts.find(fact => fact.label === label)?.value;
  const line = valueOf('worth now') ?? valueOf('worth');
  const [, sum, rest] = /^(\S+ \S+) at the policy's prices \(.*\)(.*)$/.exec(line) ?? [];
  return sum && badge(said(withCents(sum + rest)), 'plain');
}

export function warningBadge({ state, reading }) {
  if (state !== 'open') return null;
  if (!reading) return badge('not read', 'warn');
  return reading.warnings.length > 0 && badge(count(reading.warnings.length, 'warning'), 'warn');
}

export const requestTable = requests =>
  table(
    'Requests',
    requests,
    {
      Request: request => [
        link(`request/${request.requestId}`, headline(request)),
        request.reading?.purpose && aside(quoted(request.reading.purpose)),
      ],
      State: request => [row(badge(stateOf(request)), warningBadge(request)), aside(approvalsInShort(request))],
      Cluster: !isApprover && (request => request.clusters?.join(', ') ?? request.cluster),
      Filed: request => [time(request.filed), aside(said(who(request.caller)))],
    },
    'No such requests here.',
  );
