// node deploy.mjs case.json: a forge script or an Ignition module runs once against the agent, as against a node with unlocked accounts.
// Each deploys a contract, and pays the payee 7 wei through it twice. Neither knows of approvals, and nothing here calls out.
import { execFileSync } from "node:child_process";
import { copyFileSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { buildModule, deploy } from "@nomicfoundation/ignition-core";
import { foundry } from "./foundry.mjs";

const { tool, url, token, account, payee } = JSON.parse(readFileSync(process.argv[2], "utf8"));
const folder = dirname(process.argv[2]);
const source = fileURLToPath(new URL("deploy/Deploy.sol", import.meta.url));
const solc = fileURLToPath(new URL("deploy/solc.mjs", import.meta.url));

function withForge() {
  copyFileSync(source, join(folder, "Deploy.sol"));
  const options = ["script", "Deploy.sol:Deploy", "--offline", "--use", solc, "--broadcast", "--sender", account];
  foundry("forge", options, { url, token, folder, env: { PAYEE: payee } });
}

async function request({ method, params }) {
  const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
  const { result, error } = await (await fetch(url, { method: "POST", headers: { authorization: `Bearer ${token}` }, body })).json();
  if (error) throw Object.assign(new Error(error.message), error);
  return result;
}

async function withIgnition() {
  const sources = { "Deploy.sol": { content: readFileSync(source, "utf8") } };
  const settings = { outputSelection: { "*": { Till: ["abi", "evm.bytecode.object"] } } };
  const compiled = execFileSync(solc, { input: JSON.stringify({ language: "Solidity", sources, settings }) });
  const { abi, evm } = JSON.parse(compiled).contracts["Deploy.sol"].Till;
  const artifact = { contractName: "Till", sourceName: "Deploy.sol", abi, bytecode: `0x${evm.bytecode.object}`, linkReferences: {} };
  const ignitionModule = buildModule("Payout", (m) => {
    const till = m.contract("Till", artifact);
    for (const id of ["first", "second"]) m.call(till, "pay", [payee], { id, value: 7n });
    return { till };
  });
  const result = await deploy({
    ignitionModule,
    provider: { request },
    accounts: await request({ method: "eth_accounts" }),
    artifactResolver: { getBuildInfo: async () => undefined },
    deploymentParameters: {},
    config: { requiredConfirmations: 1, blockPollingInterval: 100 },
  });
  if (result.type !== "SUCCESSFUL_DEPLOYMENT") throw new Error(JSON.stringify(result));
}

await (tool === "forge" ? withForge() : withIgnition());
