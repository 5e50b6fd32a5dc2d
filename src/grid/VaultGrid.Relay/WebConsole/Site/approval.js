// The two ways to approve an open request.
import { post } from './api.js';
import { certificateIn, fromHex, textOf, toHex } from './bytes.js';
import { download, h } from './dom.js';
import { action, aside, card, code, command, count, dropZone, link, notice, who } from './parts.js';
import { approve, known } from './webauthn.js';

async function approvalIn(file) {
  const text = await textOf(file);
  try {
    const { certificate, signature } = JSON.parse(text);
    return { certificate: toHex(certificateIn(certificate).buffer), signature };
  } catch {
    throw new Error(`${file.name} is not an approval. ‘vaultgrid approve --out FILE’ writes one.`);
  }
}

function passkeyChoices(reading, policy, send) {
  if (reading.action !== 'sign') return aside('Passkeys approve signatures alone. This request takes your own key.');
  if (!policy?.passkeys) return aside('The policy of this request takes no passkeys, or is no longer in force. ', link('passkeys', 'Set one up'));
  const usable = known().filter(({ identity, key, certificate }) => certificate && policy.passkeys.includes(`${identity} ${key} ${location.origin}`));
  if (usable.length === 0) return aside(`This browser knows no passkey that the policy lists for ${location.origin}. `, link('passkeys', 'Add yours'));
  const name = passkey => who(passkey.identity) + (usable.some(other => other !== passkey && other.identity === passkey.identity) ? ` (${passkey.key.slice(0, 10)})` : '');
  return [
    usable.map(passkey => action(`Approve as ${name(passkey)}`, async () => send(await approve(passkey, reading.hash)))),
    policy.passkeysBeside !== '0' && aside(`Passkeys count once ${count(Number(policy.passkeysBeside), 'administrator has', 'administrators have')} approved with their own key.`),
  ];
}

export function approvalCard(status, reading, policy, refresh) {
  const path = `/v1/requests/${status.requestId}`;
  const file = `request-${reading.hash.slice(2, 10)}`;
  const carryOut = () => post(`${path}/execute`).then(() => null).finally(refresh);

  async function send(approval) {
    const { approvals } = await post(`${path}/approvals`, approval);
    await refresh();
    return notice('good', `Approved. The request has ${count(approvals, 'approval')}.`);
  }

  return card('Approve',
    h('h3', {}, 'The hash that you sign'),
    h('p', { class: 'fingerprint' }, reading.hash.slice(2).match(/.{8}/g).map(code)),
    notice('warn', h('strong', {}, 'A hostile relay could lie on this page. '),
      'It could show one request and have your passkey sign another, and your device would not tell. ',
      'Compare the hash and the effects with the requester’s, or with what your own machine reads:'),
    command(`vaultgrid request fetch ${status.requestId} --out ${file}.json`),
    h('h3', {}, 'With a passkey'),
    passkeyChoices(reading, policy, send),
    h('h3', {}, 'With your own key'),
    aside('Your own machine shows what you sign. Read each command before you run it. Fetch the request as above', !status.document && [
      ' or ', h('button', { type: 'button', class: 'inline', onclick: () => download(`${file}.json`, fromHex(status.request)) }, 'download it')], ', then:'),
    command(`vaultgrid approve ${file}.json --admin-cert admin.pem --admin-key admin.key --out ${file}.approval`),
    dropZone('Drop an approval here, or choose its file', async dropped => send(await approvalIn(dropped))),
    h('h3', {}, 'When it has its approvals'),
    aside('A wallet’s payment goes on by itself. Other requests wait for their requester, or for you.'),
    action('Carry it out', carryOut, 'secondary'));
}
