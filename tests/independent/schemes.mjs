// Verifiers of @noble/curves for the schemes of shared keys, by the name of the key's kind.
import { bls12_381 } from "@noble/curves/bls12-381.js";
import { ed25519 } from "@noble/curves/ed25519.js";
import { schnorr, secp256k1 } from "@noble/curves/secp256k1.js";
import { expand_message_xmd } from "@noble/curves/abstract/hash-to-curve.js";
import { bytesToNumberBE } from "@noble/curves/utils.js";
import { sha256 } from "@noble/hashes/sha2.js";

const bls = bls12_381.longSignatures;
const ethereum = "BLS_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_POP_";
const challengeTag = new TextEncoder().encode("FROST-secp256k1-SHA256-v1chal");
const concat = (...parts) => Uint8Array.from(parts.flatMap((part) => [...part]));

// RFC 9591, appendix B: z·G = R + c·PK, c by hash_to_field over R, PK and the message.
function rfc9591(signature, message, publicKey) {
  const { Point } = secp256k1;
  const [r, z] = [signature.slice(0, 33), bytesToNumberBE(signature.slice(33))];
  const c = bytesToNumberBE(expand_message_xmd(concat(r, publicKey, message), challengeTag, 48, sha256)) % Point.Fn.ORDER;
  return Point.BASE.multiply(z).equals(Point.fromBytes(r).add(Point.fromBytes(publicKey).multiply(c)));
}

export const verifiers = {
  "frost-secp256k1": rfc9591,
  taproot: (signature, message, publicKey) => schnorr.verify(signature, message, publicKey),
  ed25519: (signature, message, publicKey) => ed25519.verify(signature, message, publicKey),
  bls: (signature, message, publicKey) => bls.verify(signature, bls.hash(message, ethereum), publicKey),
};
