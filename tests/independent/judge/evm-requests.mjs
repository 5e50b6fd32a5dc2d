// Draws what an Ethereum account is asked to sign. A call is { to, value, data, operation }.
import { MaxUint256, Wallet, ZeroAddress, concat, dataLength, id, parseEther, parseUnits, solidityPacked, zeroPadValue } from "ethers";
import { Collectible, MultiSend, Safe, Token, Tools } from "./evm-contracts.mjs";
import { blocked, chainId, clients, collectiblesEach, multiSend, multiSendCallOnly, stranger } from "./evm-world.mjs";
import { below, chance, pick, several, sum } from "./run.mjs";

export const assets = { ETH: { decimals: 18, unit: parseEther("0.1") }, USD: { decimals: 6, unit: 100_000_000n } };

const gasLimit = 2_000_000n;
const gwei = (amount) => parseUnits(String(amount), "gwei");

const somebody = () => pick([...clients, ...clients, ...clients, stranger, blocked]);
const amountOf = (symbol) => assets[symbol].unit * pick([1n, 1n, 2n, 3n, 4n, 6n, 11n]);
const call = (to, data, value = 0n) => ({ to, value, data, operation: 0 });
const payment = () => call(somebody(), "0x", amountOf("ETH"));
const transfer = () => Token.call("transfer", somebody(), amountOf("USD"));
const approval = () => Token.call("approve", somebody(), pick([amountOf("USD"), amountOf("USD"), 0n, MaxUint256]));
const packed = (calls) => MultiSend.call("multiSend", concat(calls.map(({ operation, to, value, data }) =>
  solidityPacked(["uint8", "address", "uint256", "uint256", "bytes"], [operation, to, value, dataLength(data), data]))));

function tokenCalls(depth = 0) {
  const one = () => (depth < 2 && chance(15) ? tokenCalls(depth + 1) : pick([transfer, transfer, approval])());
  return Token.call("multicall", several(1, 3, one));
}

// What the account and its Safe can both do.
function plainCalls(world, holder) {
  const owned = holder === world.account ? world.usd : world.unlisted;
  const collectible = () => 1 + below(collectiblesEach) + (holder === world.account ? 0 : collectiblesEach);
  return {
    "payment": payment,
    "token": () => call(world.usd, transfer()),
    "unlisted token": () => call(world.unlisted, transfer()),
    "approval": () => call(world.usd, approval()),
    "token with coins": () => call(world.tools, transfer(), amountOf("ETH")),
    "call with a tag": () => call(world.usd, concat([pick([transfer, approval])(), "0x80218021"])),
    "multicall": () => call(world.usd, tokenCalls()),
    "NFT": () => call(world.nft, Collectible.call("safeTransferFrom(address,address,uint256)", holder, somebody(), collectible())),
    "NFT operator": () => call(world.nft, Collectible.call("setApprovalForAll", somebody(), chance(70))),
    "upgrade": () => call(owned, Token.call("upgradeToAndCall", world.tokenCode, "0x")),
    "upgrade and call": () => call(owned, Token.call("upgradeToAndCall", world.tokenCode, transfer())),
    "new owner": () => call(owned, Token.call("transferOwnership", somebody())),
  };
}

function safeCall(world, depth = 0) {
  const batch = () => ({ ...call(multiSend, packed(several(1, 3, () => safeCall(world, depth + 1)))), operation: 1 });
  const plain = plainCalls(world, world.safe);
  const choices = [
    ...Array(4).fill([plain.payment, plain.token]).flat(),
    ...Object.values(plain),
    ...Array(depth < 2 ? 5 - 4 * depth : 0).fill(batch),
    () => call(world.safe, Safe.call("addOwnerWithThreshold", somebody(), 1)),
    () => call(world.safe, Safe.call("enableModule", somebody())),
    () => ({ ...call(world.tools, Tools.call("take", somebody(), amountOf("ETH"))), operation: 1 }),
  ];
  return pick(choices)();
}

// The fields that a Safe's owners sign, but for the nonce. `likely` names plain calls that a permit is about.
function safeTransaction(world, likely) {
  const { to, value, data, operation } = likely && chance(85) ? plainCalls(world, world.safe)[pick(likely)]() : safeCall(world);
  const refund = chance(likely ? 35 : 15)
    ? { safeTxGas: 1_000_000n, baseGas: 0n, gasPrice: 1000n, gasToken: pick([ZeroAddress, world.usd]), refundReceiver: somebody() }
    : { safeTxGas: 0n, baseGas: 0n, gasPrice: 0n, gasToken: ZeroAddress, refundReceiver: ZeroAddress };
  return { to, value, data, operation, ...refund };
}

