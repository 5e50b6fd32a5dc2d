using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <content>What the chain shows of the account's payments.</content>
internal sealed partial class EvmAccount
{
    // For nonces that a foreign transaction has used: a height at or above that transaction's block.
    private readonly Dictionary<ulong, ulong> _spentAt = [];

    // One question tells which receipts are worth asking for, however many payments are under way.
    public async Task<Outcome<Func<Payment, Task<Sighting?>>>> LookAsync(CancellationToken cancellationToken)
    {
        if (!(await MinedAsync(cancellationToken)).Is(out var mined, out var refusal))
            return refusal;
        var outdated = _spentAt.Keys.Where(nonce => nonce >= mined || state.Open.All(payment => payment.Nonce != nonce));
        foreach (var nonce in outdated.ToList())
            _spentAt.Remove(nonce);

        // Where none of its own payments comes next, another account of the address may have that nonce.
        var signed = state.Open.Where(payment => payment.Nonce >= mined && payment.CanBeSent());
        if (signed.Min(payment => payment.Nonce) > mined && state.Siblings.Exist)
            await state.Siblings.RefreshAsync();
        var next = state.PaymentsFromNonce(mined).FirstOrDefault(payment => payment.Nonce == mined && payment.CanBeSent());
        var look = new Look(mined, next, new(link.Watch.FinalHeightAsync), chain.ReadReceipts(cancellationToken));
        return new Func<Payment, Task<Sighting?>>(async payment => await FindAsync(payment, look, cancellationToken));
    }

    private async Task<Sighting> FindAsync(Payment payment, Look look, CancellationToken cancellationToken)
    {
        var mined = look.Mined;
        if (payment.Receipt is null && payment.Nonce >= Math.Max(mined, _refusedBelow))
            return await WaitingAsync(payment, look.Next);
        if (payment.LastSigned() is null)
            return payment.Nonce < mined ? new Sighting.Spent() : new Sighting.Nowhere();

        // Before the receipts: a block that is on the chain after its height became final stays there.
        var final = await look.Final.Value;
        foreach (var version in payment.Versions.Where(version => version.Hash is not null).Reverse())
        {
            if (!(await look.ReceiptAsync(Hash256.Parse(version.Hash!))).Is(out var status, out var refusal))
                return new Sighting.Unanswered(refusal);
            if (status.Receipt is { } receipt)
            {
                var isFinal = final.Is(out var height, out _) && receipt.BlockNumber <= height;
                return await FoundAsync(payment, version, receipt, isFinal, cancellationToken);
            }
        }

        if (payment.Nonce >= mined)
            return payment.State == PaymentState.Sent
                ? new Sighting.Nowhere("a node calls its nonce used, and no block shows that yet", ReasonKind.ChainUnavailable)
                : new Sighting.Nowhere();
        Displaced.Add(payment.Nonce!.Value);
        if (payment.State == PaymentState.Unknown)
            return new Sighting.Spent();
        return final.Is(out var finalHeight, out var unfinal)
            ? await DisplacedAsync(payment.Nonce.Value, finalHeight, cancellationToken)
            : new Sighting.Nowhere(
                $"its nonce is used, and the blockchain nodes don't say whether that is final ({unfinal.Detail})",
                ReasonKind.ChainUnavailable
            );
    }

    // A transaction that lost its nonce can come back until the winner is final.
    private async Task<Sighting> DisplacedAsync(ulong nonce, ulong final, CancellationToken cancellationToken)
    {
        var undecided = new Sighting.Nowhere(
            "its nonce is used, and the blockchain nodes show none of its transactions; waits until that block is final",
            ReasonKind.Displaced
        );
        if ((await chain.NonceAsync(_address, BlockTag.At(final), cancellationToken)).Is(out var used, out _))
            return nonce < used ? new Sighting.Spent() : undecided;

        // A full node keeps 128 states, and a rollup's final block is older. The winner is no newer than the head at which it was seen.
        if (!_spentAt.TryGetValue(nonce, out var height))
        {
            if (!(await chain.HeightAsync(cancellationToken)).Is(out height, out var refusal))
                return new Sighting.Unanswered(refusal);
            _spentAt[nonce] = height;
        }

        return height <= final ? new Sighting.Spent() : undecided;
    }

