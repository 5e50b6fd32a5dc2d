// Approve, Reject and Carry it out: those of them that this user, this browser and the request's state allow.
import { post } from '../api.js';
import { button, closeDialog, field, form, input, openDialog, worker } from '../ui/controls.js';
import { fill, h, isPhone } from '../ui/dom.js';
import { aside, badge, stack } from '../ui/layout.js';
import { count, said } from '../ui/text.js';
import { approve, reject } from '../webauthn.js';
import { nameOf } from './approvers.js';
import { fileZone, offlineFold, offlineSteps, ownKeyCommand } from './own-key.js';
import { phoneAdvice } from './phone.js';
import { consequence, REASON } from './reasons.js';

function hasRight(action, { status, reading, rights }) {
  if (status.action === 'change-rights') return rights.has(action) || rights.has('operate');
  if (status.action === 'change-root') return rights.has(action);
  return rights.has(action, { clusters: status.clusters ?? [status.cluster], keyId: reading.policy?.keyId });
}

const listedPasskeys = ({ reading, passkeys }) =>
  passkeys.filter(({ identity, key }) => reading.policy?.passkeys?.includes(`${identity} ${key} ${location.origin}`));

/** This browser's passkeys that count for the request, and whose owners haven't rejected it. */
function usablePasskeys(request) {
  const { status, reading } = request;
  if (reading.action !== 'sign' || !hasRight('file', request)) return [];
  return listedPasskeys(request).filter(passkey => !status.rejections?.some(({ by }) => by === passkey.identity));
}

function holderOf(passkey, { reading, passkeys }) {
  const hasSeveral = passkeys.some(other => other !== passkey && other.identity === passkey.identity);
  return nameOf(passkey.identity, reading) + (hasSeveral ? ` ${passkey.key.slice(0, 10)}` : '');
}

async function submit({ status, refresh }, resource, signed) {
  try {
    await post(`/v1/requests/${status.requestId}/${resource}`, signed);
    closeDialog();
  } finally {
    await refresh();
  }
}

const ownKeyFold = content => h('details', {}, h('summary', {}, 'Use my own key instead'), stack(content));

// A computer with a touch screen can pass for a phone, so the own key stays within reach.
function advisePhone(request, verb, ownKey) {
  const mayFile = hasRight('file', request);
  const standing = { mayFile, mayPay: mayFile && hasRight('execute', request), isListed: listedPasskeys(request).length > 0 };
  openDialog(...phoneAdvice(request, verb, standing), ownKeyFold(ownKey));
}

const ownKeyApproval = request => [
  ownKeyCommand(request, 'approve'),
  hasRight('file', request) && [
    offlineFold(offlineSteps(request, 'approve')),
    fileZone('approve', approval => submit(request, 'approvals', approval)),
  ],
];

const approveWithOwnKey = request => openDialog('Approve with your own key', ownKeyApproval(request));

const approveWithoutPasskey = request =>
  isPhone() ? advisePhone(request, 'approve', ownKeyApproval(request)) : approveWithOwnKey(request);

function rejectWithPasskey(request, passkeys, reason) {
  const option = (passkey, place) => h('option', { value: place }, holderOf(passkey, request));
  const chooser = passkeys.length > 1 && field('As', h('select', { name: 'place' }, passkeys.map(option)));
  const send = async ({ place = 0 }) =>
    submit(request, 'rejections', await reject(passkeys[place], request.reading.hash, reason.value));
  return form({ label: 'Reject with your passkey', kind: 'danger' }, send, field('Reason', reason), chooser);
}

function openRejection(request) {
  const passkeys = usablePasskeys(request);
  const reason = input('reason', { ...REASON, oninput: drawCommands });
  const direct = stack();
  const offline = stack();
  function drawCommands() {
    const words = reason.value || 'your reason';
    fill(direct, ownKeyCommand(request, 'reject', words));
    fill(offline, offlineSteps(request, 'reject', words));
  }
  drawCommands();

  const ownKey = [
    direct,
    hasRight('file', request) && [
      offlineFold(offline),
      fileZone('reject', rejection => submit(request, 'rejections', rejection)),
    ],
  ];
  if (passkeys.length === 0 && isPhone()) return advisePhone(request, 'reject', [field('Reason', reason), ownKey]);

  openDialog(
    'Reject this request?',
    consequence(request.reading),
    passkeys.length > 0
      ? [rejectWithPasskey(request, passkeys, reason), ownKeyFold(ownKey)]
      : [field('Reason', reason), ownKey],
  );
}

function workButton(label, work, { result }) {
  const control = button(label, () => run(work), { class: 'primary' });
  const { run } = worker(control, result);
  return control;
}

function approveButtons(request, passkeys) {
  const isNeeded = request.reading.approvals?.missing !== 0;
  if (passkeys.length === 0)
    return button('Approve', () => approveWithoutPasskey(request), { class: isNeeded && 'primary' });
  return passkeys.map(passkey => {
    const label = passkeys.length > 1 ? `Approve as ${holderOf(passkey, request)}` : 'Approve';
    return workButton(
      label,
      async () => submit(request, 'approvals', await approve(passkey, request.reading.hash)),
      request,
    );
  });
}

// A wallet's payment goes on by itself, and so does a request that was filed that way.
function carryOutButton(request) {
  const { status, reading, payment } = request;
  const isApproved = reading.approvals ? reading.approvals.missing === 0 : status.approvals > 0;
  if (!isApproved || payment || status.executesWhenApproved || !hasRight('execute', request)) return null;
  return workButton('Carry it out', () => submit(request, 'execute'), request);
}

function passkeyNote(request, passkeys) {
  const beside = Number(request.reading.policy.passkeysBeside);
  return aside(
    passkeys.length === 1 && ['One touch approves as ', said(holderOf(passkeys[0], request)), '. '],
    beside > 0 &&
      `Passkeys count once ${count(beside, 'administrator has', 'administrators have')} used their own key. `,
    'A hostile relay could lie on this page, and your passkey would not tell. ',
    button('Use your own key', () => approveWithOwnKey(request), { class: 'inline' }),
  );
}

/**
 * `request` has its `status`, `reading` and `payment`, the user's `rights` and `passkeys`, the page's `refresh`,
 * and `result`, the element in which a button tells what went wrong.
 */
export function decision(request) {
  const { status, reading } = request;

  // The hashes differ for a part of another request, which is approved and rejected as a whole.
  if (status.state !== 'open' || status.hash !== reading.hash) return null;

  // A touch would sign what nobody was shown.
  const usable = reading.isRead ? usablePasskeys(request) : [];
  const passkeys = usable.filter(({ identity }) => !status.approvers.includes(identity));
  const isUnderWay = status.parts?.some(part => part.node);
  return [
    h(
      'div',
      { class: 'decision' },
      carryOutButton(request),
      approveButtons(request, passkeys),
      !isUnderWay && button('Reject', () => openRejection(request), { class: 'refusing' }),
      reading.warnings.length > 0 && badge(count(reading.warnings.length, 'warning'), 'warn'),
    ),
    passkeys.length > 0 && passkeyNote(request, passkeys),
  ];
}
