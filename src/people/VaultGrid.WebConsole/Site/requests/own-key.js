// Approving and rejecting with an administrator's own key: the command for their machine, and the place for its file.
import { certificateIn, fromHex, textOf, toHex } from '../bytes.js';
import { button, dropZone } from '../ui/controls.js';
import { command } from '../ui/copy.js';
import { download, h } from '../ui/dom.js';
import { aside, row, stack } from '../ui/layout.js';
import { shellWord } from '../ui/text.js';

const OWN_KEY = '--admin-cert admin.pem --admin-key admin.key';
const APPROVER = 'http://127.0.0.1:8450/console';
const NOUNS = { approve: 'an approval', reject: 'a rejection' };

async function signedIn(file, verb) {
  const text = await textOf(file);
  try {
    const { certificate, signature, reason } = JSON.parse(text);
    const isRejection = reason !== undefined;
    if (isRejection === (verb === 'reject'))
      return { certificate: toHex(certificateIn(certificate).buffer), signature, reason };
  } catch {
    // Told below, like a file of the other kind.
  }
  throw new Error(`The file ${file.name} is not ${NOUNS[verb]}. ‘vaultgrid ${verb} --out FILE’ writes one.`);
}

const options = reason => (reason === undefined ? OWN_KEY : `--reason ${shellWord(reason)} ${OWN_KEY}`);

/** `verb` is approve, or reject with a reason. */
export const ownKeyCommand = ({ status }, verb, reason) => [
  h('p', {}, 'If ‘vaultgrid approver’ runs on this computer, it verifies the request and signs for you.'),
  row(h('a', { class: 'button primary', href: `${APPROVER}#/request/${status.requestId}` }, 'Open in my approver')),
  h('p', {}, 'Or run this on your own machine. It shows the request, asks you, and submits your answer.'),
  command(`vaultgrid ${verb} ${status.requestId} ${options(reason)}`),
];

/** The steps for a key on a machine that doesn't reach the grid. */
export function offlineSteps({ status, reading }, verb, reason) {
  const name = `request-${reading.hash.slice(2, 10)}`;
  const save = button('download it', () => download(`${name}.json`, fromHex(status.request)), { class: 'inline' });
  return [
    aside(
      'Fetch the request',
      !status.document && [' or ', save],
      ', carry it over, and bring back the file that the second command writes.',
    ),
    command(`vaultgrid request fetch ${status.requestId} --out ${name}.json`),
    command(`vaultgrid ${verb} ${name}.json ${options(reason)} --out ${name}.${NOUNS[verb].split(' ')[1]}`),
  ];
}

export const offlineFold = steps =>
  h('details', {}, h('summary', {}, 'My key is on a machine without the grid'), stack(steps));

export const fileZone = (verb, send) =>
  dropZone(`Drop ${NOUNS[verb]} here, or choose its file`, async file => send(await signedIn(file, verb)));
