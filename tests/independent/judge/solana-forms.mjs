// What exchanges send, in an order in which each succeeds. A form has a name, its instructions, the effects that must be shown (kind, asset,
// amount, beneficiary), and what the runtime must then have done: the `gain` of a balance, or a state that `holds`.
import * as budget from "@solana-program/compute-budget";
import * as memo from "@solana-program/memo";
import * as stake from "@solana-program/stake";
import * as system from "@solana-program/system";
import * as token from "@solana-program/token";
import * as token2022 from "@solana-program/token-2022";
import * as kit from "@solana/kit";
import { accountOf, mint as usdc } from "../solana-ledger.mjs";
import { clients, person, stranger, tokenAccountOf } from "./solana-world.mjs";

export const SOL = 10n ** 9n;
export const [client] = clients;
export const validator = person("validator");

const signer = kit.createNoopSigner;
const wrapped = { mint: "So11111111111111111111111111111111111111112", program: token.TOKEN_PROGRAM_ADDRESS };
const taxed = { mint: person("taxed"), program: token2022.TOKEN_2022_PROGRAM_ADDRESS };
const [clock, rent, history] = ["SysvarC1ock", "SysvarRent", "SysvarStakeHistory"].map((name) => name.padEnd(43, "1"));
const config = "StakeConfig".padEnd(43, "1");

export const staking = (to, amount = 0n) => ["staking", "coin", amount, to];
export const newStake = (to, amount) => [staking(to, amount), staking(to), staking(to), ...(to === validator ? [staking(to)] : [])];
export const tokensAt = (svm, address) => () => (svm.getAccount(address).exists ? token.getTokenDecoder().decode(svm.getAccount(address).data).amount : 0n);
export const lamportsAt = (svm, address) => () => svm.getBalance(address) ?? 0n;
const ownership = (to) => ["ownership", null, 0n, to];

export async function prepare(ledger, hot) {
  await ledger.fund(hot);
  ledger.svm.airdrop(hot, 1000n * SOL);
  ledger.put(validator, "Vote".padEnd(43, "1"), Buffer.concat([Buffer.of(2)], 3762));
  const plain = { mintAuthority: null, supply: 0n, decimals: 9, isInitialized: true, freezeAuthority: null };
  ledger.put(wrapped.mint, wrapped.program, token.getMintEncoder().encode(plain));

  const fee = { epoch: 0n, maximumFee: SOL, transferFeeBasisPoints: 100 };
  const fees = { transferFeeConfigAuthority: stranger, withdrawWithheldAuthority: stranger, withheldAmount: 0n, olderTransferFee: fee, newerTransferFee: fee };
  ledger.put(taxed.mint, taxed.program, token2022.getMintEncoder().encode({ ...plain, extensions: [token2022.extension("TransferFeeConfig", fees)] }));
  const held = { mint: taxed.mint, owner: hot, amount: SOL, delegate: null, state: 1, isNative: null, delegatedAmount: 0n, closeAuthority: null };
  const extensions = [token2022.extension("TransferFeeAmount", { withheldAmount: 0n })];
  ledger.put(await tokenAccountOf(hot, taxed), taxed.program, token2022.getTokenEncoder().encode({ ...held, extensions }));
}

