// The dialogs in which an administrator signs something, or asks the quorum for it.
import { post } from '../api.js';
import { REASON } from '../requests/reasons.js';
import { field, form, input, openDialog } from '../ui/controls.js';
import { aside } from '../ui/layout.js';

export const keyPath = ({ key }) => `/console/api/keys/${key}`;

export const reasonField = (autofocus = true) => field('Reason', input('reason', { ...REASON, autofocus }));

/** Files a change of a policy, and goes to its request. `fixed` is sent along with what is typed into the fields. */
export function proposalForm(path, fixed, fields, consequence) {
  async function send(typed) {
    const { requestId, hash } = await post(path, { ...typed, ...fixed });
    location.hash = `#/request/${requestId}?hash=${hash}`;
  }
  return form('Ask the quorum', send, fields, reasonField(false), consequence);
}

/** Opens such a form for a routine change. */
export function propose(name, path, fixed, ...fields) {
  const next = aside('You read and approve the request next. It takes effect once the quorum has. Waiting payments stay.');
  openDialog(name, proposalForm(path, fixed, fields, next));
}
