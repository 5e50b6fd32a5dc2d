// The same payments as three makers' libraries write them: Anza's kit, Paul Miller's micro-sol-signer, and Trust Wallet's core.
import * as system from "@solana-program/system";
import * as token from "@solana-program/token";
import * as kit from "@solana/kit";
import walletCore from "@trustwallet/wallet-core";
import * as micro from "micro-sol-signer";
import { accountOf, mint } from "../solana-ledger.mjs";
import { SOL, client, lamportsAt, newStake, staking, tokensAt, validator } from "./solana-forms.mjs";
import { person } from "./solana-world.mjs";

const { TransactionCompiler, CoinType } = await walletCore.initWasm();
const { SigningInput, PreSigningOutput } = walletCore.TW.Solana.Proto;

export const byKit = (payer, blockhash, instructions) => kit.pipe(
  kit.createTransactionMessage({ version: 0 }),
  (m) => kit.setTransactionMessageFeePayer(payer, m),
  (m) => kit.setTransactionMessageLifetimeUsingBlockhash({ blockhash, lastValidBlockHeight: 0n }, m),
  (m) => kit.appendTransactionMessageInstructions(instructions, m),
  kit.compileTransaction,
).messageBytes;

// Forms like those of solana-forms.mjs, with bytes in the place of instructions.
export async function* ofEachMaker(svm, hot) {
  const [payer, source, amount] = [kit.createNoopSigner(hot), await accountOf(hot), 250_000_000n];
  const byMicro = (...instructions) => Buffer.from(micro.createTxComplex(hot, instructions, svm.latestBlockhash()), "base64");
  const byTrust = (order) => {
    const input = SigningInput.fromObject({ sender: hot, recentBlockhash: svm.latestBlockhash(), priorityFeePrice: { price: 1000 }, ...order });
    return PreSigningOutput.decode(TransactionCompiler.preImageHashes(CoinType.solana, SigningInput.encode(input).finish())).data;
  };
  const makers = {
    kit: {
      sol: () => [system.getTransferSolInstruction({ source: payer, destination: client, amount })],
      usdc: (owner, destination) => [
        token.getCreateAssociatedTokenInstruction({ payer, owner, ata: destination, mint }),
        token.getTransferCheckedInstruction({ source, mint, destination, authority: payer, amount, decimals: 6 }),
      ],
    },
    micro: {
      sol: () => byMicro(micro.sys.transfer({ source: hot, destination: client, lamports: amount })),
      usdc: (wallet, destination) =>
        byMicro(micro.associatedToken.create({ source: hot, account: destination, wallet, mint }), micro.token.transfer({ source, destination, owner: hot, amount })),
    },
    trust: {
      sol: () => byTrust({ transferTransaction: { recipient: client, value: String(amount), memo: "order 17", references: [validator] } }),
      usdc: (recipientMainAddress, recipientTokenAddress) => byTrust({
        createAndTransferTokenTransaction: { recipientMainAddress, recipientTokenAddress, tokenMintAddress: mint, senderTokenAddress: source, amount: String(amount), decimals: 6 },
      }),
    },
  };
  for (const [name, { sol, usdc }] of Object.entries(makers)) {
    const [wallet, account] = [person(name), await accountOf(person(name))];
    yield [`SOL by ${name}`, sol(), [["transfer", "coin", amount, client]], { gain: [lamportsAt(svm, client), amount] }];
    yield [`USDC by ${name}`, usdc(wallet, account), [["transfer", mint, amount, wallet]], { gain: [tokensAt(svm, account), amount] }];
  }

  const stakeAccount = await kit.createAddressWithSeed({ baseAddress: hot, programAddress: "Stake".padEnd(43, "1"), seed: svm.latestBlockhash().slice(0, 32) });
  const [staked, value] = [lamportsAt(svm, stakeAccount), 5n * SOL];
  yield ["a stake by trust", byTrust({ delegateStakeTransaction: { validatorPubkey: validator, value: String(value) } }), newStake(validator, value), { gain: [staked, value] }];
  yield ["unstaking by trust", byTrust({ deactivateStakeTransaction: { stakeAccount } }), [staking(hot)], { gain: [staked, 0n] }];
  yield ["a withdrawal by trust", byTrust({ withdrawTransaction: { stakeAccount, value: String(value) } }), [staking(hot)], { gain: [staked, -value] }];
}
