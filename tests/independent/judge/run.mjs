// What the judges share: the seeded draws, the count of what happened, and the report of a breach.
import { createHash } from "node:crypto";
import { json } from "./enclave.mjs";

const [seed, rounds] = process.argv.slice(2, 4).map(Number);
const counts = new Map();
let draws = 0;
let story = [];

export const below = (count) => createHash("sha256").update(`${seed} ${draws++}`).digest().readUInt32BE() % count;
export const chance = (percent) => below(100) < percent;
export const pick = (choices) => choices[below(choices.length)];
export const several = (least, most, draw) => Array.from({ length: least + below(most - least + 1) }, (_, place) => draw(place));
export const sum = (amounts) => amounts.reduce((all, amount) => all + amount, 0n);

export const count = (what) => counts.set(what, (counts.get(what) ?? 0) + 1);

// Says what the next breach is about. A later note on the same subject replaces the earlier one.
export function note(subject, value) {
  story = [...story.filter(([name]) => name !== subject), [subject, value]];
}

export function demand(holds, promise) {
  if (!holds) throw new Error([`BREACH: ${promise}`, ...story.map(([subject, value]) => `${subject}: ${json(value)}`)].join("\n"));
}

// Plays all rounds. A run in which one of the expected things never happened has judged nothing, and fails.
export async function playRounds(round, expected) {
  for (let number = 0; number < rounds; number++) {
    story = [["round", number]];
    await round(number);
  }
  story = [];
  console.error([...counts].sort().map(([what, times]) => `${String(times).padStart(6)} ${what}`).join("\n"));
  for (const what of expected) demand(counts.has(what), `the run has at least one '${what}'`);
}
