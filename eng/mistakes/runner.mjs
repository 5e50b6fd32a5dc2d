// Runs tests in the copy. A start costs far more than a test, so one process serves many mistakes (MistakeRunner.cs).
import { spawn, spawnSync } from "node:child_process";
import { createInterface } from "node:readline";
import { COPY } from "./copy.mjs";

/**
 * @typedef {import("./lists.mjs").Test} Test
 * @typedef {{ outcome: string, detail: string }} Result The outcome is "passed", "failed" or "undecided".
 */

const TIMEOUT_MINUTES = 10;
const TIMEOUT = TIMEOUT_MINUTES * 60_000;

/** @param {Test} test */
const programOf = (test) => [test.project, test.isOnLoop ? "on-loop" : "off-loop"];

class TestProcess {
  #child;
  #lines;
  #lastErrors = "";

  /** @param {Test} test */
  constructor(test) {
    this.#child = spawn("eng/mistakes/start", programOf(test), { cwd: COPY });
    this.#child.stderr.on("data", (text) => (this.#lastErrors = (this.#lastErrors + text).slice(-1000)));
    this.#child.stdin.on("error", (error) => (this.#lastErrors += error.message));
    const reader = createInterface({ input: this.#child.stdout });
    this.#lines = reader[Symbol.asyncIterator]();

    // A program that a test has started may keep the pipe open.
    this.#child.on("exit", () => reader.close());
  }

  /** @param {string[]} patterns @param {string} mistake @returns {Promise<Result>} */
  async run(patterns, mistake) {
    this.#child.stdin.write(`${[mistake, ...patterns].join("\t")}\n`);
    const deadline = setTimeout(() => this.#child.kill("SIGKILL"), TIMEOUT);
    const result = await this.#readResult();
    clearTimeout(deadline);
    return result;
  }

  stop() {
    for (const pipe of this.#child.stdio) pipe?.destroy();
  }

  async #readResult() {
    for (let line = await this.#lines.next(); !line.done; line = await this.#lines.next()) {
      const [tag, outcome, detail] = line.value.split("\t");
      if (tag === "MistakeRunner") return { outcome, detail };
    }
    const detail = this.#child.killed ? `no result in ${TIMEOUT_MINUTES} minutes` : `the process crashed: ${this.#lastErrors}`;
    return { outcome: "undecided", detail };
  }
}

/** @type {Map<string, TestProcess>} */
const processes = new Map();

/** @param {Test} test @param {string} mistake @returns {Result} */
function runLife(test, mistake) {
  const env = { ...process.env, MISTAKE: mistake };
  const words = [...programOf(test), ...(test.life ?? [])];
  const { status, signal, error } = spawnSync("eng/mistakes/start", words, { cwd: COPY, env, stdio: "ignore", timeout: TIMEOUT });
  if (error || (status !== 0 && status !== 1))
    return { outcome: "undecided", detail: `the simulator ended with ${error?.message ?? signal ?? status}` };
  return { outcome: status === 0 ? "passed" : "failed", detail: test.name };
}

/** @param {Test} test @param {string} mistake The name of the mistake to switch on, or empty. @returns {Promise<Result>} */
export async function runTest(test, mistake) {
  if (!test.patterns) return runLife(test, mistake);
  const program = programOf(test).join(" ");
  const running = processes.get(program) ?? new TestProcess(test);
  processes.set(program, running);
  const result = await running.run(test.patterns, mistake);
  if (test.needsNewProcess || result.outcome === "undecided") stopProcesses();
  return result;
}

export function stopProcesses() {
  for (const running of processes.values()) running.stop();
  processes.clear();
}
