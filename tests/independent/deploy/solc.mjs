#!/usr/bin/env node
// The npm package's compiler behind the two calls that forge makes of a native one, which it would otherwise download.
import { readFileSync } from "node:fs";
import { setFlagsFromString } from "node:v8";

setFlagsFromString("--liftoff-only");
const { default: solc } = await import("solc");
console.log(process.argv.includes("--version") ? `Version: ${solc.version()}` : solc.compile(readFileSync(0, "utf8")));
