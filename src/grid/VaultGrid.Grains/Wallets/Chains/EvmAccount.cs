using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>An address on an EVM chain. There is no counter that could run ahead: a payment takes the lowest nonce that neither the chain nor a payment under way has.</summary>
internal sealed class EvmAccount(EvmChain chain, Asset coin, AccountLedger ledger) : IChainAccount
{
    private readonly EthereumAddress _address = EthereumAddress.Parse(ledger.Account.Address).Value;

    // How many transactions the nodes last counted in blocks, and below which nonce they have refused one as used.
    private ulong _mined;
    private ulong _refusedBelow;

    public bool DraftsInTurn => false;

    public async Task<Outcome<ImmutableArray<BalanceReport>>> BalancesAsync(IReadOnlyList<Asset> assets, CancellationToken cancellationToken)
    {
        if (!(await MinedAsync(cancellationToken)).Is(out var mined, out var refusal)) return refusal;
        var held = await Task.WhenAll(assets.Select(asset => chain.BalanceAsync(_address, asset, cancellationToken: cancellationToken)));
        if (held.Select(balance => balance.Refusal).FirstOrDefault(refused => refused is not null) is { } failed) return failed;
        return assets.Zip(held, (asset, balance) => new BalanceReport(asset.Unit(), balance.Value, balance.Value.Minus(Promised(asset, mined)))).ToImmutableArray();
    }

    public async Task<Outcome<Func<Outcome<Draft>>>> DraftAsync(Transfer transfer, CancellationToken cancellationToken)
    {
        // The count before the balances: a payment that is mined between the two is taken off twice, never forgotten.
        var (asset, isToken) = (transfer.Asset, transfer.Asset.Contract is not null);
        if (!(await MinedAsync(cancellationToken)).Is(out var mined, out var refusal)) return refusal;
        if (!(await chain.BalanceAsync(_address, cancellationToken: cancellationToken)).Is(out var coins, out refusal)) return refusal;
        var held = coins;
        if (isToken && !(await chain.BalanceAsync(_address, asset, cancellationToken: cancellationToken)).Is(out held, out refusal)) return refusal;

        var amount = transfer.Amount ?? (isToken ? held.Minus(Promised(asset, mined)) : default(UInt256?));
        if (transfer.Amount is null && amount is { IsZero: true }) return new Refusal(RefusalCode.ChainFunds, $"no {asset.Symbol} is available to sweep");
        if (Lack(asset, amount ?? 0, held, mined) is { } lack) return lack;
        if (!(await PrepareAsync(transfer, amount, mined, cancellationToken)).Is(out var prepared, out refusal)) return refusal;
        return new Func<Outcome<Draft>>(() =>
        {
            if (amount is null && Unmined(mined).Any()) return new Refusal(RefusalCode.WalletConflict, $"all {coin.Symbol} can be swept once the account's other payments are in blocks");
            if ((Lack(coin, prepared.Transaction.Value.Plus(prepared.MostFee), coins, mined) ?? (isToken ? Lack(asset, amount!.Value, held, mined) : null)) is { } lacking) return lacking;
            var nonce = FirstBeside(ledger.UnderWay, mined);
            return new Draft(prepared.WithNonce(nonce).Transaction.EncodeUnsigned(), prepared.MostFee, amount ?? prepared.Transaction.Value, nonce);
        });
    }

    public async Task<Outcome<Draft>> ReplaceAsync(PaymentVersion last, bool cancels, UInt256 feeCeiling, CancellationToken cancellationToken)
    {
        var before = EthereumTransaction.DecodeUnsigned(last.Transaction.Span).Value;
        var raised = await (cancels ? chain.CancelAsync(_address, before, feeCeiling, cancellationToken) : chain.SpeedUpAsync(before, feeCeiling, cancellationToken));
        if (!raised.Is(out var next, out var refusal) || !(await chain.DataFeeAsync(next, cancellationToken)).Is(out var dataFee, out refusal)) return refusal;
        if (!(await chain.BalanceAsync(_address, cancellationToken: cancellationToken)).Is(out var coins, out refusal)) return refusal;
        var fee = dataFee.Plus(next.FeeLimit ?? UInt256.MaxValue);
        return coins < next.Value.Plus(fee)
            ? new Refusal(RefusalCode.ChainFunds, $"with the higher fee it takes {coin.Words(next.Value.Plus(fee))}, and the account has {coin.Words(coins)}")
            : new Draft(next.EncodeUnsigned(), fee);
    }

    public SigningSubject SubjectOf(ReadOnlyMemory<byte> transaction) => new SigningSubject.EthereumTransaction(transaction);

    public PaymentVersion? Verify(PaymentVersion version, ReadOnlySpan<byte> signed) =>
        EthereumTransaction.DecodeSigned(signed).Is(out var whole, out _) && PublicBytes.Equal(whole.Transaction.EncodeUnsigned(), version.Transaction.Span)
        && whole.RecoverSender().Is(out var sender, out _) && sender == _address
            ? version with { Raw = whole.Encoded, Hash = whole.Hash.ToString() }
            : null;

    public ulong? FirstUnsignedNonce() => FirstBeside(ledger.UnderWay.Where(payment => payment.LastSigned() is not null), _mined);

    public async Task<SendAnswer> SendAsync(PaymentVersion version, CancellationToken cancellationToken)
    {
        var signed = EthereumTransaction.DecodeSigned(version.Raw.Span).Value;
        var answer = await chain.SendAsync(signed, cancellationToken);
        if (answer.Verdict == SendVerdict.Spent) _refusedBelow = Math.Max(_refusedBelow, signed.Transaction.Nonce + 1);
        return answer;
    }

