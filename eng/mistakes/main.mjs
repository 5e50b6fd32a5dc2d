// Switches on each mistake of tests/mistakes in turn, and wants its test to fail. Run in the top directory.
import { appendFileSync, writeFileSync } from "node:fs";
import { buildCopy, COPY, updateCopy } from "./copy.mjs";
import { readMistakes } from "./lists.mjs";
import { runTest, stopProcesses } from "./runner.mjs";
import { switchedSources } from "./switches.mjs";

/** @typedef {import("./lists.mjs").Mistake} Mistake */

const FAILURES = `${COPY}/artifacts/failures.txt`;

const USAGE = `Builds the mistakes of tests/mistakes into a copy (${COPY}), switches each on, and names the test that notices.

usage: node eng/mistakes/main.mjs [WORDS]… | --check

  WORDS    only the mistakes with this text in their name, file or test, such as 'ledger:' or OutflowGrain.cs
  --check  builds nothing: checks that each entry's code is in its file once, and that its test exists

${FAILURES} then says how each test failed.
The exit code is 1 if a mistake survives, or a test crashes, hangs, is skipped or fails without a mistake.
It is 2 if a list is out of date, the copy doesn't compile, or no mistake matches.`;

/** @param {Mistake} mistake @param {string} words */
const matches = (mistake, words) => [mistake.name, mistake.file, mistake.test.name].some((text) => text.includes(words));

/** Tries the mistakes of one test, and returns a line for each that isn't proven noticed. @param {Mistake[]} mistakes */
async function tryMistakes(mistakes) {
  const { test } = mistakes[0];
  const problems = [];
  for (const { name } of mistakes) {
    const { outcome, detail } = await runTest(test, name);
    if (outcome === "failed") {
      appendFileSync(FAILURES, `${name}\n  ${detail}\n`);
      const [failedTest] = detail.split(": ");
      console.log(`  noticed: ${name}${detail.startsWith(test.name) ? "" : `, by ${failedTest}`}`);
      continue;
    }
    problems.push(outcome === "passed" ? `SURVIVED: ${name}` : `UNDECIDED: ${name}: ${detail}`);
    console.log(`  ${problems.at(-1)}`);
  }

  // This run comes last, so it also shows that no mistake has left something behind that fails the test.
  const clean = await runTest(test, "");
  if (clean.outcome === "passed") return problems;
  console.log(`  NO PASS WITHOUT A MISTAKE: ${clean.detail}`);
  stopProcesses();
  return mistakes.map(({ name }) => `UNDECIDED: ${name}: its test doesn't pass without a mistake`);
}

/** @param {Mistake[]} mistakes */
async function tryAll(mistakes) {
  const tests = [...new Set(mistakes.map((mistake) => mistake.test.name))];
  const problems = [];
  writeFileSync(FAILURES, "");
  for (const [index, test] of tests.entries()) {
    console.log(`[${index + 1}/${tests.length}, ${Math.round(process.uptime())} s] ${test}`);
    problems.push(...(await tryMistakes(mistakes.filter((mistake) => mistake.test.name === test))));
  }
  console.log(["", ...problems, `${mistakes.length - problems.length} of ${mistakes.length} mistakes were noticed`].join("\n"));
  return problems.length === 0 ? 0 : 1;
}

/** @param {string[]} args */
async function main(args) {
  if (args.includes("--help") || args.includes("-h")) {
    console.log(USAGE);
    return 0;
  }
  const option = args.find((word) => word.startsWith("--") && word !== "--check");
  if (option) throw new Error(`there is no option ${option}; see --help`);
  if (args.includes("--check") && args.length > 1) throw new Error("--check takes no words: it checks every list");

  const mistakes = readMistakes();
  const sources = switchedSources(mistakes);
  if (args.includes("--check")) return 0;

  const unknown = args.find((words) => !mistakes.some((mistake) => matches(mistake, words)));
  if (unknown) throw new Error(`no mistake matches "${unknown}"; see --help`);
  const chosen = mistakes.filter((mistake) => args.length === 0 || args.some((words) => matches(mistake, words)));
  updateCopy(sources);
  buildCopy(new Set(chosen.map((mistake) => mistake.test.project)));
  return tryAll(chosen);
}

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  console.error(/** @type {Error} */ (error).message.replace(/^/gm, "vaultgrid: error: "));
  process.exitCode = 2;
} finally {
  stopProcesses();
}
