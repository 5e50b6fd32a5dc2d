// The enclave under test. JudgedEnclave.cs answers each line of the standard output with one on the standard input.
import { createInterface } from "node:readline";

const answers = createInterface({ input: process.stdin })[Symbol.asyncIterator]();

export const json = (value) => JSON.stringify(value, (_, each) => (typeof each === "bigint" ? String(each) : each));

async function ask(question) {
  console.log(json(question));
  const { value, done } = await answers.next();
  if (done) throw new Error("the enclave's side has ended");
  return JSON.parse(value);
}

// A new key, which signs from now on. Answers the extended keys or addresses of its accounts, or null where the rules are refused.
export async function createKey(key) {
  const answer = await ask({ create: key });
  return answer.refused ? null : answer.accounts;
}

// Answers the signatures, with the effects and the fee that approvers are shown, and a screener's `parties`; or `refused`.
export async function sign(request) {
  const answer = await ask({ sign: request });
  if (answer.refused) return answer;
  const effects = answer.effects.map((effect) => ({ ...effect, amount: effect.amount === null ? null : BigInt(effect.amount) }));
  const { signatures, transaction, parties } = answer;
  return { signatures, transaction, effects, fee: BigInt(answer.fee), parties, isCleared: request.verdict === "cleared" };
}
