// Puts mistakes into C#, each behind a switch: the variable MISTAKE names the one that is on.
import { readFileSync } from "node:fs";

/** @typedef {import("./lists.mjs").Mistake} Mistake */

// Wrong code with this in it places the switch itself.
const OWN_SWITCH = "Mistake.Is(N)";

/** @param {Mistake} mistake @param {string} right */
function behindSwitch({ name, wrong }, right) {
  const isOn = `(System.Environment.GetEnvironmentVariable("MISTAKE") == ${JSON.stringify(name)})`;
  if (wrong === undefined) return `{ if (!${isOn}) ${right} }`;
  if (wrong.includes(OWN_SWITCH)) return wrong.replaceAll(OWN_SWITCH, isOn);
  return `(${isOn} ? ${wrong} : ${right})`;
}

/**
 * A mistake within another's code goes into that one's right branch.
 * @param {string} source @param {number} start @param {number} end
 * @param {Mistake[]} mistakes Those between start and end, in the source's order and the outer ones first.
 * @returns {string}
 */
function rewrite(source, start, end, mistakes) {
  if (mistakes.length === 0) return source.slice(start, end);
  const [outer, ...others] = mistakes;
  const inner = others.filter((other) => other.start < outer.end);
  const clash = inner.find((other) => other.end > outer.end || outer.wrong?.includes(OWN_SWITCH));
  if (clash) throw new Error(`the code of "${outer.name}" overlaps that of "${clash.name}"`);

  const right = rewrite(source, outer.start, outer.end, inner);
  const rest = rewrite(source, outer.end, end, others.slice(inner.length));
  return source.slice(start, outer.start) + behindSwitch(outer, right) + rest;
}

/** The new text of each file that has mistakes. @param {Mistake[]} mistakes */
export function switchedSources(mistakes) {
  const ordered = mistakes.toSorted((one, other) => one.start - other.start || other.end - one.end);

  /** @type {Map<string, string>} */
  const sources = new Map();
  for (const file of new Set(ordered.map((mistake) => mistake.file))) {
    const source = readFileSync(file, "utf8");
    const own = ordered.filter((mistake) => mistake.file === file);
    sources.set(file, `#pragma warning disable\n${rewrite(source, 0, source.length, own)}`);
  }
  return sources;
}
