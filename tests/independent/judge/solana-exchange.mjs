// Each form that exchanges send is signed by a shared key, held against what must be shown, and run in LiteSVM.
import * as kit from "@solana/kit";
import { Ledger } from "../solana-ledger.mjs";
import { createKey, json, sign } from "./enclave.mjs";
import { count, demand, note, playRounds, sum } from "./run.mjs";
import { payments, prepare, stakes } from "./solana-forms.mjs";
import { byKit, ofEachMaker } from "./solana-makers.mjs";
import { signedByAll } from "./solana-world.mjs";

const path = "m/44/501/0/0/0";

async function judge(ledger, hot, [name, built, shown, { gain: [balance, gain] = [() => 0n, 0n], holds = () => true }]) {
  note("form", name);
  const bytes = Array.isArray(built) ? byKit(hot, ledger.svm.latestBlockhash(), built) : built;
  const ask = (asker) => sign({ asker, algorithm: "solana-transaction", path, verdict: "none", document: `0x${Buffer.from(bytes).toString("hex")}` });
  const answer = await ask("quorum");
  note("answer", answer.refused ?? answer.effects);
  demand(!answer.refused, "it is readable");
  demand(json(answer.effects.map(({ kind, asset, amount, to }) => [kind, asset, amount, to])) === json(shown), `approvers were shown ${json(shown)}`);
  if (shown.some(([kind]) => kind === "staking")) demand((await ask("client")).refused, "a client stakes only by a permit that says so");

  const transaction = signedByAll(kit.getTransactionDecoder().decode(Buffer.from(answer.transaction, "base64")));
  const [before, had] = [balance(), ledger.svm.getBalance(hot)];
  ledger.run(transaction);
  demand(balance() - before === gain && holds(), "the runtime did what was shown");
  const paid = sum(answer.effects.filter(({ asset }) => asset === "coin").map(({ amount }) => amount ?? 0n));
  demand(had - ledger.svm.getBalance(hot) <= paid + answer.fee, "no more SOL leaves than was counted");
  count("ran");
}

async function play() {
  const rules = ["permit readable", "permit readable fee 1 SOL by payouts"];
  const [hot] = await createKey({ tokens: ["solana:any/coin SOL 9"], prices: [], lists: [], rules, algorithms: ["solana-transaction"], paths: [path], accounts: [path] });
  const ledger = new Ledger();
  await prepare(ledger, hot);
  const { svm } = ledger;
  for (const forms of [payments(svm, hot), ofEachMaker(svm, hot), stakes(svm, hot, true), stakes(svm, hot, false)])
    for await (const form of forms) await judge(ledger, hot, form);
}

await playRounds(play, ["ran"]);
process.stdin.destroy();
