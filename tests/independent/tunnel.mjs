// The tunnels and signed nonces of src/addons/isolated/VaultGrid.Tunnels/SPEC.md, written again with noble. Prints tests/vectors/tunnel.json.
import { xsalsa20poly1305 } from '@noble/ciphers/salsa.js';
import { ed25519, x25519 } from '@noble/curves/ed25519.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';

const join = (...parts) => Buffer.concat(parts.map((part) => Buffer.from(part)));
const int = (bytes, value) => Buffer.from(value.toString(16).padStart(2 * bytes, '0'), 'hex');
const sized = (bytes) => join(int(4, bytes.length), bytes);
const tagged = (what, ...parts) => join(`VaultGrid/v1/${what}\0`, ...parts);
const filled = (value) => Buffer.alloc(32, value);

function party(seed) {
  const [agreement, signing] = ['x25519', 'ed25519'].map((use) => hkdf(sha256, seed, undefined, tagged(`remote-${use}`), 32));
  const identity = join(x25519.getPublicKey(agreement), ed25519.getPublicKey(signing));
  return { agreement, signing, identity, id: sha256(tagged('remote-identity', identity)) };
}

function tunnel(layer, initiator, responder, e, nonce) {
  const s = responder.identity.subarray(0, 32);
  const shared = [[e, nonce], [e, s], [initiator.agreement, nonce], [initiator.agreement, s]].map((pair) => x25519.getSharedSecret(...pair));
  const transcript = sha256(tagged('tunnel', [layer], initiator.identity, responder.identity, x25519.getPublicKey(e), nonce));
  const keys = hkdf(sha256, join(...shared), transcript, tagged('tunnel-keys'), 64);
  const direction = (key, counter = 0) => (last, ...content) => join([last], xsalsa20poly1305(key, join([last], int(23, counter++))).encrypt(join(...content)));
  return { forth: direction(keys.slice(0, 32)), back: direction(keys.slice(32)) };
}

// Trees of height 1: each has two keys.
function lamport(seed, number, digest) {
  const signature = [];
  for (let level = 0; level < 3; level++, number >>= 1) {
    const values = (index, isShown) => join(...Array.from({ length: 512 }, (_, value) => {
      const step = (kind, input) => sha256(join([kind, level], int(4, index), int(2, value), input));
      return isShown(value) ? step(0, seed) : step(1, step(0, seed));
    }));
    const leaf = (index) => sha256(join([0], values(index, () => false)));
    const bits = [...digest].map((byte) => byte.toString(2).padStart(8, '0')).join('');
    signature.push(values(number, (value) => Number(bits[value >> 1]) === value % 2), leaf(number ^ 1));
    digest = sha256(join([1], leaf(number & ~1), leaf(number | 1)));
  }
  return { root: digest, signature: join(...signature) };
}

const [device, node, platform] = [1, 2, 3].map((value) => party(filled(value)));
const [ephemeral, nonce] = [filled(4), x25519.getPublicKey(filled(5))];
const terms = join(int(4, 5), platform.id, int(8, 1_800_000_000), sized(nonce));
const statement = tagged('remote-nonces', node.identity, terms);
const signed = lamport(filled(6), 5, sha256(statement));
const [inner, outer] = [tunnel(1, device, node, ephemeral, nonce), tunnel(0, device, platform, ephemeral, nonce)];
const envelope = join(int(4, 5), int(4, 0), device.identity, x25519.getPublicKey(ephemeral), sized(inner.forth(1, 'order')));

const vectors = {
  identity: device.identity,
  lamportRoot: signed.root,
  batchHash: sha256(join(terms, ed25519.sign(statement, node.signing), sized(signed.signature))),
  envelope,
  answer: inner.back(1, 'answer'),
  takeNonce: outer.forth(0, int(4, 1), [3], node.id),
  submit: outer.forth(0, int(4, 2), [5], node.id, envelope),
};
console.log(JSON.stringify(Object.fromEntries(Object.entries(vectors).map(([name, bytes]) => [name, `0x${join(bytes).toString('hex')}`])), null, 2));
