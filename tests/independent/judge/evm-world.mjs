// A chain with a key's account, its Safe, two tokens behind proxies and an NFT.
import { ZeroAddress, getAddress, getCreateAddress, id, parseEther, toQuantity } from "ethers";
import { Collectible, MultiSend, MultiSendCallOnly, Safe, SafeProxy, Token, TokenProxy, Tools } from "./evm-contracts.mjs";

export const chainId = 31337;
export const nodeOptions = ["--no-mining", "--order", "fifo", "--base-fee", "0", "--gas-limit", "300000000", "--prune-history", "8"];

const person = (name) => getAddress(id(name).slice(0, 42));
export const clients = [person("first client"), person("second client")];
export const stranger = person("stranger");
export const blocked = person("blocked");

// Safe 1.5.0 has these addresses on every chain.
export const multiSend = "0x218543288004CD07832472D464648173c77D7eB7";
export const multiSendCallOnly = "0xA83c336B20401Af773B6219BA5027174338D1836";

// The account owns the NFTs from 1 on, and the Safe as many after those.
export const collectiblesEach = 20;

export class World {
  #code = {};
  #nonce = 0;

  // Other addresses of the account's key, by path.
  ownPayees = new Map();

  constructor(node, outsider) {
    this.node = node;
    this.outsider = outsider;
  }

  static async start(node) {
    const world = new World(node, getAddress((await node.send("eth_accounts", []))[0]));
    for (const [name, contract] of Object.entries({ Safe, Token, Tools, MultiSend, MultiSendCallOnly }))
      world.#code[name] = await world.#deploy(contract.creation());
    await world.mine();
    await world.#move(world.#code.MultiSend, multiSend);
    await world.#move(world.#code.MultiSendCallOnly, multiSendCallOnly);
    return Object.assign(world, { tools: world.#code.Tools, tokenCode: world.#code.Token });
  }

  // The addresses that the next `furnish` gives its contracts. Rules name them, and the key is made after its rules.
  plan() {
    const [safe, usd, unlisted, nft] = [0, 1, 2, 3].map((step) => getCreateAddress({ from: this.outsider, nonce: this.#nonce + step }));
    Object.assign(this, { safe, usd, unlisted, nft });
  }

  // The account owns the Safe and the token USD. The Safe owns the token that no rule lists.
  async furnish(account) {
    this.account = account;
    const token = (owner) => TokenProxy.creation(this.tokenCode, Token.call("setUp", owner, account, this.safe));
    for (const creation of [SafeProxy.creation(this.#code.Safe), token(account), token(this.safe), Collectible.creation()])
      await this.#deploy(creation);
    await this.send(this.safe, Safe.call("setup", [account], 1, ZeroAddress, "0x", ZeroAddress, ZeroAddress, 0, ZeroAddress));
    await this.send(this.nft, Collectible.call("mint", account, 1, collectiblesEach));
    await this.send(this.nft, Collectible.call("mint", this.safe, 1 + collectiblesEach, collectiblesEach));
    for (const holder of [account, this.safe]) await this.node.send("anvil_setBalance", [holder, toQuantity(parseEther("1000000"))]);
    await this.mine();
  }

  // A transaction of somebody who has nothing to do with the key.
  send(to, data) {
    const transaction = { from: this.outsider, to, data, gas: toQuantity(16_000_000), nonce: toQuantity(this.#nonce++) };
    return this.node.send("eth_sendTransaction", [transaction]);
  }

  mine() {
    return this.node.send("evm_mine", []);
  }

  async read(to, contract, name, ...values) {
    const answer = await this.node.send("eth_call", [{ to, data: contract.call(name, ...values) }, "latest"]);
    return contract.face.decodeFunctionResult(name, answer)[0];
  }

  // What everybody holds, by "holder asset".
  async balances() {
    const holders = [this.account, this.safe, ...clients, stranger, blocked, ...this.ownPayees.values()];
    const tokens = [this.usd, this.unlisted, this.nft];
    const rows = await this.read(this.tools, Tools, "balances", holders, tokens);
    return new Map(holders.flatMap((holder, row) => ["coin", ...tokens].map((asset, column) => [`${holder} ${asset}`, rows[row][column]])));
  }

  async #deploy(creation) {
    const address = getCreateAddress({ from: this.outsider, nonce: this.#nonce });
    await this.send(undefined, creation);
    return address;
  }

  // MultiSend has its own address in its code.
  async #move(from, to) {
    const code = await this.node.send("eth_getCode", [from, "latest"]);
    await this.node.send("anvil_setCode", [to, code.replaceAll(from.slice(2).toLowerCase(), to.slice(2).toLowerCase())]);
  }
}
