// A regtest node, the accounts of a key, and coins for them.
import { readFileSync } from "node:fs";
import { HDKey } from "@scure/bip32";
import ecc from "@bitcoinerlab/secp256k1";
import bitcoin from "bitcoinjs-lib";

const { Transaction, payments, script } = bitcoin;
const network = bitcoin.networks.testnet;
bitcoin.initEccLib(ecc);

export const addressOf = (output) => bitcoin.address.fromOutputScript(output, network);
const person = (name) => payments.p2wpkh({ hash: bitcoin.crypto.hash160(Buffer.from(name)) }).output;
export const clients = [person("first client"), person("second client")];
export const stranger = person("stranger");
export const blocked = person("blocked");

// Anybody can spend these coins: they pay for the others, and stand for other people's inputs.
const anything = Buffer.from([bitcoin.opcodes.OP_TRUE]);
export const foreign = {
  script: payments.p2wsh({ hash: bitcoin.crypto.sha256(anything) }).output,
  unlock: (transaction, index) => transaction.setWitness(index, [anything]),
};

export const accountPaths = [44, 49, 84, 86].map((purpose) => `m/${purpose}'/1'/0'`);

const locks = {
  44: (pubkey) => payments.p2pkh({ pubkey }),
  49: (pubkey) => payments.p2sh({ redeem: payments.p2wpkh({ pubkey }) }),
  84: (pubkey) => payments.p2wpkh({ pubkey }),
  86: (pubkey) => payments.p2tr({ internalPubkey: pubkey.subarray(1) }),
};

// One address of an account: what locks its coins, what a signature for them covers, and where that goes.
class Place {
  constructor(account, branch, index, key) {
    const pubkey = Buffer.from(key.publicKey);
    const purpose = Number(account.match(/\d+/)[0]);
    const lock = locks[purpose](pubkey);
    Object.assign(this, { account, pubkey, purpose, script: lock.output, redeemScript: lock.redeem?.output });
    Object.assign(this, { path: `${account}/${branch}/${index}`, isChange: branch === 1, isTaproot: purpose === 86 });
  }

  digest(transaction, index, coins, type) {
    const amounts = coins.map((coin) => coin.amount);
    if (this.isTaproot) return transaction.hashForWitnessV1(index, coins.map((coin) => coin.place.script), amounts, type);
    const code = payments.p2pkh({ pubkey: this.pubkey }).output;
    if (this.purpose === 44) return transaction.hashForSignature(index, code, type);
    return transaction.hashForWitnessV0(index, code, amounts[index], type);
  }

  unlock(transaction, index, signature, type) {
    if (this.isTaproot) return transaction.setWitness(index, [Buffer.concat([signature, Buffer.from(type === 0 ? [] : [type])])]);
    const stack = [script.signature.encode(signature, type), this.pubkey];
    if (this.purpose === 44) return transaction.setInputScript(index, script.compile(stack));
    if (this.redeemScript) transaction.setInputScript(index, script.compile([this.redeemScript]));
    return transaction.setWitness(index, stack);
  }
}

// Each account has two receiving addresses and two for change.
export function placesOf(extendedKeys) {
  return extendedKeys.flatMap((text, number) => [0, 1].flatMap((branch) => {
    const parent = HDKey.fromExtendedKey(text).deriveChild(branch);
    return [0, 1].map((index) => new Place(accountPaths[number], branch, index, parent.deriveChild(index)));
  }));
}

export class World {
  #url;
  #login;
  #purse;

  static async start(url, cookieFile) {
    const world = new World();
    world.#url = url;
    world.#login = `Basic ${readFileSync(cookieFile).toString("base64")}`;
    const [first] = await world.#call("generatetodescriptor", 101, `raw(${foreign.script.toString("hex")})`);
    const [reward] = (await world.#call("getblock", first, 2)).tx;
    world.#purse = { funding: Transaction.fromHex(reward.hex), index: 0 };
    return world;
  }

  // Mines one transaction that pays each { place, amount }, and answers them as coins.
  async fund(wanted) {
    const funding = new Transaction();
    funding.addInput(this.#purse.funding.getHash(), this.#purse.index);
    for (const { place, amount } of wanted) funding.addOutput(place.script, amount);
    const rest = this.#purse.funding.outs[this.#purse.index].value - wanted.reduce((all, coin) => all + coin.amount, 0);
    this.#purse = { funding, index: funding.addOutput(foreign.script, rest) };
    const signed = funding.clone();
    foreign.unlock(signed, 0);
    await this.mine(signed);
    return wanted.map((coin, index) => ({ ...coin, funding, index }));
  }

  // Why the node would not take the transaction; undefined where it would.
  async objection(transaction) {
    const [verdict] = await this.#call("testmempoolaccept", [transaction.toHex()], 0);
    return verdict["reject-reason"];
  }

  mine(transaction) {
    return this.#call("generateblock", `raw(${foreign.script.toString("hex")})`, [transaction.toHex()]);
  }

  async #call(method, ...params) {
    const request = { method: "POST", headers: { authorization: this.#login }, body: JSON.stringify({ method, params }) };
    const { result, error } = await (await fetch(this.#url, request)).json();
    if (error) throw new Error(`${method}: ${error.message}`);
    return result;
  }
}
