// This browser's passkeys. All that it keeps of one is public: { key, id, publicKey, identity, certificate }.
import { orProblem, post } from './api.js';
import { assertion, makeCredential } from './authenticator.js';
import { concat, fromHex, sha256, utf8 } from './bytes.js';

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

export async function create(number) {
  const made = await makeCredential(`VaultGrid admin ${number}`);
  remember({ ...made, key: await sha256(fromHex(made.publicKey)), identity: `vaultgrid://admin/${number}` });
}

async function sign(passkey, challenge) {
  const { signature } = await assertion(challenge, passkey.id);
  return { certificate: passkey.certificate, signature };
}

/** The approval of the request with this hash. */
export const approve = (passkey, hash) => sign(passkey, concat(utf8('VaultGrid/v1/approve\0'), fromHex(hash)));

/** The rejection of the request with this hash. */
export async function reject(passkey, hash, reason) {
  const statement = concat(utf8('VaultGrid/v1/reject\0'), fromHex(hash), fromHex(await sha256(utf8(reason))));
  return { ...(await sign(passkey, statement)), reason };
}

/** The freeze of the whole key with this hash. */
export async function freeze(passkey, key, round, reason) {
  const hashes = [key, await sha256(utf8(`${round}`)), await sha256(utf8(reason))];
  const statement = concat(utf8('VaultGrid/v1/freeze\0'), ...hashes.map(hash => fromHex(hash)));
  return { ...(await sign(passkey, statement)), round, reason };
}
