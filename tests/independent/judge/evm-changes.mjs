// What a mined transaction really did, from the node's trace: { kind, asset, amount, from, to, way, own, isRefund, comesWithCall }.
import { Interface, getAddress, id } from "ethers";
import { Safe } from "./evm-contracts.mjs";
import { multiSend } from "./evm-world.mjs";
import { demand } from "./run.mjs";

const tokenEvents = new Interface([
  "event Transfer(address indexed from, address indexed to, uint256 amount)",
  "event Approval(address indexed from, address indexed to, uint256 amount)",
  "event ApprovalForAll(address indexed from, address indexed to, bool isApproved)",
]);
const controlEvents = [
  "OwnershipTransferred(address,address)", "Upgraded(address)", "AddedOwner(address)", "EnabledModule(address)",
].map(id);
const addressIn = (word) => getAddress(`0x${word.slice(-40)}`);

function changeOf(log) {
  if (controlEvents.includes(log.topics[0])) return { kind: "ownership", to: addressIn(log.topics.at(-1)) };
  const event = tokenEvents.getEvent(log.topics[0]);
  if (!event) return null;

  const parties = { asset: getAddress(log.address), from: addressIn(log.topics[1]), to: addressIn(log.topics[2]) };
  const isCollectible = log.topics.length === 4;
  const amount = isCollectible ? 1n : BigInt(log.data);
  if (event.name === "Transfer") return { kind: "transfer", ...parties, amount };
  if (amount === 0n) return { kind: "revocation", ...parties, amount };
  return { kind: "allowance", ...parties, amount: event.name === "ApprovalForAll" ? 2n ** 256n : amount };
}

function callIn({ input }) {
  const words = input.slice(10).match(/.{64}/g) ?? [];
  return { selector: input.slice(0, 10), words: words.map((word) => BigInt(`0x${word}`)) };
}

// Where its transaction has a gas price, a Safe's last call is the refund.
function refundIn(frame) {
  const { selector, words } = callIn(frame);
  const isSafe = frame.type === "DELEGATECALL" && selector === Safe.face.getFunction("execTransaction").selector;
  return isSafe && words[6] > 0n ? frame.calls.at(-1) : null;
}

// `outer` is what holds for the frame's caller. A plain payment and a refund have no call of their own, so they keep the caller's.
function* changesIn(frame, outer) {
  if (frame.error) return;

  // A proxy and its code are one contract.
  const contract = getAddress(frame.to);
  const isCall = frame.input.length > 2;
  const isOnTheWay = isCall && (frame.type === "CALL" || contract === multiSend);
  const way = isOnTheWay ? [...outer.way, { contract, selector: frame.input.slice(0, 10) }] : outer.way;
  const here = { ...outer, way, own: isCall && !outer.isRefund ? callIn(frame) : outer.own };
  const amount = frame.type === "CALL" ? BigInt(frame.value ?? 0) : 0n;
  const coins = { kind: "transfer", asset: "coin", amount, from: getAddress(frame.from), to: contract, comesWithCall: isCall };
  if (amount > 0n) yield { ...coins, ...here };
  for (const change of (frame.logs ?? []).map(changeOf)) if (change) yield { ...change, ...here };
  for (const inner of frame.calls ?? []) yield* changesIn(inner, { ...here, isRefund: here.isRefund || inner === refundIn(frame) });
}

const hasFailure = (frame) => Boolean(frame.error) || (frame.calls ?? []).some(hasFailure);

// Mines what `send` hands to the node. Answers the changes, the fee that the account paid, and whether all calls succeeded.
export async function observe(world, send) {
  const expected = await world.balances();
  const hash = await send();
  await world.mine();
  const receipt = await world.node.send("eth_getTransactionReceipt", [hash]);
  demand(receipt, "the transaction is mined");
  const trace = await world.node.send("debug_traceTransaction", [hash, { tracer: "callTracer", tracerConfig: { withLog: true } }]);
  const changes = [...changesIn(trace, { way: [], isRefund: false })];
  const fee = getAddress(receipt.from) === world.account ? BigInt(receipt.gasUsed) * BigInt(receipt.effectiveGasPrice) : 0n;

  // The balances prove that the trace was read whole.
  const add = (place, amount) => expected.has(place) && expected.set(place, expected.get(place) + amount);
  add(`${world.account} coin`, -fee);
  for (const { asset, amount, from, to } of changes.filter((change) => change.kind === "transfer")) {
    add(`${from} ${asset}`, -amount);
    add(`${to} ${asset}`, amount);
  }
  for (const [place, balance] of await world.balances()) demand(balance === expected.get(place), `the trace explains the balance ${place}`);
  return { changes, fee, isWhole: !hasFailure(trace) };
}
