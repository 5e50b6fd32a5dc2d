// Approve and Reject in the approver. Each sends the hash of the reading that it stands under, and the program signs no other.
import { post } from '../api.js';
import { differences } from '../requests/brief.js';
import { hearsay } from '../requests/hearsay.js';
import { headline } from '../requests/listing.js';
import { consequence } from '../requests/reasons.js';
import { action, button, form, openDialog } from '../ui/controls.js';
import { h } from '../ui/dom.js';
import { aside, badge, failure, link, notice, warning } from '../ui/layout.js';
import { address, count } from '../ui/text.js';
import { reasonField } from './forms.js';

async function send({ status, reading, refresh }, verb, typed) {
  // By the time of the answer this dialog may be closed, and another open.
  const dialog = document.querySelector('dialog[open]');
  try {
    await post(`/console/api/requests/${status.requestId}/${verb}`, { ...typed, hash: reading.hash });
  } catch (problem) {
    await refresh();
    if (dialog.open) throw problem;
    return openDialog('Your answer was not confirmed', h('p', {}, headline({ reading })), failure(problem));
  }
  dialog.close();
  await refresh();
}

// The key is unlocked, so one stray click must not sign.
function confirmApproval(request) {
  const { pays, changes, warnings } = request.reading;
  openDialog(
    'Approve this request?',
    h('p', {}, h('strong', {}, headline(request))),
    pays?.name && h('p', {}, address(pays.address)),
    warnings.map(warning),
    differences(changes),
    action('Sign approval', () => send(request, 'approve')),
  );
}

export const confirmRejection = request =>
  openDialog(
    'Reject this request?',
    h('p', {}, h('strong', {}, headline(request))),
    consequence(request.reading),
    form({ label: 'Sign rejection', kind: 'danger' }, typed => send(request, 'reject', typed), reasonField()),
  );

const answered = (tone, words) => notice(tone, hearsay(h('strong', {}, words)), ' ', link('', 'Back to your inbox'));

/** `request` has its `status` and `reading`, the `caller`, and the page's `refresh`. */
export function ownDecision(request) {
  const { status, reading, caller } = request;
  const isOpen = status.state === 'open';
  if (!isOpen && !reading.isApprovable) return aside(link('', 'Back to your inbox'));
  if (status.rejections?.some(({ by }) => by === caller)) return answered('bad', 'You have rejected it.');

  const isUncounted = reading.approvals?.uncounted?.some(admin => admin.identity === caller);
  const hasApproved = status.approvers.includes(caller) && !isUncounted;
  return [
    hasApproved && answered('good', 'You have approved it.'),
    h(
      'div',
      { class: 'decision' },
      reading.isApprovable && !hasApproved && button('Approve', () => confirmApproval(request), { class: 'primary' }),
      isOpen && button('Reject', () => confirmRejection(request), { class: 'refusing' }),
      reading.warnings.length > 0 && badge(count(reading.warnings.length, 'warning'), 'warn'),
    ),
  ];
}