    // Two questions tell which receipts are worth asking for, however many payments are under way.
    public async Task<Outcome<Func<Payment, Task<Sighting?>>>> LookAsync(CancellationToken cancellationToken)
    {
        if (!(await MinedAsync(cancellationToken)).Is(out var mined, out var refusal) || !(await chain.FinalHeightAsync(cancellationToken)).Is(out var final, out refusal)) return refusal;
        return new Func<Payment, Task<Sighting?>>(async payment =>
        {
            if (payment.Receipt is null && payment.Nonce >= Math.Max(mined, _refusedBelow)) return new Sighting.Nowhere();
            if (payment.Receipt?.BlockNumber > final && payment.Nonce < mined) return null;
            foreach (var version in payment.Versions.Where(version => version.Hash is not null).Reverse())
            {
                if (!(await chain.StatusAsync(Hash256.Parse(version.Hash!), cancellationToken)).Is(out var status, out _)) return null;
                if (status is { Stage: TransactionStage.Included or TransactionStage.Final, Receipt: { } receipt }) return Found(payment, version, receipt, status.Stage);
            }

            if (payment.Nonce >= mined) return new Sighting.Nowhere();
            if (payment.AwaitsCaller()) return new Sighting.Spent();
            if (!(await chain.NonceAsync(_address, BlockTag.At(final), cancellationToken)).Is(out var used, out _)) return null;
            return payment.Nonce < used ? new Sighting.Spent() : new Sighting.Nowhere();
        });
    }

    private Sighting.InBlock Found(Payment payment, PaymentVersion version, Receipt receipt, TransactionStage stage) => new(
        version, new PaymentReceipt(version.Hash!, receipt.BlockNumber, receipt.BlockHash.ToString(), receipt.Fee), stage == TransactionStage.Final, version.Cancels ? null : Failure(payment, receipt));

    // Some tokens answer false and don't revert: what counts is their Transfer event.
    private string? Failure(Payment payment, Receipt receipt)
    {
        if (!receipt.Succeeded) return "the transaction reverted";
        if (payment.Asset.Contract is not { } token) return null;
        var paid = Erc20.Paid(receipt, EthereumAddress.Parse(token).Value, _address, EthereumAddress.Parse(payment.To).Value);
        return paid >= payment.Amount ? null : $"the token's events show that {EtherAmount.Scale(paid, payment.Asset.Decimals)} {payment.Asset.Symbol} arrived";
    }

    // A count that the wallet's own transactions don't explain is somebody else's use of the key, or a lie that would leave a gap. Where no other node has confirmed it, a state proof tells which.
    private async Task<Outcome<ulong>> MinedAsync(CancellationToken cancellationToken)
    {
        if (!(await chain.NonceAsync(_address, cancellationToken: cancellationToken)).Is(out var count, out var refusal)) return refusal;
        if ((chain.Settings.Quorum ?? chain.Settings.Nodes.Count) == 1 && count > _mined && count > FirstUnsignedNonce())
        {
            if ((await chain.ProveAsync(_address, [], cancellationToken: cancellationToken)).Is(out var proven, out refusal)) count = proven.Nonce;
            else if (refusal.Code != RefusalCode.ChainRefused) return refusal;
        }

        return _mined = Math.Max(count, ledger.Account.FinalNonces);
    }

    private Task<Outcome<PreparedTransaction>> PrepareAsync(Transfer transfer, UInt256? amount, ulong nonce, CancellationToken cancellationToken)
    {
        var to = EthereumAddress.Parse(transfer.To).Value;
        if (amount is not { } exact) return chain.PrepareSweepAsync(_address, to, coin, nonce, cancellationToken: cancellationToken);
        var call = transfer.Data.IsEmpty ? EvmCall.Transfer(_address, to, transfer.Asset, exact) : new EvmCall(to, transfer.Data) { From = _address, Value = exact };
        return chain.PrepareAsync(call, nonce, cancellationToken: cancellationToken);
    }

    private ulong FirstBeside(IEnumerable<Payment> payments, ulong mined)
    {
        var nonce = Math.Max(mined, ledger.Account.FinalNonces);
        var held = payments.Select(payment => payment.Nonce!.Value).Where(taken => taken >= mined).ToHashSet();
        while (held.Contains(nonce)) nonce++;
        return nonce;
    }

    private IEnumerable<Payment> Unmined(ulong mined) => ledger.UnderWay.Where(payment => payment.Nonce >= mined);

    private UInt256 Promised(Asset asset, ulong mined)
    {
        var contract = asset.Contract?.ToString();
        var amounts = Unmined(mined).Where(payment => payment.Asset.Contract == contract).Select(payment => payment.Amount).Total();
        return contract is null ? amounts.Plus(Unmined(mined).Select(payment => payment.Versions.Max(version => version.MaxFee)).Total()) : amounts;
    }

    private Refusal? Lack(Asset asset, UInt256 needed, UInt256 held, ulong mined) => Promised(asset, mined) is var promised && held.Minus(promised) < needed
        ? new Refusal(RefusalCode.ChainFunds, $"the payment takes {asset.Words(needed)}; the account has {asset.Words(held)}" + (promised.IsZero ? "" : $", of which payments under way take {asset.Words(promised)}"))
        : null;
}
