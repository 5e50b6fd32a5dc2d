using System.Security.Cryptography;
using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// An address on an EVM chain. There is no counter that could run ahead: a payment takes the lowest nonce that neither the chain nor a
/// payment under way has.
/// </summary>
internal sealed partial class EvmAccount(EvmChain chain, EvmLink link, AccountState state, ScreeningHolds screened, TimeProvider time)
    : INonceAccount,
        ISearchableAccount
{
    private readonly EthereumAddress _address = EthereumAddress.Parse(state.Account.Address).Value;

    // How many transactions the nodes last counted in blocks, and below which nonce they have refused one as used.
    private ulong _mined;
    private ulong _refusedBelow;

    public bool DraftsInTurn => false;

    public SigningAlgorithm Algorithm => SigningAlgorithm.EthereumTransaction;

    public string SigningHint => "sign every field as it is given (ethers wants 'gas' as 'gasLimit')";

    public ulong NextNonce => _mined;

    /// <summary>True once the nodes have told <see cref="NextNonce"/>.</summary>
    public bool IsCounted { get; private set; }

    /// <summary>The nonces of signed payments that were seen used while no block had those payments.</summary>
    public HashSet<ulong> Displaced { get; } = [];

    private Asset Coin => link.Coin;

    public async Task<Outcome<ImmutableArray<BalanceReport>>> BalancesAsync(
        IReadOnlyList<Asset> assets,
        CancellationToken cancellationToken
    )
    {
        // Without a new count, the last one takes too much off what is available, and never too little.
        _ = await MinedAsync(cancellationToken);
        var mined = _mined;
        var held = await Task.WhenAll(assets.Select(asset => chain.BalanceAsync(_address, asset, cancellationToken: cancellationToken)));
        if (held.All(balance => balance.Refusal is not null))
            return held[0].Refusal!;
        return assets
            .Zip(held, (asset, balance) =>
                balance.Is(out var amount, out var refusal)
                    ? new BalanceReport(
                        asset.Unit(),
                        amount,
                        amount.Minus(Promised(asset, Unmined(mined, null))).Minus(screened.Held.HeldAmountOf(asset.ContractAddress))
                    )
                    : new BalanceReport(asset.Unit(), 0, 0) { Problem = refusal.Detail }
            )
            .ToImmutableArray();
    }

    public async Task<Outcome<Func<Outcome<Draft>>>> DraftAsync(Transfer transfer, CancellationToken cancellationToken)
    {
        var (asset, isToken) = (transfer.Asset, transfer.Asset.Contract is not null);
        if (transfer is { Amount: null } or { Built: not null })
            ForgetFunds();
        if (!(await FundsAsync(asset, cancellationToken)).Is(out var funds, out var refusal))
            return refusal;

        var mined = funds.Mined;
        if (!(await SpendableAsync(Coin, funds.Coins, mined, transfer.Returns, cancellationToken)).Is(out var coins, out refusal))
            return refusal;
        var held = coins;
        if (isToken && !(await SpendableAsync(asset, funds.Held, mined, transfer.Returns, cancellationToken)).Is(out held, out refusal))
            return refusal;
        var part = transfer.Returns?.Amount ?? (transfer.Amount is null && !isToken && coins != funds.Coins ? coins : default(UInt256?));
        if (part is { } sum && !(await AllOfAsync(sum, transfer, cancellationToken)).Is(out transfer!, out refusal))
            return refusal;
        var before = Unmined(mined, transfer.Caller);
        var amount = transfer.Amount ?? (isToken ? held.Minus(Promised(asset, before)) : default(UInt256?));
        if (transfer.Amount is null && amount is { IsZero: true })
            return new Refusal(RefusalCode.ChainFunds, $"no {asset.Symbol} is available to sweep");
        if (Lack(asset, amount ?? 0, held, before) is { } lack)
            return lack;
        if (!(await PrepareAsync(transfer, amount, mined, cancellationToken)).Is(out var prepared, out refusal))
            return refusal;
        return new Func<Outcome<Draft>>(() =>
        {
            var (others, transaction) = (Unmined(mined, transfer.Caller), prepared.Transaction);
            if (amount is null && others.Count > 0)
                return new Refusal(
                    RefusalCode.WalletConflict,
                    $"all {Coin.Symbol} can be swept once the account's other payments are in blocks"
                );
            if (Lack(Coin, transaction.Value.Plus(prepared.MostFee), coins, others) is { } lackOfCoin)
                return lackOfCoin;
            if (isToken && Lack(asset, amount!.Value, held, others) is { } lackOfToken)
                return lackOfToken;

            var wanted = transfer.Built?.Nonce;
            var nonce = FirstFreeNonce(others, Math.Max(mined, wanted ?? 0));
            if (wanted is not null && nonce != wanted)
                return new Refusal(
                    RefusalCode.WalletConflict,
                    $"nonce {wanted} is used, or another payment has it; the first free one is {FirstFreeNonce(others, mined)}"
                );

            // No cancellation can be mined behind a gap, so a mistyped nonce would hold its amount for good.
            if (wanted is not null && nonce - mined >= WalletLimits.Open)
                return new Refusal(
                    RefusalCode.WalletConflict,
                    $"nonce {wanted} is {WalletLimits.Open} or more ahead of the chain, which takes {mined} next"
                );

            var authorised = transaction.AuthorisedNoncesOf(_address);
            if (authorised.Where((one, place) => one != nonce + 1 + (ulong)place || FirstFreeNonce(others, one) != one).Any())
                return new Refusal(
                    RefusalCode.WalletConflict,
                    $"the transaction gets nonce {nonce}, so the account's own authorisations need the nonces right after it, "
                        + $"and those must be free; they have {string.Join(", ", authorised)}"
                );

            // A cancellation needs no more gas than what it replaces.
            return new Draft(prepared.WithNonce(nonce).Transaction.EncodeUnsigned(), prepared.MostFee, amount ?? transaction.Value, nonce)
            {
                CancelFee = GasFees.Of(transaction).MaxFee.Raised().Times(new Gas(transaction.GasLimit)),
                FurtherNonces = authorised.Count,
                Warnings = EvmExternalFinder.WarningsOf(state.Account),
                To = transaction.To is null ? BuiltTransaction.ContractOf(_address, nonce).ToString() : null,
            };
        });
    }

    public async Task<Outcome<Draft>> ReplaceAsync(
        PaymentVersion last,
        bool cancels,
        UInt256 feeCeiling,
        CancellationToken cancellationToken
    )
    {
        var before = EthereumTransaction.DecodeUnsigned(last.Transaction.Span).Value;
        if (!(await chain.DataFeeAsync(before, cancellationToken)).Is(out var dataFee, out var refusal))
            return refusal;
        var raised = await (
            cancels && !last.Cancels
                ? chain.CancelAsync(_address, before, feeCeiling, cancellationToken)
                : chain.SpeedUpAsync(before, feeCeiling.Minus(dataFee), cancellationToken)
        );
        if (!raised.Is(out var next, out refusal) || !(await chain.DataFeeAsync(next, cancellationToken)).Is(out dataFee, out refusal))
            return refusal;
        if (!(await chain.BalanceAsync(_address, cancellationToken: cancellationToken)).Is(out var coins, out refusal))
            return refusal;
        var fee = dataFee.Plus(next.FeeLimit ?? UInt256.MaxValue);
        return coins < next.Value.Plus(fee)
            ? new Refusal(
                RefusalCode.ChainFunds,
                $"with the higher fee it takes {Coin.Words(next.Value.Plus(fee))}, and the account has {Coin.Words(coins)}"
            )
            : new Draft(next.EncodeUnsigned(), fee);
    }

    public async Task<Outcome<Func<Draft>>> PrepareNonceAsync(Payment payment, PaymentVersion version, CancellationToken cancellationToken)
    {
        if (!(await MinedAsync(cancellationToken)).Is(out var mined, out var refusal))
            return refusal;
        var transaction = EthereumTransaction.DecodeUnsigned(version.Transaction.Span).Value;
        return new Func<Draft>(() =>
        {
            var nonce = FirstFreeNonce(Unmined(mined, payment.Caller), mined);
            return new Draft(transaction.WithNonce(nonce).EncodeUnsigned(), version.MaxFee, payment.Amount, nonce);
        });
    }

    public ulong NonceOf(PaymentVersion version) => EthereumTransaction.DecodeUnsigned(version.Transaction.Span).Value.Nonce;

    public ReadOnlyMemory<byte> OutOfReach(PaymentVersion version)
    {
        var nonce = long.MaxValue - RandomNumberGenerator.GetInt32(int.MaxValue);
        return EthereumTransaction.DecodeUnsigned(version.Transaction.Span).Value.WithNonce((ulong)nonce).EncodeUnsigned();
    }

    public async Task<bool> MayBePooledAsync(ulong nonce, CancellationToken cancellationToken) =>
        !(await chain.NonceAsync(_address, BlockTag.Pending, cancellationToken)).Is(out var next, out _) || next > nonce;

    public async Task<bool> IsBelowBaseFeeAsync(PaymentVersion version) =>
        (await link.BaseFeeAsync()).Is(out var baseFee, out _) && FeesOf(version).MaxFee.Wei < baseFee.Wei;

    public async Task<bool> IsUnderpricedAsync(PaymentVersion version, CancellationToken cancellationToken)
    {
        if (!(await chain.FeesAsync(cancellationToken: cancellationToken)).Is(out var asked, out _))
            return false;
        var offered = FeesOf(version);
        if (asked.Tip is not { } tip)
            return offered.MaxFee.Wei < asked.MaxFee.Wei;
        return offered.Tip?.Wei < tip.Wei
            || ((await link.BaseFeeAsync()).Is(out var baseFee, out _) && offered.MaxFee.Wei < baseFee.Wei.Plus(tip.Wei));
    }

    public SigningSubject SubjectOf(ReadOnlyMemory<byte> transaction) => new SigningSubject.EthereumTransaction(transaction);

    // Only a payment of the coin can have call data.
    public bool HasCallData(Payment payment, ReadOnlySpan<byte> data) =>
        payment.Asset.Contract is not null
            ? data.IsEmpty
            : EthereumTransaction.DecodeUnsigned(payment.Versions[0].Transaction.Span).Is(out var first, out _)
                && first.Data.Span.SequenceEqual(data);

    public PaidTerms TermsOf(Transfer transfer) =>
        transfer.Asset.ContractAddress is { } token
            ? new(transfer.To, token, transfer.Amount ?? 0)
            : EvmPayouts.TermsOf(transfer.To, transfer.Amount ?? 0, (transfer.Built?.Data ?? transfer.Data).Span);

    public PaidTerms TermsOf(Payment payment) =>
        payment.Asset.Contract is null && EthereumTransaction.DecodeUnsigned(payment.Versions[0].Transaction.Span).Is(out var first, out _)
            ? EvmPayouts.TermsOf(payment.To, payment.Amount, first.Data.Span)
            : new(payment.To, payment.Asset.Contract, payment.Amount);

    public IExternalTransactionFinder OpenFinder(ExternalTransactions book, AccountHistoryCheck past) =>
        new EvmExternalFinder(chain, this, state, book, past, time);

    public PaymentVersion? Verify(PaymentVersion version, ReadOnlySpan<byte> signed) =>
        EthereumTransaction.DecodeSigned(signed).Is(out var whole, out _)
        && PublicBytes.Equal(whole.Transaction.EncodeUnsigned(), version.Transaction.Span)
        && whole.RecoverSender().Is(out var sender, out _)
        && sender == _address
            ? version with
            {
                Raw = whole.Encoded,
                Hash = whole.Hash.ToString(),
            }
            : null;

    public ulong? FirstUnsignedNonce() => FirstFreeNonce(state.PaymentsFromNonce(_mined).Where(payment => payment.CanBeSent()), _mined);

    public ulong FreeNonce() => FirstFreeNonce(state.PaymentsFromNonce(_mined).Where(payment => !NonceAllocator.MakesWay(payment)), _mined);

    public async Task<SendAnswer> SendAsync(PaymentVersion version, CancellationToken cancellationToken)
    {
        var signed = EthereumTransaction.DecodeSigned(version.Raw.Span).Value;
        var answer = await chain.SendAsync(signed, cancellationToken);
        if (answer.Verdict == SendVerdict.Spent)
            _refusedBelow = Math.Max(_refusedBelow, signed.Transaction.Nonce + 1);
        if (answer.IsAccepted)
            _refusedBelow = Math.Min(_refusedBelow, signed.Transaction.Nonce);
        return answer;
    }

    // A count that the wallet's own transactions don't explain is somebody else's use of the key, or a lie that would leave a gap.
    // Where no other node has confirmed it, a state proof tells which.
    public async Task<Outcome<ulong>> MinedAsync(CancellationToken cancellationToken)
    {
        if (!(await chain.NonceAsync(_address, cancellationToken: cancellationToken)).Is(out var count, out var refusal))
            return refusal;
        var isUnexplained = count > _mined && count > FirstUnsignedNonce();
        if (isUnexplained && !(await chain.VerifyNonceAsync(_address, count, cancellationToken)).Is(out count, out refusal))
            return refusal;
        IsCounted = true;
        return _mined = Math.Max(count, state.Account.FinalNonces);
    }

    private static GasFees FeesOf(PaymentVersion version) => GasFees.Of(EthereumTransaction.DecodeUnsigned(version.Transaction.Span).Value);

    private Task<Outcome<PreparedTransaction>> PrepareAsync(
        Transfer transfer,
        UInt256? amount,
        ulong nonce,
        CancellationToken cancellationToken
    )
    {
        if (transfer.Built is BuiltTransaction built)
            return chain.CheckAsync(built.Transaction, cancellationToken);
        var to = EthereumAddress.Parse(transfer.To).Value;
        if (amount is not { } exact)
            return chain.PrepareSweepAsync(_address, to, Coin, nonce, cancellationToken: cancellationToken);
        var call = transfer.Data.IsEmpty
            ? EvmCall.Transfer(_address, to, transfer.Asset, exact)
            : new EvmCall(to, transfer.Data) { From = _address, Value = exact };
        return SimulateAsync(call, cancellationToken);
    }

    // A payment that is in a block holds none: where it was cancelled, its further nonces are free again.
    private ulong FirstFreeNonce(IEnumerable<Payment> payments, ulong mined)
    {
        var nonce = Math.Max(mined, state.Account.FinalNonces);
        var held = payments
            .Where(payment => payment.Nonce >= _mined || payment.Nonce >= mined)
            .SelectMany(INonceAccount.NoncesOf)
            .ToHashSet();
        while (held.Contains(nonce))
            nonce++;
        return nonce;
    }

    // A payment without a nonce reserves its funds too, so no order can take them between its check of funds and its nonce.
    private List<Payment> Unmined(ulong mined, string? caller) =>
        [.. state.PaymentsFromNonce(mined, caller), .. state.Open.Where(payment => payment.GivesWay)];
}