export async function* payments(svm, hot) {
  const payer = signer(hot);
  const pays = (destination) => system.getTransferSolInstruction({ source: payer, destination, amount: SOL });
  const price = budget.getSetComputeUnitPriceInstruction({ microLamports: 10n ** 6n });
  const besides = {
    "every memo": memo.SUPPORTED_MEMO_PROGRAM_ADDRESSES.map((programAddress) => memo.getAddMemoInstruction({ memo: "order 17" }, { programAddress })),
    "a price without a limit": [price],
    "a price with a byte behind it": [{ ...price, data: Uint8Array.of(...price.data, 0) }],
    "a heap and a size": [budget.getRequestHeapFrameInstruction({ bytes: 65536 }), budget.getSetLoadedAccountsDataSizeLimitInstruction({ accountDataSizeLimit: 2 ** 20 })],
  };
  for (const [name, more] of Object.entries(besides))
    yield [name, [...more, pays(client)], [["transfer", "coin", SOL, client]], { gain: [lamportsAt(svm, client), SOL] }];

  const creates = (owner, { mint, program }) => token.getCreateAssociatedTokenIdempotentInstructionAsync({ payer, owner, mint, tokenProgram: program });
  const plain = token.getTransferInstruction({ source: await accountOf(hot), destination: await accountOf(client), authority: payer, amount: 7n });
  const gain = [tokensAt(svm, await accountOf(client)), 7n];
  yield ["Transfer", [await creates(client, { mint: usdc }), plain], [["transfer", usdc, 7n, client]], { gain }];
  yield ["Transfer by itself, at a price", [price, plain], [["transfer", usdc, 7n, null]], { gain }];

  const [source, destination] = [await tokenAccountOf(hot, taxed), await tokenAccountOf(client, taxed)];
  const withFee = token2022.getTransferCheckedWithFeeInstruction({ source, destination, mint: taxed.mint, authority: payer, amount: 10_000n, decimals: 9, fee: 100n });
  yield ["TransferCheckedWithFee", [await creates(client, taxed), withFee], [["transfer", taxed.mint, 10_000n, client]], { gain: [tokensAt(svm, destination), 9900n] }];

  const account = await tokenAccountOf(hot, wrapped);
  const wraps = [pays(account), token.getSyncNativeInstruction({ account })];
  const none = (to) => ["transfer", wrapped.mint, 0n, to];
  yield ["wrapping", [await creates(hot, wrapped), ...wraps], [["transfer", "coin", SOL, hot], none(hot), none(hot)], { gain: [tokensAt(svm, account), SOL] }];
  yield ["wrapping more", wraps, [["transfer", "coin", SOL, account], none(null)], { gain: [tokensAt(svm, account), SOL] }];
  const closes = token.getCloseAccountInstruction({ account, destination: hot, owner: payer });
  yield ["unwrapping", [closes], [["transfer", "coin", null, hot]], { gain: [tokensAt(svm, account), -2n * SOL] }];

  for (const name of ["InitializeAccount", "InitializeAccount2", "InitializeAccount3"]) {
    const made = person(name);
    const creation = system.getCreateAccountInstruction({ payer, newAccount: signer(made), lamports: SOL, space: 165, programAddress: wrapped.program });
    const opens = token[`get${name}Instruction`]({ account: made, mint: wrapped.mint, owner: stranger });
    const holds = () => token.getTokenDecoder().decode(svm.getAccount(made).data).owner === stranger;
    yield [name, [creation, opens], [["transfer", "coin", SOL, made], ownership(wrapped.program), ownership(stranger)], { holds }];
  }
}

// Older libraries put sysvars among an instruction's accounts: at which place, and which.
const sysvars = {
  Initialize: [1, rent],
  InitializeChecked: [1, rent],
  DelegateStake: [2, clock, history, config],
  Deactivate: [1, clock],
  Withdraw: [2, clock, history],
  Merge: [2, clock, history],
  Authorize: [1, clock],
  AuthorizeChecked: [1, clock],
  AuthorizeWithSeed: [2, clock],
  AuthorizeCheckedWithSeed: [2, clock],
};