    // The next payment is the one that the chain must take first.
    private async Task<Sighting> WaitingAsync(Payment payment, Payment? next)
    {
        if (next is null || !payment.CanBeSent())
            return new Sighting.Nowhere();
        var offer = FeesOf(next.LastSigned()!).MaxFee;
        var isUnderpriced = await IsBelowBaseFeeAsync(next.LastSigned()!);
        if (next.Nonce == payment.Nonce)
        {
            var tooLow = $"it offers {offer} for gas, less than the base fee: wait for that to fall, or speed it up";
            return isUnderpriced ? new Sighting.Nowhere(tooLow, ReasonKind.Underpriced) : new Sighting.Nowhere();
        }

        var isHeldUp = isUnderpriced || (next.State == PaymentState.AwaitsNode && next.Detail is not null);
        if (!isHeldUp)
            return new Sighting.Nowhere();

        // The caller may lack the right to see another account's payments.
        var id = next.Account == payment.Account ? next.Id : null;
        var which = id is null ? "a payment of another account of this address" : $"payment {id}";
        var reason = new RefusalReason(ReasonKind.EarlierPayment) { Payment = id, Nonce = (long?)next.Nonce };
        return new Sighting.Nowhere($"waits for {which}, which has nonce {next.Nonce} and is held up", reason);
    }

    private async Task<Sighting> FoundAsync(
        Payment payment,
        PaymentVersion version,
        Receipt receipt,
        bool isFinal,
        CancellationToken cancellationToken
    )
    {
        var failure = version.Cancels ? null : Failure(payment, receipt);
        var recorded = new PaymentReceipt(version.Hash!, receipt.BlockNumber, receipt.BlockHash.ToString(), receipt.Fee);
        var moves = version.Cancels ? [] : ReceiptMoves.Of(receipt, _address, payment, isPaid: failure is null);

        // Adopted payouts may share a transaction. Each shows only its own tokens, and the one that was adopted first has the fee.
        if (version.Transaction.IsEmpty && version.MaxFee.IsZero)
            recorded = recorded with { Fee = 0 };
        if (version.Transaction.IsEmpty && payment.Asset.Contract is not null && failure is null)
            moves = [];

        // Wallets of several owners and other contracts that take ether have the events of wrapped ether too. Only a token has balances.
        if (moves.Any(IsOfPayee) && ReceiptMoves.MayWrap(receipt, payment))
        {
            var payee = new Asset("the payee", 0, EthereumAddress.Parse(payment.To).Value);
            var refusal = (await chain.BalanceAsync(_address, payee, cancellationToken: cancellationToken)).Refusal;
            if (refusal?.Code.IsRetriable() is true)
                return new Sighting.Unanswered(refusal);
            if (refusal?.Code is RefusalCode.ChainReverted or RefusalCode.ChainUnknown)
                moves = moves.RemoveAll(IsOfPayee);
        }

        return new Sighting.InBlock(version, recorded, isFinal, failure) { Moves = moves };

        bool IsOfPayee(AssetMove move) => move.Asset.Contract == payment.To;
    }

    // Some tokens answer false and don't revert: what counts is their Transfer event.
    private string? Failure(Payment payment, Receipt receipt)
    {
        if (!receipt.Succeeded)
            return "the transaction reverted";
        if (payment.Asset.Contract is not { } token)
            return null;
        var paid = Erc20.Paid(receipt, EthereumAddress.Parse(token).Value, _address, EthereumAddress.Parse(payment.To).Value);
        return paid >= payment.Amount
            ? null
            : $"the token's events show that {EtherAmount.Scale(paid, payment.Asset.Decimals)} {payment.Asset.Symbol} arrived";
    }

    // What all payments of one look share. Next is the one that the chain must take first.
    private sealed record Look(
        ulong Mined,
        Payment? Next,
        Lazy<Task<Outcome<ulong>>> Final,
        Func<Hash256, Task<Outcome<EvmStatus>>> ReceiptAsync
    );
}
