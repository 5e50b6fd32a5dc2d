// Reads the lists in tests/mistakes, and finds each entry's code and test. tests/README.md describes the format.
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { basename } from "node:path";

/**
 * @typedef {object} Test
 * @property {string} name As the list has it.
 * @property {string} project
 * @property {string[]} [patterns] Regular expressions for methods' full names, tried in this order.
 * @property {string[]} [life] The simulator's arguments.
 * @property {boolean} [isOnLoop]
 * @property {boolean} [needsNewProcess]
 *
 * @typedef {object} Mistake
 * @property {string} name Begins with its list and its section.
 * @property {string} file
 * @property {number} start Where the right code begins in the file.
 * @property {number} end
 * @property {string} [wrong] Absent where a statement is left out.
 * @property {Test} test
 */

const PROTOCOLS = ["Dkls", "Frost", "Dealing", "Refresh", "Repair", "ThresholdEcdsa"];
const SQL_LITERALS = /\$?("""|")\s*(?:SELECT|INSERT|UPDATE|DELETE) .*?\1/gs;

/** The files of the checkout, with those that aren't committed yet. */
export const checkoutFiles = execFileSync("git", ["ls-files", "-coz", "--exclude-standard"], { encoding: "utf8", maxBuffer: Infinity })
  .split("\0")
  .filter((file) => existsSync(file));

/** @template T @param {T[]} found @param {string} what */
function single(found, what) {
  if (found.length === 0) throw new Error(`can't find ${what}`);
  if (found.length > 1) throw new Error(`found ${what} ${found.length} times, and not once`);
  return found[0];
}

/** Any white space matches any other, so the formatter may wrap the code. @param {string} file @param {string} right */
function findCode(file, right) {
  const marked = right.includes("«") ? right : `«${right}»`;
  if (!/^[^«»]*«[^«»]+»[^«»]*$/.test(marked)) throw new Error("mark the code with one « and one »");
  const escaped = marked.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
  const pattern = escaped.replaceAll(" ", "\\s+").replace("«", "(").replace("»", ")");
  const matches = [...readFileSync(file, "utf8").matchAll(new RegExp(pattern, "dg"))];
  const places = matches.flatMap((match) => match.indices?.slice(1) ?? []);
  const [start, end] = /** @type {[number, number]} */ (single(places, `"${right}" in ${file}`));
  return { start, end };
}

/**
 * No switch fits into a string, so a mistake in SQL replaces the whole literal.
 * @param {string} file @param {string} right @param {string} [wrong]
 */
function findChange(file, right, wrong) {
  const source = readFileSync(file, "utf8");
  const { start, end } = findCode(file, right);
  if (wrong === undefined && !/[;}]/.test(source[end - 1])) throw new Error('only a statement can be left out: add "+ WRONG"');
  const sql = [...source.matchAll(SQL_LITERALS)].find((literal) => literal.index < start && end < literal.index + literal[0].length);
  if (!sql) return { start, end, wrong };
  const sqlEnd = sql.index + sql[0].length;
  return { start: sql.index, end: sqlEnd, wrong: source.slice(sql.index, start) + wrong + source.slice(end, sqlEnd) };
}

/** @param {string} name @returns {Test} */
function findTest(name) {
  const [command, ...life] = name.split(" ");
  if (command === "eng/simulate") return { name, project: "VaultGrid.Simulation", life };

  const [type, method] = name.split(".");
  const files = checkoutFiles.filter((file) => file.startsWith("tests/") && file.includes(`/${type}.`));
  const declaring = files.filter((file) => readFileSync(file, "utf8").includes(` ${method}(`));
  const project = single(declaring, `the test ${name}`).split("/")[1];
  const paragraphs = files.flatMap((file) => readFileSync(file, "utf8").split("\n\n"));
  // Attributes stand before what they mark: those behind a class's name are its first method's.
  const attributes = [` ${method}(`, `class ${type}`].flatMap((declared) =>
    paragraphs.filter((text) => text.includes(declared)).map((text) => text.slice(0, text.indexOf(declared))),
  );
  const isOnLoop = attributes.some((text) => /\bOnLoop[,\]]/.test(text));
  return { name, project, patterns: [`\\.${type}\\.${method}$`], isOnLoop };
}

/** A protocol's own tests, the likeliest first. Shared code gets those of all protocols. @param {string} file @returns {Test} */
function protocolTests(file) {
  if (!file.includes("/VaultGrid.Protocols/")) throw new Error("no test that exists is named above it");
  const folders = PROTOCOLS.find((folder) => file.includes(`/VaultGrid.Protocols/${folder}/`)) ?? PROTOCOLS.join("|");
  const classes = ["Transcript", "Wiping", "LieTable", "(?!Transcript|Wiping|LieTable)"];
  return {
    name: `the tests of ${folders}`,
    project: "VaultGrid.Protocols.Tests",
    patterns: classes.map((prefix) => `\\.Tests\\.(${folders})\\.${prefix}`),

    // Keys that these tests keep in static fields must be made with the mistake too.
    needsNewProcess: true,
  };
}

/** @param {string} block @param {string} section @param {Test | undefined} test @returns {Mistake} */
function readEntry(block, section, test) {
  const entry = block.match(/^(.+) \| (.+)\n- (.+)(?:\n\+ (.+))?$/);
  if (!entry) throw new Error('an entry is "NAME | FILE", "- RIGHT" and perhaps "+ WRONG", each on a line, with empty lines around them');
  const [, name, ending, right, wrong] = entry;
  const files = checkoutFiles.filter((file) => file.startsWith("src/") && `/${file}`.endsWith(`/${ending}`));
  const file = single(files, `the file ${ending}`);
  return { name: `${section}: ${name}`, file, ...findChange(file, right, wrong), test: test ?? protocolTests(file) };
}

/** @param {string} list @param {string[]} problems Gets a line for each entry that is malformed or out of date. */
function readList(list, problems) {
  const area = basename(list, ".txt");
  const mistakes = [];
  let section = area;
  let test;
  for (const block of readFileSync(list, "utf8").trim().split(/\s*\n\s*\n/)) {
    try {
      if (/^## .+$/.test(block)) section = `${area}: ${block.slice(3)}`;
      else if (/^= .+$/.test(block)) test = findTest(block.slice(2));
      else if (!/^(#.*\n?)+$/.test(block)) mistakes.push(readEntry(block, section, test));
    } catch (error) {
      problems.push(`${list}: ${block.split("\n")[0]}: ${/** @type {Error} */ (error).message}`);
    }
  }
  return mistakes;
}

/** Throws with a line for each problem. */
export function readMistakes() {
  /** @type {string[]} */
  const problems = [];
  const lists = checkoutFiles.filter((file) => /^tests\/mistakes\/.+\.txt$/.test(file)).sort();
  if (lists.length === 0) throw new Error("there is no tests/mistakes here: run this in the top directory");
  const mistakes = lists.flatMap((list) => readList(list, problems));
  const names = mistakes.map((mistake) => mistake.name);
  const repeated = names.filter((name, index) => names.indexOf(name) !== index);
  problems.push(...repeated.map((name) => `two mistakes are named "${name}"`));
  if (problems.length > 0) throw new Error(problems.join("\n"));
  return mistakes;
}
