// This browser's passkeys. All that it keeps of one is public: { key, id, publicKey, identity, certificate }.
import { orProblem, post } from './api.js';
import { concat, fromHex, sha256, toHex, utf8 } from './bytes.js';

const ES256 = -7;
const random = () => crypto.getRandomValues(new Uint8Array(32));
const behindLength = bytes => concat([0, 0, bytes.byteLength >> 8, bytes.byteLength & 0xff], bytes);
const descriptor = passkey => ({ type: 'public-key', id: fromHex(passkey.id) });
const store = passkeys => localStorage.setItem('passkeys', JSON.stringify(passkeys));

const known = () => JSON.parse(localStorage.getItem('passkeys') ?? '[]');
export const forget = key => store(known().filter(passkey => passkey.key !== key));

export function remember(news) {
  const before = known().find(({ key }) => key === news.key);
  store([...known().filter(({ key }) => key !== news.key), { ...before, ...news }]);
}

/** Whose certificate this is, and until when. It is refused if it counts no more. */
export const checkCertificate = certificate => post('/console/api/certificate', { document: certificate });

/** The known passkeys, each with `notAfter` if its certificate counts, or with the `problem` that it has. */
export function checked() {
  const check = async passkey => ({
    ...passkey,
    ...(passkey.certificate && (await orProblem(checkCertificate(passkey.certificate)))),
  });
  return Promise.all(known().map(check));
}

export const certified = async () => (await checked()).filter(passkey => passkey.notAfter);

function explain(error) {
  throw new Error(
    {
      NotAllowedError:
        'The device did not answer: it was cancelled, took too long, has no PIN, or does not have this passkey.',
      SecurityError:
        'Browsers offer passkeys at a host’s name alone. Open the console by its name, not by an IP address.',
    }[error.name] ?? error.message,
  );
}

/** Has the device make a key. It is discoverable, so that any browser finds it with nothing but its certificate. */
export async function create(number) {
  const name = `VaultGrid admin ${number}`;
  const credential = await navigator.credentials
    .create({
      publicKey: {
        rp: { name: 'VaultGrid' },
        user: { id: random(), name, displayName: name },
        challenge: random(),
        pubKeyCredParams: [{ type: 'public-key', alg: ES256 }],
        authenticatorSelection: { residentKey: 'required', requireResidentKey: true, userVerification: 'required' },
      },
    })
    .catch(explain);
  const publicKey = credential.response.getPublicKey();
  remember({
    key: await sha256(publicKey),
    id: toHex(credential.rawId),
    publicKey: toHex(publicKey),
    identity: `vaultgrid://admin/${number}`,
  });
}

async function sign(passkey, challenge) {
  const allowCredentials = passkey.id ? [descriptor(passkey)] : [];
  const { response } = await navigator.credentials
    .get({ publicKey: { challenge, allowCredentials, userVerification: 'required' } })
    .catch(explain);
  const parts = [response.authenticatorData, response.clientDataJSON, response.signature].map(behindLength);
  return { certificate: passkey.certificate, signature: toHex(concat(utf8('VaultGrid/v1/webauthn\0'), ...parts)) };
}

/** The approval of the request with this hash. */
export const approve = (passkey, hash) => sign(passkey, concat(utf8('VaultGrid/v1/approve\0'), fromHex(hash)));

/** The rejection of the request with this hash. */
export async function reject(passkey, hash, reason) {
  const statement = concat(utf8('VaultGrid/v1/reject\0'), fromHex(hash), fromHex(await sha256(utf8(reason))));
  return { ...(await sign(passkey, statement)), reason };
}
