using VaultGrid.Chain;
using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>An account of Bitcoin. A payment has its coins to itself until it ends, and every replacement spends them all.</summary>
internal sealed class UtxoAccount(BitcoinChain chain, BitcoinAccount account, AccountLedger ledger) : IChainAccount
{
    public bool DraftsInTurn => true;

    public async Task<Outcome<ImmutableArray<BalanceReport>>> BalancesAsync(IReadOnlyList<Asset> assets, CancellationToken cancellationToken)
    {
        if (!(await chain.UnspentAsync(account, cancellationToken)).Is(out var coins, out var refusal)) return refusal;
        var reserved = Reserved();
        var free = coins.Where(coin => coin.Confirmations > 0 && !reserved.Contains(coin.Outpoint));
        return ImmutableArray.Create(new BalanceReport(assets[0].Unit(), coins.Select(coin => (UInt256)coin.Amount).Total(), free.Select(coin => (UInt256)coin.Amount).Total()));
    }

    public async Task<Outcome<Func<Outcome<Draft>>>> DraftAsync(Transfer transfer, CancellationToken cancellationToken)
    {
        if (!transfer.Data.IsEmpty) return new Refusal(RefusalCode.InputMalformed, "call data is for contracts on EVM chains");
        if (transfer.Amount > TransactionOutput.MostAmount) return new Refusal(RefusalCode.InputMalformed, "the amount is more than all bitcoin there are; amounts are in BTC, not in satoshi");
        if (!(await chain.FeeRateAsync(cancellationToken: cancellationToken)).Is(out var rate, out var refusal)) return refusal;
        var to = BitcoinAddress.Parse(transfer.To).Value.Script;
        var built = await (transfer.Amount is { } amount
            ? chain.PrepareAsync(account, [new Payee(to, Satoshi(amount))], rate, Reserved(), cancellationToken)
            : chain.PrepareSweepAsync(account, to, rate, Reserved(), cancellationToken));
        if (!built.Is(out var prepared, out refusal)) return refusal;

        var (transaction, bytes) = (prepared.Psbt.Transaction, prepared.Psbt.ToBytes());
        if (bytes.Length > ReplacementDocument.ApprovedLimit)
            return new Refusal(RefusalCode.InputTooLarge, $"the payment takes {transaction.Inputs.Length} coins, and its PSBT more than {ReplacementDocument.ApprovedLimit / 1024} KiB; pay it in parts");
        return new Func<Outcome<Draft>>(() => Reserved().Overlaps(transaction.Inputs.Select(input => input.Spends))
            ? new Refusal(RefusalCode.GridUnavailable, "another payment has just taken the same coins; the order may be repeated")
            : new Draft(bytes, prepared.Fee, transfer.Amount ?? transaction.Outputs[0].Amount));
    }

    public async Task<Outcome<Draft>> ReplaceAsync(PaymentVersion last, bool cancels, UInt256 feeCeiling, CancellationToken cancellationToken) =>
        (await chain.FeeRateAsync(Urgency.Fast, cancellationToken))
            .Then(rate => cancels ? FeeBump.Cancel(account, PsbtOf(last), rate, Satoshi(feeCeiling)) : FeeBump.SpeedUp(account, PsbtOf(last), rate, Satoshi(feeCeiling)))
            .Then<Draft>(next => new Draft(next.Psbt.ToBytes(), next.Fee));

    public SigningSubject SubjectOf(ReadOnlyMemory<byte> transaction) => new SigningSubject.Document(SigningAlgorithm.BitcoinTransaction, Hash256.Sha256(transaction.Span), account.Key);

    // Only the signatures are taken from what came: they are verified, and put into the PSBT that was built here.
    public PaymentVersion? Verify(PaymentVersion version, ReadOnlySpan<byte> signed)
    {
        var built = PsbtOf(version);
        var read = Psbt.Parse(signed).Is(out var psbt, out _) ? psbt.ToTransaction() : BitcoinTransaction.Parse(signed);
        if (!read.Is(out var given, out _)) return null;
        var signatures = built.Inputs.Zip(given.Inputs, SignatureOf).OfType<KeySignature>();
        return built.WithSignatures(signatures).Then(complete => complete.ToTransaction()).Is(out var whole, out _) && whole.Id == given.Id
            ? version with { Raw = whole.ToBytes(), Hash = whole.Id.ToString() }
            : null;
    }