export async function* stakes(svm, hot, hasSysvars) {
  const [own, programAddress, amount] = [signer(hot), stake.STAKE_PROGRAM_ADDRESS, 10n * SOL];
  const make = (name, account, input) => {
    const made = stake[`get${name}Instruction`]({ stake: account, authority: own, base: own, stakeAuthority: own, withdrawAuthority: own, ...input });
    const [place, ...added] = (hasSysvars && sysvars[name]) || [0];
    return { ...made, accounts: made.accounts.toSpliced(place, 0, ...added.map((address) => ({ address, role: kit.AccountRole.READONLY }))) };
  };
  const fresh = async (name) => {
    const seed = `${name} ${hasSysvars}`;
    const newAccount = await kit.createAddressWithSeed({ baseAddress: hot, programAddress, seed });
    return [newAccount, system.getCreateAccountWithSeedInstruction({ payer: own, newAccount, base: hot, baseAccount: own, seed, amount, space: 200, programAddress })];
  };
  const opens = (account, authorized, lockup) =>
    make("Initialize", account, { arg0: { staker: hot, withdrawer: hot, ...authorized }, arg1: { unixTimestamp: 0n, epoch: 0n, custodian: stranger, ...lockup } });
  const stateOf = (account) => {
    const [{ authorized, lockup }, staked] = stake.getStakeStateV2Decoder().decode(svm.getAccount(account).data).fields;
    return { ...authorized, ...lockup, ...staked?.delegation };
  };
  const has = (account, state) => ({ holds: () => Object.entries(state).every(([name, value]) => stateOf(account)[name] === value) });
  const gains = (account, lamports) => ({ gain: [lamportsAt(svm, account), lamports] });
  const given = (account) => [["transfer", "coin", amount, account], ownership(programAddress)];
  const ours = { staker: hot, withdrawer: hot, epoch: 0n };

  const [[first, makesFirst], [idle, makesIdle], [part, makesPart]] = await Promise.all(["first", "idle", "part"].map(fresh));
  const delegates = (account) => make("DelegateStake", account, { vote: validator });
  yield ["a new stake", [makesFirst, opens(first), delegates(first)], newStake(validator, amount), { ...has(first, { ...ours, voterPubkey: validator }), ...gains(first, amount) }];
  yield ["an idle stake", [makesIdle, make("InitializeChecked", idle, { stakeAuthority: hot })], newStake(hot, amount), has(idle, ours)];
  yield ["Split", [makesPart, make("Split", idle, { splitStake: part, args: SOL })], [...given(part), staking(hot)], { ...has(part, ours), ...gains(idle, -SOL) }];
  yield ["MoveLamports", [make("MoveLamports", null, { sourceStake: part, destinationStake: idle, args: SOL })], [staking(hot)], gains(idle, SOL)];
  yield ["Merge", [make("Merge", null, { sourceStake: part, destinationStake: idle })], [staking(hot, null)], gains(idle, amount)];
  yield ["Withdraw", [make("Withdraw", idle, { recipient: hot, args: SOL })], [staking(hot)], gains(idle, -SOL)];
  yield ["Withdraw to another", [make("Withdraw", idle, { recipient: client, args: SOL })], [staking(hot), ["transfer", "coin", SOL, client]], gains(client, SOL)];
  yield ["DelegateStake", [delegates(idle)], [staking(validator, null)], has(idle, { voterPubkey: validator })];

  // Far enough for the stakes to be active without a history.
  const epoch = svm.getClock().epoch + 1000n;
  svm.setClock(Object.assign(svm.getClock(), { epoch }));
  yield ["MoveStake", [make("MoveStake", null, { sourceStake: idle, destinationStake: first, args: SOL })], [staking(hot)], gains(first, SOL)];
  yield ["Deactivate", [make("Deactivate", first)], [staking(hot)], has(first, { deactivationEpoch: epoch })];

  const seeded = await kit.createAddressWithSeed({ baseAddress: hot, programAddress: client, seed: "desk" });
  const bySeed = { authoritySeed: "desk", authorityOwner: client, stakeAuthorize: 1 };
  const later = { unixTimestamp: null, epoch: 9999n };
  const changes = [
    ["SetLockup", idle, { ...later, custodian: hot }, { custodian: hot }],
    ["SetLockupChecked", idle, { ...later, newAuthority: signer(client) }, { custodian: client }],
    ["AuthorizeChecked", first, { newAuthority: signer(stranger), stakeAuthorize: 0 }, { staker: stranger }],
    ["Authorize", first, { arg0: seeded, arg1: 1 }, { withdrawer: seeded }],
    ["AuthorizeWithSeed", first, { ...bySeed, newAuthorizedPubkey: client, stakeAuthorize: 0 }, { staker: client }],
    ["AuthorizeCheckedWithSeed", first, { ...bySeed, newAuthority: signer(stranger) }, { withdrawer: stranger }],
  ];
  for (const [name, account, input, state] of changes) {
    const [heir] = Object.values(state);
    yield [name, [make(name, account, input)], [staking(heir), ownership(heir)], has(account, state)];
  }

  const [[gift, makesGift], [locked, makesLocked]] = await Promise.all(["gift", "locked"].map(fresh));
  const theirs = { withdrawer: stranger };
  yield ["a stake for another", [makesGift, opens(gift, theirs)], [...given(gift), staking(stranger), ownership(hot), ownership(stranger)], has(gift, theirs)];
  const shown = [...given(locked), staking(hot), ownership(hot), ownership(hot), ownership(stranger)];
  yield ["a locked stake", [makesLocked, opens(locked, {}, { epoch: 9999n })], shown, has(locked, { epoch: 9999n, custodian: stranger })];
}
