import { certificateIn, fromHex, textOf, toHex, toPem } from '../bytes.js';
import { button, dropZone, field, form } from '../ui/controls.js';
import { command, hash } from '../ui/copy.js';
import { download, h, isPhone } from '../ui/dom.js';
import { aside, badge, card, columns, facts, failure, heading, notice, row, stack } from '../ui/layout.js';
import { who } from '../ui/text.js';
import { time } from '../ui/time.js';
import { checkCertificate, checked, create, forget, remember } from '../webauthn.js';

const EVERY_MS = 30_000;

function stateOf(passkey) {
  if (passkey.problem) return badge('not usable', 'bad');
  return passkey.certificate ? badge('certified', 'good') : badge('needs its certificate', 'warn');
}

async function takeCertificate(file) {
  const der = certificateIn(await textOf(file));
  if (!der)
    throw new Error(`The file ${file.name} has no certificate in PEM. ‘vaultgrid ca issue --out FILE’ writes one.`);
  const { identity, key } = await checkCertificate(toHex(der));
  remember({ identity, key, certificate: toHex(der) });
  return notice('good', `This browser now has the certificate of ${who(identity)}.`);
}

/** Commands that other people run. A phone only passes them on, so there they are folded away. */
function commandsFor(whom, ...lines) {
  const commands = lines.map(command);
  return isPhone() ? h('details', {}, h('summary', {}, `What to send to ${whom}`), stack(commands)) : commands;
}

function passkeyCard(passkey, refresh) {
  const number = passkey.identity.split('/').at(-1);
  const file = `passkey-${passkey.key.slice(2, 10)}`;
  function remove() {
    if (confirm('Forget this passkey in this browser? That does not revoke it.')) forget(passkey.key);
    refresh();
  }
  return card(
    [`Passkey of ${who(passkey.identity)} `, stateOf(passkey)],
    passkey.problem && failure(passkey.problem),
    facts({ 'Key hash': hash(passkey.key), 'Certified until': time(passkey.notAfter) }),
    passkey.certificate
      ? [
          h(
            'p',
            {},
            'The passkey approves for the keys whose policy lists it. ',
            'An administrator asks for that on a computer, with the certificate’s file and the key’s name and cluster. ',
            'The key’s quorum then approves the change under Requests, which ends the key’s open requests.',
          ),
          commandsFor(
            'an administrator',
            `vaultgrid key passkeys treasury --cluster 1 --add ${file}.pem --origin ${location.origin} --purpose 'a passkey for admin ${number}' --out ${file}.json`,
            `vaultgrid request submit ${file}.json`,
          ),
        ]
      : [
          h('p', {}, 'Download the public key and send it to the officer, who certifies it with the Admin CA.'),
          commandsFor('the officer', `vaultgrid ca issue ca admin ${number} --public-key ${file}.pub --out ${file}.pem`),
        ],
    row(
      passkey.publicKey &&
        button('Download public key', () => download(`${file}.pub`, toPem('PUBLIC KEY', fromHex(passkey.publicKey)))),
      button('Forget', remove),
    ),
  );
}

export default async function ({ live }) {
  const list = await live(
    checked,
    (passkeys, refresh) => passkeys.map(passkey => passkeyCard(passkey, refresh)),
    EVERY_MS,
  );
  async function make({ number }) {
    await create(Number(number));
    await list.refresh();
    return notice('good', 'Your device made a passkey. Have it certified as shown below.');
  }
  return [
    heading(
      'Passkeys',
      'Approve and reject in the browser with a passkey or a security key. The relay never has its private key.',
    ),
    notice('warn', 'Enrol on a relay that you trust. A hostile one could hand you a public key of its own to certify.'),
    columns(
      card(
        '1. Make a passkey',
        form(
          'Make a passkey',
          make,
          field(
            'Your number as an administrator',
            h('input', { name: 'number', type: 'number', min: 1, max: 2 ** 32 - 1, required: true }),
          ),
        ),
      ),
      card(
        '2. Bring its certificate',
        aside('Do this in each browser that you approve in.'),
        dropZone('Drop the certificate here, or choose its file', file => takeCertificate(file).finally(list.refresh)),
      ),
    ),
    list,
  ];
}
