// Who has approved, who has rejected, and who is still awaited.
import { h } from '../ui/dom.js';
import { icon } from '../ui/icons.js';
import { aside } from '../ui/layout.js';
import { count, quoted, said, who } from '../ui/text.js';
import { hearsayCard } from './hearsay.js';

const UNCOUNTED = 'approved by passkey, which doesn’t count yet';
const MARKS = {
  approved: ['good', 'tick'],
  rejected: ['bad', 'cross'],
  'not yet': ['plain', 'clock'],
  [UNCOUNTED]: ['warn', 'clock'],
};

/** An administrator's name in the request's policy, always beside their number. */
export function nameOf(identity, { policy }) {
  const name = policy?.names?.find(line => line.startsWith(`${identity} `))?.slice(identity.length + 1);
  return name ? `${name} (${who(identity)})` : who(identity);
}

function person(name, answer, reason) {
  const [tone, shape] = MARKS[answer];
  return h(
    'li',
    { class: tone },
    icon(shape),
    h('p', {}, said(name), ' ', h('span', { class: 'answer' }, answer)),
    reason && aside(quoted(reason)),
  );
}

function missing(progress) {
  if (!progress) return aside('The policy of this request is not at hand, so it is unknown how many it takes.');
  const tally = text => h('p', { class: 'tally' }, text);
  if (progress.missingBeyondTotal > 0)
    return [
      tally(`${count(progress.missingBeyondTotal, 'more approval')} needed beyond a total`),
      aside(progress.hindrance ? ['Last refused: ', said(progress.hindrance)] : 'It has enough if the total has room.'),
    ];
  if (progress.hindrance) return [tally('Enough in number, but last refused'), aside(said(progress.hindrance))];
  if (progress.missing === 0) return tally('No more needed');
  return [
    tally(`${count(progress.missing, 'more approval')} needed`),
    progress.ownKeysMissing > 0 && aside(`${progress.ownKeysMissing} must come from an administrator’s own key.`),
  ];
}

// The relay serves this page, so it can't verify the clients' signatures for the reader. The command line does.
function compared({ comparisons }) {
  if (!comparisons) return aside('Nobody has compared it with an order.');
  const clients = comparisons.map(({ by }) => who(by)).join(', ');
  return aside('Compared with its order by ', said(clients), '. The command line verifies that.');
}

export function approvers(status, reading, isPayment) {
  const isOpen = status.state === 'open';
  const rejections = status.rejections ?? [];
  const hasRejected = admin => rejections.some(({ by }) => by === admin.identity);
  const { waiting = [], uncounted = [] } = (isOpen && reading.approvals) || {};
  const awaited = waiting.filter(admin => !hasRejected(admin) && !status.approvers.includes(admin.identity));
  const answerOf = identity => (uncounted.some(admin => admin.identity === identity) ? UNCOUNTED : 'approved');
  const people = [
    ...rejections.map(({ by, reason }) => person(nameOf(by, reading), 'rejected', reason)),
    ...status.approvers.map(identity => person(nameOf(identity, reading), answerOf(identity))),
    ...awaited.map(admin => person(admin.label, 'not yet')),
  ];
  return hearsayCard(
    'Approvals',
    isOpen && missing(reading.approvals),
    people.length > 0 ? h('ul', { class: 'people' }, people) : aside('Nobody has approved it.'),
    isOpen && rejections.length > 0 && aside('It stays open until so many have rejected it that no quorum remains.'),
    isOpen && isPayment && compared(status),
    aside('Enclaves count the approvals for themselves.'),
  );
}
