// compile-contracts.mjs FILE.sol [--write]: prints the creation code of each contract in the file, or writes it to NAME.bin beside the file.
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { setFlagsFromString } from 'node:v8';

// Optimising the compiler takes longer than its one run.
setFlagsFromString('--liftoff-only');
const { default: solc } = await import('solc');

const [file, option] = process.argv.slice(2);
const output = JSON.parse(solc.compile(JSON.stringify({
  language: 'Solidity',
  sources: { [basename(file)]: { content: readFileSync(file, 'utf8') } },
  settings: {
    optimizer: { enabled: true, runs: 200 },
    evmVersion: 'paris', // private networks often lack later opcodes
    metadata: { bytecodeHash: 'none' },
    outputSelection: { '*': { '*': ['evm.bytecode.object'] } },
  },
})));
if (output.errors) throw new Error(output.errors.map(error => error.formattedMessage).join('\n'));

const codes = Object.entries(output.contracts[basename(file)]).map(([name, { evm }]) => [name, evm.bytecode.object]).filter(([, code]) => code);
if (option === '--write') codes.forEach(([name, code]) => writeFileSync(join(dirname(file), `${name}.bin`), `${code}\n`));
else console.log(JSON.stringify(Object.fromEntries(codes)));
