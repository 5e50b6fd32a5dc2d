// Has ethers and viem write transactions and typed data as applications do: one JSON array on standard input, one on standard output.
// Nothing here makes a call to a node.
import { readFileSync } from 'node:fs';
import * as ethers from 'ethers';
import * as viem from 'viem';
import { privateKeyToAccount } from 'viem/accounts';
import { sepolia } from 'viem/chains';
import { same } from './agreement.mjs';

const account = privateKeyToAccount(ethers.id('a test account'));

// The ways in which a bigint gets into JSON: by hand, by ethers 5, and by the two versions of wagmi.
const bigints = [
  (n) => n.toString(),
  (n) => `${n}n`,
  (n) => (n < 0 ? `-0x${(-n).toString(16)}` : `0x${n.toString(16)}`),
  (n) => ({ type: 'BigNumber', hex: n < 0 ? `-${ethers.toBeHex(-n)}` : ethers.toBeHex(n) }),
  (n) => ({ _hex: n < 0 ? `-${ethers.toBeHex(-n)}` : ethers.toBeHex(n), _isBigNumber: true }),
  (n) => `#bigint.${n}`,
  (n) => ({ __type: 'bigint', value: n.toString() }),
];
const spellings = (value) => bigints.map((spell) => JSON.stringify(value, (_, part) => (typeof part === 'bigint' ? spell(part) : part)));
const call = (method, params) => JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });

// viem's hashTypedData refuses a type's name with a space or a letter beyond ASCII. Its parts take any name.
function hashByViem({ domain, types, primaryType, message }) {
  const ofDomain = viem.hashDomain({ domain, types: { EIP712Domain: viem.getTypesForEIP712Domain({ domain }) } });
  return viem.keccak256(viem.concat(['0x1901', ofDomain, viem.hashStruct({ data: message, primaryType, types })]));
}

const answers = {
  transaction: async () => {
    const transport = viem.custom({ request: ({ method }) => Promise.reject(new Error(`no node answers ${method}`)) }, { retryCount: 0 });
    const client = viem.createWalletClient({ account, chain: sepolia, transport });
    const fields = { to: account.address, value: 10n ** 19n + 1n, nonce: 3, data: '0x1234', maxFeePerGas: 30n, maxPriorityFeePerGas: 2n };
    const prepared = await client.prepareTransactionRequest({ ...fields, chain: sepolia, gas: 50000n });
    const inEthers = { ...fields, gasLimit: 50000n, chainId: sepolia.id };
    const rpc = { ...viem.formatTransactionRequest(prepared), chainId: viem.toHex(sepolia.id) };
    return {
      unsigned: same(viem.serializeTransaction(prepared), ethers.Transaction.from(inEthers).unsignedSerialized),
      texts: [
        ...spellings(prepared),
        ...spellings({ ...prepared, chainId: undefined }),
        ...spellings({ ...inEthers, data: ethers.getBytes(fields.data) }),
        ...spellings({ ...inEthers, data: Buffer.from('1234', 'hex') }),
        JSON.stringify(JSON.stringify(rpc)),
        JSON.stringify([rpc]),
        call('eth_sendTransaction', [rpc]),
      ],
    };
  },

  typedData: ({ primaryType, member }) => {
    const types = {
      [primaryType]: [{ name: member, type: 'string' }, { name: 'sizes', type: 'int256[]' }, { name: 'tag', type: 'bytes2' }],
    };
    const domain = { name: 'Venue', chainId: 42161n, verifyingContract: account.address, version: null };
    const message = { [member]: 'text', sizes: [-5n, 0n, 2n ** 200n], tag: '0xabcd', signatureChainId: '0xa4b1' };
    const data = { domain, types, primaryType, message };
    const [text] = spellings(data);
    return {
      digest: same(ethers.TypedDataEncoder.hash(domain, types, message), hashByViem(data)),
      texts: [
        ...spellings(data),
        ...spellings({ account, ...data }),
        ...spellings({ domain, types, value: { ...message, tag: ethers.getBytes(message.tag) } }),
        JSON.stringify(text),
        JSON.stringify([account.address, text]),
        call('eth_signTypedData_v4', [account.address, text]),
        call('eth_signTypedData', [JSON.parse(text), account.address]),
      ],
    };
  },
};

const cases = JSON.parse(readFileSync(0));
process.stdout.write(JSON.stringify(await Promise.all(cases.map((c) => answers[c.ask](c)))));
