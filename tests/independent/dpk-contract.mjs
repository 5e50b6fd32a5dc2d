// Compiles the key registry and the tests' crowded one, and prints them. With --write it updates the files beside the source instead.
import { readFileSync, writeFileSync } from 'node:fs';
import { setFlagsFromString } from 'node:v8';

// Optimising the compiler takes longer than its one run.
setFlagsFromString('--liftoff-only');
const { default: solc } = await import('solc');

const registry = ending => new URL(`../../src/addons/dpk/VaultGrid.Dpk/Contract/KeyRegistry.${ending}`, import.meta.url);
const output = JSON.parse(solc.compile(JSON.stringify({
  language: 'Solidity',
  sources: {
    'KeyRegistry.sol': { content: readFileSync(registry('sol'), 'utf8') },
    'Crowded.sol': { content: readFileSync(new URL('../VaultGrid.Dpk.Tests/Crowded.sol', import.meta.url), 'utf8') },
  },
  settings: {
    optimizer: { enabled: true, runs: 200 },
    evmVersion: 'paris', // private networks often lack later opcodes
    metadata: { bytecodeHash: 'none' },
    outputSelection: { '*': { '*': ['abi', 'evm.bytecode.object'] } },
  },
})));
if (output.errors) throw new Error(output.errors.map(error => error.formattedMessage).join('\n'));

const { abi, evm } = output.contracts['KeyRegistry.sol'].KeyRegistry;
const files = { 'bin': `${evm.bytecode.object}\n`, 'abi.json': `[\n${abi.map(item => `  ${JSON.stringify(item)}`).join(',\n')}\n]\n` };
if (process.argv[2] === '--write') Object.entries(files).forEach(([ending, text]) => writeFileSync(registry(ending), text));
else console.log(JSON.stringify({ ...files, crowded: output.contracts['Crowded.sol'].Crowded.evm.bytecode.object }));
