// The passkey that this phone uses at its host. All that is kept of it is public: { id, publicKey, identity }.
import { assertion, makeCredential } from '../authenticator.js';
import { fromHex } from '../bytes.js';

export const lastPasskey = () => JSON.parse(localStorage.getItem('phone'));
export const remember = passkey => localStorage.setItem('phone', JSON.stringify(passkey));

export async function makePasskey({ identity, name }) {
  const passkey = { ...(await makeCredential(`VaultGrid: ${name}`)), identity };

  // A session signs only with the passkey that opened it.
  localStorage.removeItem('token');
  remember(passkey);
  return passkey;
}

/** Has the statement signed that the host asks for. Returns the headers with which the call is repeated. */
export async function touch({ challenge, time }) {
  const { signature } = await assertion(fromHex(challenge), lastPasskey()?.id);
  return { 'Passkey-Assertion': signature, 'Passkey-Time': time };
}
