// The contracts that the judge uses: Safe's and OpenZeppelin's as their makers publish them, and those of Assets.sol.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { setFlagsFromString } from "node:v8";
import { Interface } from "ethers";

// Optimising the compiler takes longer than its one run.
setFlagsFromString("--liftoff-only");
const { default: solc } = await import("solc");
const require = createRequire(import.meta.url);

const input = {
  language: "Solidity",
  sources: { "Assets.sol": { content: readFileSync(new URL("Assets.sol", import.meta.url), "utf8") } },
  settings: { outputSelection: { "Assets.sol": { "*": ["abi", "evm.bytecode.object"] } } },
};
const readImport = (path) => ({ contents: readFileSync(require.resolve(path), "utf8") });
const output = JSON.parse(solc.compile(JSON.stringify(input), { import: readImport }));
if (output.errors) throw new Error(output.errors.map((error) => error.formattedMessage).join("\n"));

function contract({ abi, bytecode }) {
  const face = new Interface(abi);
  return {
    face,
    creation: (...values) => bytecode + face.encodeDeploy(values).slice(2),
    call: (name, ...values) => face.encodeFunctionData(name, values),
  };
}

function own(name) {
  const { abi, evm } = output.contracts["Assets.sol"][name];
  return contract({ abi, bytecode: `0x${evm.bytecode.object}` });
}

function ofSafe(folder, name) {
  return contract(require(`@safe-global/safe-smart-account/build/artifacts/contracts/${folder}${name}.sol/${name}.json`));
}

export const Token = own("Token");
export const Collectible = own("Collectible");
export const Tools = own("Tools");
export const TokenProxy = contract(require("@openzeppelin/contracts/build/contracts/ERC1967Proxy.json"));
export const Safe = ofSafe("", "Safe");
export const SafeProxy = ofSafe("proxies/", "SafeProxy");
export const MultiSend = ofSafe("libraries/", "MultiSend");
export const MultiSendCallOnly = ofSafe("libraries/", "MultiSendCallOnly");
