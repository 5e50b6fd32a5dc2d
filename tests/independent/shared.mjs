// node shared.mjs demo.json: what keys without an owner signed verifies with @noble/curves: RFC 9591 Schnorr, BIP-340, Ed25519, BLS as Ethereum's consensus has it.
import { readFileSync } from "node:fs";
import { bytes, Checks } from "./check.mjs";
import { verifiers } from "./schemes.mjs";

const demo = JSON.parse(readFileSync(process.argv[2], "utf8"));
const checks = new Checks();
const holds = (verify, ...what) => {
  try {
    return verify(...what);
  } catch {
    return false;
  }
};
for (const kind of Object.keys(verifiers)) checks.that(demo.signatures.some((s) => s.kind === kind), `no signature of kind ${kind}`);
for (const [i, s] of demo.signatures.entries()) {
  const verify = verifiers[s.kind];
  if (!verify) continue;
  const [signature, message, publicKey] = [bytes(s.signature), bytes(s.message), bytes(s.publicKey)];
  checks.that(holds(verify, signature, message, publicKey), `signature ${i} (${s.kind}) does not verify`);
  const other = Uint8Array.from(message);
  other[0] ^= 1;
  checks.that(!holds(verify, signature, other, publicKey), `signature ${i} (${s.kind}) verifies over another message`);
}
checks.end();
