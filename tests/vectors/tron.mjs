// Prints tron-makers.json: the raw_data of the same operations, as three makers' libraries build them without a node.
// OKX's library is large and no test runs it, so it is no dependency here.
import { createRequire } from "node:module";

const require = createRequire(import.meta.url);
const { TronWeb } = require("tronweb");
const { initWasm, TW } = require("@trustwallet/wallet-core");
const okx = require("@okxweb3/coin-tron");

const [payer, payee] = ["TXYiRqNY9xSjpuLQhhH3UPQx6A7Lsx34gW", "TSnj8A1Gydm251NcMxy1UBJ4hsaZ7RZWYt"];
const usdt = "TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t";
const [timestamp, expiration, feeLimit, amount] = [1.8e12, 1.8e12 + 36e5, 30e6, 7000e6];

async function byTronweb() {
  const builder = new TronWeb({ fullHost: "http://tron.invalid" }).transactionBuilder;
  const blockHeader = { ref_block_bytes: "1a2b", ref_block_hash: "0011223344556677", timestamp, expiration };
  const options = { blockHeader };
  const token = async (to, more) => {
    const parameters = [{ type: "address", value: to }, { type: "uint256", value: amount }];
    const all = { ...options, ...more, feeLimit, txLocal: true };
    return (await builder.triggerSmartContract(usdt, "transfer(address,uint256)", all, parameters, payer)).transaction;
  };
  return {
    trx: await builder.sendTrx(payee, amount, payer, options),
    usdt: await token(payee),
    active: await token(payee, { permissionId: 2 }),
    stake: await builder.freezeBalanceV2(amount, "ENERGY", payer, options),
    bandwidth: await builder.freezeBalanceV2(amount, "BANDWIDTH", payer, options),
    unstake: await builder.unfreezeBalanceV2(amount, "ENERGY", payer, options),
    restake: await builder.cancelUnfreezeBalanceV2(payer, options),
    withdraw: await builder.withdrawExpireUnfreeze(payer, options),
    lend: await builder.delegateResource(amount, payee, "ENERGY", payer, false, undefined, options),
    lock: await builder.delegateResource(amount, payee, "ENERGY", payer, true, undefined, options),
    "lock-long": await builder.delegateResource(amount, payee, "ENERGY", payer, true, 864000, options),
    reclaim: await builder.undelegateResource(amount, payee, "ENERGY", payer, options),
    vote: await builder.vote({ [payee]: 7000 }, payer, options),
    rewards: await builder.withdrawBlockRewards(payer, options),
    activate: await builder.createAccount(payee, payer, options),
    trc10: await builder.sendToken(payee, amount, "1002000", payer, options),
    "two-days": await builder.sendTrx(payee, amount, payer, { blockHeader: { ...blockHeader, expiration: timestamp + 48 * 36e5 } }),
  };
}

async function byTrustWallet() {
  const { AnySigner, CoinType } = await initWasm();
  const { SigningInput, SigningOutput } = TW.Tron.Proto;
  const blockHeader = { timestamp, number: 0x1a2b, txTrieRoot: Buffer.alloc(32), parentHash: Buffer.alloc(32), witnessAddress: Buffer.alloc(21) };
  const build = (type, fields, more) => {
    const transaction = { timestamp, expiration, blockHeader, ...more, [type]: { ownerAddress: payer, ...fields } };
    const input = SigningInput.encode({ transaction, privateKey: Buffer.alloc(32, 1) }).finish();
    return { ...JSON.parse(SigningOutput.decode(AnySigner.sign(input, CoinType.tron)).json), signature: undefined };
  };
  const loan = { resource: "ENERGY", balance: amount, receiverAddress: payee };
  const word = Buffer.from(amount.toString(16).padStart(64, "0"), "hex");
  return {
    trx: build("transfer", { toAddress: payee, amount }),
    usdt: build("transferTrc20Contract", { contractAddress: usdt, toAddress: payee, amount: word }, { feeLimit }),
    stake: build("freezeBalanceV2", { frozenBalance: amount, resource: "ENERGY" }),
    bandwidth: build("freezeBalanceV2", { frozenBalance: amount, resource: "BANDWIDTH" }),
    unstake: build("unfreezeBalanceV2", { unfreezeBalance: amount, resource: "ENERGY" }),
    withdraw: build("withdrawExpireUnfreeze"),
    lend: build("delegateResource", loan),
    lock: build("delegateResource", { ...loan, lock: true }),
    reclaim: build("undelegateResource", loan),
    vote: build("voteWitness", { votes: [{ voteAddress: payee, voteCount: 7000 }], support: true }),
    rewards: build("withdrawBalance"),
  };
}

function byOkx() {
  const header = { refBlockBytes: "1a2b", refBlockHash: "0011223344556677", timeStamp: timestamp, expiration };
  const payment = { ...header, fromAddress: payer, toAddress: payee, amount: `${amount}` };
  return { trx: okx.transfer(payment).raw, usdt: okx.tokenTransfer({ ...payment, contractAddress: usdt, feeLimit }).raw };
}

const source = "tronweb 6.5.1, @trustwallet/wallet-core 4.8.2, @okxweb3/coin-tron 1.1.0";
const makers = { tronweb: await byTronweb(), trust: await byTrustWallet(), okx: byOkx() };
const cases = Object.entries(makers).flatMap(([maker, built]) =>
  Object.entries(built).map(([form, file]) => JSON.stringify({ maker, form, file })));
console.log(`{"source": "${source}", "cases": [\n${cases.join(",\n")}\n]}`);
