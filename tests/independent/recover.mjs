// node recover.mjs < lines of "address digest signature": ethers recovers each address.
import { readFileSync } from "node:fs";
import { recoverAddress } from "ethers";
import { Checks } from "./check.mjs";

const checks = new Checks();
for (const line of readFileSync(0, "utf8").split("\n")) {
  const [address, digest, signature] = line.split(" ");
  checks.that(recoverAddress(digest, signature) === address, `${signature} recovers ${address}`);
}
checks.end();
