// node key-handle.mjs < signature.json: a signature of the SDK's key handle verifies with @noble/curves, ethers or OpenSSL.
import { constants, createPublicKey, verify } from "node:crypto";
import { readFileSync } from "node:fs";
import { p256 } from "@noble/curves/nist.js";
import { secp256k1 } from "@noble/curves/secp256k1.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytes, Checks, hex } from "./check.mjs";
import { verifiers } from "./schemes.mjs";

const signed = JSON.parse(readFileSync(0, "utf8"));
const [signature, message, publicKey] = [signed.signature, signed.message, signed.publicKey].map(bytes);

// Algorithms over a digest were given the SHA-256 of the message.
const algorithms = {
  ...verifiers,
  schnorr: verifiers["frost-secp256k1"],
  "ecdsa-secp256k1": () =>
    secp256k1.Signature.fromBytes(signature).addRecoveryBit(signed.recoveryId).recoverPublicKey(sha256(message)).toHex() ===
    signed.publicKey.slice(2),
  "ecdsa-p256": () => p256.verify(signature, sha256(message), publicKey, { format: "der", prehash: false, lowS: false }),
  "rsa-pss": () => {
    const key = createPublicKey({ key: Buffer.from(publicKey), format: "der", type: "spki" });
    return verify("sha256", message, { key, padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: 32 }, signature);
  },
  "ethereum-transaction": async () => {
    const { Transaction, computeAddress } = await import("ethers");
    const transaction = Transaction.from(signed.transaction);
    return transaction.unsignedSerialized === hex(message) && transaction.from === computeAddress(signed.publicKey);
  },
};

const checks = new Checks();
checks.that(await algorithms[signed.algorithm](signature, message, publicKey), `the signature by ${signed.algorithm} verifies`);
checks.end();
