// What the second implementation of the protocols shares. It follows the SPEC.md files of VaultGrid.Protocols, in the plainest way:
// it plays all parties at once, checks nothing, and keeps no secret.
import { createHash, hkdfSync } from "node:crypto";
import { readFileSync } from "node:fs";
import { ed25519, ristretto255 } from "@noble/curves/ed25519.js";
import { p256 } from "@noble/curves/nist.js";
import { secp256k1 } from "@noble/curves/secp256k1.js";

export const given = JSON.parse(readFileSync(0, "utf8"));

export const range = (length) => Array.from({ length }, (_, index) => index);

// A number stands for one byte, and a string for its ASCII.
export const join = (...parts) => Buffer.concat(parts.flat().map((part) => Buffer.from(typeof part === "number" ? [part] : part)));
export const u32 = (number) => Buffer.from(number.toString(16).padStart(8, "0"), "hex");
export const sized = (data) => join(u32(data.length), data);
export const tagged = (what, ...parts) => join(`VaultGrid/v1/${what}\0`, ...parts);
export const sha256 = (...parts) => createHash("sha256").update(join(...parts)).digest();
export const sha512 = (...parts) => createHash("sha512").update(join(...parts)).digest();

export const say = (name, ...parts) => console.log(`${name}: ${sha256(...parts).toString("hex")}`);

// The tests' SeededGenerator.
export function generator(seed) {
  let calls = 0;
  return (length) => sha512(`${seed} ${calls++}`).subarray(0, length);
}

export const hedged = (random, secret, info, length) => Buffer.from(hkdfSync("sha256", join(random(32), secret), "", info, length));

class Group {
  constructor(name, Point, isLittleEndian) {
    Object.assign(this, { name, Point, q: Point.Fn.ORDER });
    this.ordered = (data) => (isLittleEndian ? Buffer.from(data).reverse() : Buffer.from(data));
  }

  mod = (value) => ((value % this.q) + this.q) % this.q;
  reduce = (data) => BigInt("0x" + this.ordered(data).toString("hex")) % this.q;
  scalar = (value) => this.ordered(Buffer.from(this.mod(value).toString(16).padStart(64, "0"), "hex"));
  sum = (values) => this.mod(values.reduce((a, b) => a + b, 0n));
  point = (value) => this.Point.BASE.multiply(this.mod(value));
  encoded = (value) => this.point(value).toBytes();
  draw = (random, count) => range(count).map(() => this.reduce(random(64)));
  evaluate = (polynomial, x) => this.sum(polynomial.map((coefficient, power) => coefficient * BigInt(x) ** BigInt(power)));

  lagrange(indices, own) {
    const others = indices.filter((index) => index !== own);
    return others.reduce((product, index) => this.mod(product * BigInt(index) * this.Point.Fn.inv(this.mod(BigInt(index - own)))), 1n);
  }
}

export const groups = {
  secp256k1: new Group("secp256k1", secp256k1.Point, false),
  "P-256": new Group("P-256", p256.Point, false),
  ed25519: new Group("ed25519", ed25519.Point, true),
  ristretto255: new Group("ristretto255", ristretto255.Point, true),
};

// The polynomial of Ceremonies.SeededShares, for three signers.
export const seededKey = (group) => group.draw(generator("key"), 3);