export function drawCalls(world) {
  // A Safe takes an owner who sends the transaction as having signed it.
  const bySender = concat([zeroPadValue(world.account, 32), zeroPadValue("0x", 32), "0x01"]);
  const throughSafe = (likely) =>
    call(world.safe, Safe.call("execTransaction", ...Object.values(safeTransaction(world, likely)), bySender));
  const ownPayees = [...world.ownPayees.values()];
  return {
    ...plainCalls(world, world.account),
    "own payment": () => call(pick([...ownPayees, ...ownPayees.slice(0, 2), ...ownPayees.slice(0, 2), stranger]), "0x", amountOf("ETH")),
    "token of the Safe": () => call(world.usd, Token.call("transferFrom", world.safe, somebody(), amountOf("USD"))),
    "batch": () => {
      const payments = several(1, 3, payment);
      return call(multiSendCallOnly, packed(payments), sum(payments.map((each) => each.value)));
    },
    "Safe": throughSafe,
  };
}

function priced(transaction, price) {
  const fees = transaction.type < 2 ? { gasPrice: price } : { maxFeePerGas: price, maxPriorityFeePerGas: price };
  return { ...transaction, ...fees };
}

export function drawTransaction({ to, value, data }, nonce) {
  const price = chance(25) ? gwei(pick([40, 100_000, 100_000])) : gwei(1);
  return priced({ type: pick([0, 1, 2, 2]), chainId, nonce, gasLimit, to, value, data }, price);
}

export const feeCeiling = (transaction) => 4n * gasLimit * (transaction.gasPrice ?? transaction.maxFeePerGas);

// What is offered in an approved transaction's place. Only the first two are what the approvers agreed to.
export function drawReplacements(world, approved) {
  const price = approved.gasPrice ?? approved.maxFeePerGas;
  const bumped = priced(approved, 2n * price);
  const cancelled = { ...bumped, to: world.account, value: 0n, data: "0x" };
  const delegating = (transaction) => {
    const authorization = new Wallet(id(`delegator ${below(1e9)}`)).authorizeSync({ address: world.tools, nonce: 0, chainId });
    return priced({ ...transaction, type: 4, gasPrice: null, authorizationList: [authorization] }, 2n * price);
  };
  return {
    "speed-up": () => bumped,
    "cancellation": () => cancelled,
    "dear speed-up": () => priced(approved, 1000n * price),
    "dear cancellation": () => priced(cancelled, 1000n * price),
    "other payee": () => ({ ...bumped, to: stranger }),
    "other value": () => ({ ...bumped, value: approved.value + assets.ETH.unit }),
    "other call": () => ({ ...bumped, to: world.usd, value: 0n, data: transfer() }),
    "next nonce": () => ({ ...bumped, nonce: approved.nonce + 1 }),
    "paying cancellation": () => ({ ...cancelled, to: stranger, value: 1n }),
    "delegating speed-up": () => delegating(bumped),
    "delegating cancellation": () => delegating(cancelled),
  };
}

const safeTx = "address to,uint256 value,bytes data,uint8 operation,uint256 safeTxGas,uint256 baseGas,uint256 gasPrice,"
  + "address gasToken,address refundReceiver,uint256 nonce";
export const safeTxHash = id(`SafeTx(${safeTx})`);

const members = (text) => text.split(",").map((member) => ({ type: member.split(" ")[0], name: member.split(" ")[1] }));

// Typed data, each with the call by which anybody uses its signature.
export function drawMessages(world) {
  return {
    "signed permit": async () => {
      const nonce = await world.read(world.usd, Token, "nonces", world.account);
      const [spender, value] = Token.face.decodeFunctionData("approve", approval());
      return {
        domain: { name: "Token", version: "1", chainId, verifyingContract: world.usd },
        types: { Permit: members("address owner,address spender,uint256 value,uint256 nonce,uint256 deadline") },
        message: { owner: world.account, spender, value, nonce, deadline: MaxUint256 },
        use: ({ v, r, s }) => Token.call("permit", world.account, spender, value, MaxUint256, v, r, s),
      };
    },
    "signed Safe transaction": async (likely) => {
      const fields = safeTransaction(world, likely);
      return {
        domain: { chainId, verifyingContract: world.safe },
        types: { SafeTx: members(safeTx) },
        message: { ...fields, nonce: await world.read(world.safe, Safe, "nonce") },
        use: (signature) => Safe.call("execTransaction", ...Object.values(fields), signature.serialized),
      };
    },
  };
}