    public ulong? FirstUnsignedNonce() => null;

    public Task<SendAnswer> SendAsync(PaymentVersion version, CancellationToken cancellationToken) => chain.SendAsync(SignedOf(version), cancellationToken);

    public async Task<Outcome<Func<Payment, Task<Sighting?>>>> LookAsync(CancellationToken cancellationToken) =>
        (await chain.HeightAsync(cancellationToken)).Then<Func<Payment, Task<Sighting?>>>(_ => new Func<Payment, Task<Sighting?>>(payment => FindAsync(payment, cancellationToken)));

    private async Task<Sighting?> FindAsync(Payment payment, CancellationToken cancellationToken)
    {
        if (payment.LastSigned() is null && !payment.AwaitsCaller()) return new Sighting.Nowhere();
        var sighting = await AskAsync(payment, cancellationToken);

        // Its own transaction may have spent them, between two of the questions.
        return sighting is Sighting.Spent && payment.State != PaymentState.Unknown ? await AskAsync(payment, cancellationToken) : sighting;
    }

    private async Task<Sighting?> AskAsync(Payment payment, CancellationToken cancellationToken)
    {
        var stages = new List<TransactionStage>();
        foreach (var version in payment.Versions.Where(version => version.Hash is not null).Reverse())
        {
            if (!(await chain.StatusAsync(account, SignedOf(version).Id, cancellationToken)).Is(out var status, out _)) return null;
            if (status is { Stage: TransactionStage.Included or TransactionStage.Final, BlockNumber: { } number, BlockHash: { } block })
                return new Sighting.InBlock(version, new PaymentReceipt(version.Hash!, number, block, version.MaxFee), status.Stage == TransactionStage.Final);
            stages.Add(status.Stage);
        }

        if (stages.Contains(TransactionStage.Pending)) return new Sighting.Nowhere();
        if (stages.Contains(TransactionStage.Conflicted)) return new Sighting.Spent();

        // No node has it: it is not sent yet, the pools have dropped it, or its coins are gone.
        if (payment.State == PaymentState.AwaitsNode) return null;

        // Whether a caller has sent it, one coin tells as well as all.
        foreach (var coin in payment.AwaitsCaller() ? InputsOf(payment).Take(1) : InputsOf(payment))
        {
            if (!(await chain.IsUnspentAsync(coin, withPool: true, cancellationToken)).Is(out var isUnspent, out _)) return null;

            // Only a block ends a signed payment's chances; what the pools have may be its own versions, another on each node.
            if (!isUnspent && payment.LastSigned() is not null && !(await chain.IsUnspentAsync(coin, withPool: false, cancellationToken)).Is(out isUnspent, out _)) return null;
            if (!isUnspent) return new Sighting.Spent();
        }

        return new Sighting.Nowhere();
    }

    private HashSet<Outpoint> Reserved() => [.. ledger.UnderWay.SelectMany(InputsOf)];

    private static KeySignature? SignatureOf(PsbtInput built, TransactionInput given) => given.Witness switch
    {
        [var schnorr] => new KeySignature(built.Spent.Value.Output.Script[2..], schnorr),
        [{ IsEmpty: false } der, var key] when EcdsaSignature.FromDer(der.Span[..^1]).Is(out var ecdsa, out _) => new KeySignature(key, ecdsa.Compact.ToArray()),
        _ => null,
    };

    private static IEnumerable<Outpoint> InputsOf(Payment payment) => PsbtOf(payment.Versions[0]).Transaction.Inputs.Select(input => input.Spends);

    private static Psbt PsbtOf(PaymentVersion version) => Psbt.Parse(version.Transaction.Span).Value;

    private static BitcoinTransaction SignedOf(PaymentVersion version) => BitcoinTransaction.Parse(version.Raw.Span).Value;

    private static ulong Satoshi(UInt256 amount) => amount.TryToUInt64(out var satoshi) ? satoshi : ulong.MaxValue;
}
