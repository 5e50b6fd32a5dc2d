// node json-rpc.mjs case.json: ethers or viem uses an account of the agent's JSON-RPC, as it would a node's.
// The step "first" ends with a payment that needs approval, and prints its request. The step "approved" repeats that payment.
import { readFileSync } from "node:fs";
import { ethers } from "ethers";
import { createWalletClient, defineChain, http, publicActions } from "viem";
import { mined } from "./anvil.mjs";
import { Checks } from "./check.mjs";

const { library, step, url, token, node, chainId, payee, stranger } = JSON.parse(readFileSync(process.argv[2], "utf8"));
const checks = new Checks();
const ether = ethers.parseEther("1");
const domain = { name: "Desk", version: "1", chainId, verifyingContract: payee };
const types = { Note: [{ name: "text", type: "string" }, { name: "number", type: "uint256" }] };
const note = { text: "grüß dich", number: 2n ** 200n };

// Nothing here calls out: the chain has no ENS and no gas station, and CCIP read is off.
async function withEthers() {
  const request = new ethers.FetchRequest(url);
  request.setHeader("authorization", `Bearer ${token}`);
  const provider = new ethers.JsonRpcProvider(request, undefined, { cacheTimeout: -1 });
  provider.disableCcipRead = true;
  const signer = await provider.getSigner();
  return {
    address: signer.address,
    send: async (transaction) => (await signer.sendTransaction(transaction)).hash,
    signTransaction: async (transaction) => signer.signTransaction(await signer.populateTransaction(transaction)),
    sendRaw: async (raw) => (await provider.broadcastTransaction(raw)).hash,
    signMessage: (message) => signer.signMessage(message),
    signTypedData: () => signer.signTypedData(domain, types, note),
    errorOf: (fault) => fault.info?.error ?? fault.error,
    statusOf: (fault) => fault.response?.statusCode,
    end: () => provider.destroy(),
  };
}

async function withViem() {
  const chain = defineChain({ id: chainId, name: "local", nativeCurrency: { name: "Ether", symbol: "ETH", decimals: 18 }, rpcUrls: { default: { http: [url] } } });
  const transport = http(url, { fetchOptions: { headers: { authorization: `Basic ${btoa(`desk:${token}`)}` } }, timeout: 0 });
  const client = createWalletClient({ chain, transport, ccipRead: false }).extend(publicActions);
  const [account] = await client.getAddresses();
  return {
    address: account,
    send: (transaction) => client.sendTransaction({ account, ...transaction }),
    signTransaction: async (transaction) => client.signTransaction(await client.prepareTransactionRequest({ account, ...transaction })),
    sendRaw: (serializedTransaction) => client.sendRawTransaction({ serializedTransaction }),
    signMessage: (message) => client.signMessage({ account, message }),
    signTypedData: () => client.signTypedData({ account, domain, types, primaryType: "Note", message: note }),
    errorOf: (fault) => fault.walk(),
    statusOf: (fault) => fault.walk().status,
    end: () => {},
  };
}

const client = await (library === "ethers" ? withEthers() : withViem());
const chain = new ethers.JsonRpcProvider(node, chainId, { staticNetwork: true, cacheTimeout: -1 });
const failure = (transaction) => client.send(transaction).then(() => ({}), client.errorOf);
// On a busy machine the agent's time for an answer may run out. A repeated call pays once.
const insist = (transaction) => client.send(transaction).catch((fault) => (client.statusOf(fault) === 504 ? insist(transaction) : Promise.reject(fault)));
const large = { to: payee, value: 3n * ether };

async function pays(what, amount, work) {
  const before = await chain.getBalance(payee);
  const receipts = [];
  for (const hash of [await work()].flat()) receipts.push(await mined(chain, hash));
  checks.that(receipts.every(({ status, from }) => status === 1 && from === client.address), `${what} is not mined from the account`);
  checks.that((await chain.getBalance(payee)) - before === amount, `${what} has not paid ${amount} wei`);
  return receipts;
}

async function first() {
  checks.that(ethers.verifyMessage("grüß dich", await client.signMessage("grüß dich")) === client.address, "another key signed the message");
  checks.that(ethers.verifyTypedData(domain, types, note, await client.signTypedData()) === client.address, "another key signed the typed data");
  await pays("a transaction that the client sent", 5n, async () => client.sendRaw(await client.signTransaction({ to: payee, value: 5n })));
  await pays("a payment within the rules", ether, () => client.send({ to: payee, value: ether }));

  const refused = await failure({ to: stranger, value: 1n });
  checks.that(refused.code === -32003 && refused.data?.code === "policy.rules", `a payment to a stranger got ${JSON.stringify(refused)}`);

  const nonce = await chain.getTransactionCount(client.address);
  const receipts = await pays("a hundred equal payments", 700n, () => Promise.all(Array.from({ length: 100 }, () => insist({ to: payee, value: 7n }))));
  checks.that(new Set(receipts.map(({ hash }) => hash)).size === 100, "a hundred sends share hashes");
  checks.that((await chain.getTransactionCount(client.address)) === nonce + 100, "a hundred sends did not take a hundred nonces");

  const [filed, again] = [await failure(large), await failure(large)];
  checks.that(filed.code === 4100 && filed.message.includes(filed.data.request), `a large payment got ${JSON.stringify(filed)}`);
  checks.that(again.data?.request === filed.data?.request, "the same call filed another request");
  console.log(filed.data?.request);
}

async function approved() {
  await pays("the approved payment", large.value, () => client.send(large));
  checks.that((await failure(large)).code === 4100, "a second large payment needs no approval");
}

try {
  await (step === "first" ? first() : approved());
} finally {
  client.end();
  chain.destroy();
}
checks.end();
