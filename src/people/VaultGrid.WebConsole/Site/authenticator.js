// The browser's calls to a passkey or a security key. Ids, keys and signatures are in hex.
import { concat, fromHex, toHex, utf8 } from './bytes.js';

const ES256 = -7;
const random = () => crypto.getRandomValues(new Uint8Array(32));
const behindLength = bytes => concat([0, 0, bytes.byteLength >> 8, bytes.byteLength & 0xff], bytes);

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

/** Has the device make a key. It is discoverable, so that any browser finds it without its id. */
export async function makeCredential(name) {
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
  return { id: toHex(credential.rawId), publicKey: toHex(credential.response.getPublicKey()) };
}

/** Has a challenge signed, in the form that enclaves read. Without an id the person chooses the passkey. */
export async function assertion(challenge, id) {
  const allowCredentials = id ? [{ type: 'public-key', id: fromHex(id) }] : [];
  const { rawId, response } = await navigator.credentials
    .get({ publicKey: { challenge, allowCredentials, userVerification: 'required' } })
    .catch(explain);
  const parts = [response.authenticatorData, response.clientDataJSON, response.signature].map(behindLength);
  return { id: toHex(rawId), signature: toHex(concat(utf8('VaultGrid/v1/webauthn\0'), ...parts)) };
}
