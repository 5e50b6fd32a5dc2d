// The dialogs in which an administrator signs something, or asks the quorum for it.
import { post, Problem } from '../api.js';
import { toHex } from '../bytes.js';
import { REASON } from '../requests/reasons.js';
import { field, form, input, openDialog } from '../ui/controls.js';
import { aside } from '../ui/layout.js';

const MAX_FILE_KB = 200;

async function hexOf(file) {
  if (file.size > MAX_FILE_KB * 1024) throw new Problem('input.too-large', `The file is larger than ${MAX_FILE_KB} KB: save only the payees, as CSV.`);
  return toHex(await file.arrayBuffer());
}

export const keyPath = ({ key }) => `/console/api/keys/${key}`;

export const reasonField = (autofocus = true) => field('Reason', input('reason', { ...REASON, autofocus }));

// The warnings of the change that was asked for last, for its page.
let proposed = {};

export const warningsOfProposal = requestId => (proposed.requestId === requestId ? proposed.warnings : []);

export function showProposal(proposal) {
  proposed = proposal;
  location.hash = `#/request/${proposal.requestId}?hash=${proposal.hash}`;
}

/** Files a change of a policy, and goes to its request. `fixed` is sent along with what is typed into the fields. */
export function proposalForm(path, fixed, fields, consequence) {
  async function send(typed) {
    const file = typed.file && (await hexOf(typed.file));
    showProposal(await post(path, { ...typed, file, ...fixed }));
  }
  return form('Ask the quorum', send, fields, reasonField(false), consequence);
}

/** Opens such a form for a routine change. */
export function propose(name, path, fixed, ...fields) {
  const next = aside('You read and approve the request next. It takes effect once the quorum has. Waiting payments stay.');
  openDialog(name, proposalForm(path, fixed, fields, next));
}
