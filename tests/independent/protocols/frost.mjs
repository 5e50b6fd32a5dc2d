// Frost/SPEC.md and RFC 9591: one signature of three signers.
import { expand_message_xmd } from "@noble/curves/abstract/hash-to-curve.js";
import { sha256 as nobleSha256 } from "@noble/hashes/sha2.js";
import { bytes } from "../check.mjs";
import { verifiers } from "../schemes.mjs";
import { generator, given, groups, join, say, seededKey, sha256, sha512, sized } from "./groups.mjs";

function overSecp256k1(context) {
  const group = groups.secp256k1;
  const toScalar = (tag, ...parts) => group.reduce(expand_message_xmd(join(...parts), context + tag, 48, nobleSha256));
  const hash = (tag, ...parts) => sha256(context + tag, ...parts);
  return { group, toScalar, hash, challenge: (...parts) => toScalar("chal", ...parts) };
}

function overEd25519(context) {
  const group = groups.ed25519;
  const hash = (tag, ...parts) => sha512(context + tag, ...parts);
  return { group, hash, toScalar: (...parts) => group.reduce(hash(...parts)), challenge: (...parts) => group.reduce(sha512(...parts)) };
}

const bip340 = sha256("BIP0340/challenge");
const { group, toScalar, hash, challenge, isXOnly } = {
  schnorr: overSecp256k1("FROST-secp256k1-SHA256-v1"),
  ed25519: overEd25519("FROST-ED25519-SHA512-v1"),
  taproot: {
    ...overSecp256k1("FROST-secp256k1-SHA256-TR-v1"),
    isXOnly: true,
    challenge: (...parts) => groups.secp256k1.reduce(sha256(bip340, bip340, ...parts)),
  },
}[given.suite];

// BIP-340 takes the secret whose point has an even y, and writes x alone.
const signOf = (secret) => (isXOnly && group.encoded(secret)[0] === 3 ? -1n : 1n);
const published = (secret) => group.encoded(secret).subarray(isXOnly ? 1 : 0);

const [key, message] = [seededKey(group), bytes(given.message)];
const signers = given.signers.map((index, place) => {
  const [share, random] = [group.evaluate(key, index), generator(`holder ${index}`)];
  const [nonces, next] = [random(64), random(64)].map((fresh) =>
    [0, 32].map((at) => toScalar("nonce", fresh.subarray(at, at + 32), group.scalar(share))),
  );
  say(`commitment of ${place}`, index, nonces.map(group.encoded));
  say(`next commitment of ${place}`, index, next.map(group.encoded));
  return { index, share, nonces, id: group.scalar(BigInt(index)) };
});

const commitments = signers.map(({ id, nonces }) => join(id, nonces.map(group.encoded)));
const prefix = join(group.encoded(signOf(key[0]) * key[0]), hash("msg", message), hash("com", commitments));
const bound = signers.map(({ id, nonces: [hiding, binding] }) => hiding + binding * toScalar("rho", prefix, id));
const nonce = group.sum(bound);
const c = challenge(published(nonce), published(key[0]), message);

const shares = signers.map(({ index, share }, place) => {
  const z = signOf(nonce) * bound[place] + group.lagrange(given.signers, index) * signOf(key[0]) * share * c;
  say(`part of ${place}`, index, group.scalar(z), sized(published(nonce)), sized(published(key[0])));
  return z;
});
const signature = join(published(nonce), group.scalar(group.sum(shares)));
if (!verifiers[given.suite.replace("schnorr", "frost-secp256k1")](signature, message, published(key[0]))) throw new Error("the shares' sum is no signature");
