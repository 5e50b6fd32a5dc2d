using System.Runtime.CompilerServices;
using VaultGrid.Chain;
using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>An account of Bitcoin. A payment has its coins to itself until it ends, and every replacement spends them all.</summary>
internal sealed partial class UtxoAccount(
    BitcoinChain chain,
    BitcoinAccount account,
    AccountState state,
    ScreeningHolds screened,
    RecentSpends recent,
    TimeProvider time
) : ISearchableAccount
{
    // Each order needs the transactions of all payments under way.
    private static readonly ConditionalWeakTable<PaymentVersion, BitcoinTransaction> Signed = [];

    private BitcoinAccount _account = account;

    public bool DraftsInTurn => true;

    public CoinChanges Changes { get; } = new();

    // An account may be given its fingerprint while it is in use.
    public BitcoinAccount Account =>
        _account.MasterFingerprint == state.Account.MasterFingerprint
            ? _account
            : _account = _account.WithMasterFingerprint(state.Account.MasterFingerprint);

    public async Task<Outcome<ImmutableArray<BalanceReport>>> BalancesAsync(
        IReadOnlyList<Asset> assets,
        CancellationToken cancellationToken
    )
    {
        if (!(await chain.CoinsAsync(Account, OwnSpends(), cancellationToken)).Is(out var found, out var refusal))
            return refusal;
        var coins = found.Coins;
        if (!(await HeldAsync(coins, returned: null, cancellationToken)).Is(out var reserved, out refusal))
            return refusal;
        reserved.UnionWith(Reserved(caller: null).Concat(found.Contested));
        var unreserved = coins.Where(coin => !reserved.Contains(coin.Outpoint)).ToList();
        var change = WaitingParent.SpendableChange(Chains.Parents(rate: default), unreserved).Select(one => one.Coin);
        var free = unreserved.Where(coin => coin.Confirmations > 0).Concat(change);
        return ImmutableArray.Create(
            new BalanceReport(
                assets[0].Unit(),
                coins.Select(coin => (UInt256)coin.Amount).Total(),
                free.Select(coin => (UInt256)coin.Amount).Total().Minus(screened.Held.Mingled)
            )
        );
    }

    public async Task<Outcome<Func<Outcome<Draft>>>> DraftAsync(Transfer transfer, CancellationToken cancellationToken)
    {
        var drafted = await DraftNowAsync(transfer, cancellationToken);
        return drafted.Refusal?.Code == RefusalCode.ChainFunds && transfer.Coins.IsEmpty && await AwaitChangeAsync(cancellationToken)
            ? await DraftNowAsync(transfer, cancellationToken)
            : drafted;
    }

    private async Task<Outcome<Func<Outcome<Draft>>>> DraftNowAsync(Transfer transfer, CancellationToken cancellationToken)
    {
        if (!transfer.Data.IsEmpty)
            return new Refusal(RefusalCode.InputMalformed, "call data is for contracts on EVM chains");
        if (transfer.Others.Append(transfer).Any(one => one.Amount > TransactionOutput.MostAmount))
            return new Refusal(
                RefusalCode.InputMalformed,
                "the amount is more than all bitcoin there are; amounts are in BTC, not in satoshi"
            );
        if (!(await chain.QuoteAsync(cancellationToken: cancellationToken)).Is(out var fees, out var refusal))
            return refusal;

        if (!(await OfferedAsync(transfer, fees.Minimum, cancellationToken)).Is(out var offered, out refusal))
            return refusal;

        // A replacement's request carries the approved PSBT, which bounds its size.
        var to = BitcoinAddress.Parse(transfer.To).Value.Script;
        var terms = new SpendingTerms(fees.Rate)
        {
            Unspent = offered.Coins,
            Reserved = Reserved(transfer.Caller).Union(offered.Barred).ToHashSet(),
            Parents = Chains.Parents(fees.Rate),
            Increment = fees.Increment,
            MaxPsbtLength = ReplacementDocument.ApprovedLimit,
        };
        var built = await (
            transfer is { Returns: not null, Coins: [var coin] }
                ? chain.PreparePayingOnAsync(Account, OutputOf(coin), to, terms, cancellationToken)
            : transfer.Coins.Length > 0
                ? chain.PrepareGatheringAsync(Account, [.. transfer.Coins.Select(OutputOf)], terms, cancellationToken)
            : transfer.Amount is { } amount
                ? chain.PrepareAsync(
                    Account,
                    [new Payee(to, Satoshi(amount)), .. transfer.Others.Select(PayeeOf)],
                    terms,
                    cancellationToken
                )
            : chain.PrepareSweepAsync(Account, to, terms, cancellationToken)
        );
        if (!built.Is(out var prepared, out refusal))
            return refusal;
        if (LackBesideFrozen(transfer, terms, offered.Coins, prepared.Fee) is { } lack)
            return lack;
        if (!FeeBump.LeastCancellationFee(Account, prepared.Psbt, fees).Is(out var cancelFee, out refusal))
            return refusal;

        var transaction = prepared.Psbt.Transaction;
        var draft = new Draft(prepared.Psbt.ToBytes(), prepared.Fee, transfer.Amount ?? transaction.Outputs[0].Amount)
        {
            CancelFee = cancelFee,
            RoomyCeiling = FeeBump.CeilingWithRoom(Account, prepared.Psbt, FeeRate.PerVByte(chain.Settings.FeeRoom), fees).Value,
            To =
                transfer.Coins.IsEmpty || transfer.Returns is not null
                    ? null
                    : BitcoinAddress.Of(LockingScript.Of(transaction.Outputs[0].Script), Account.Network)!.ToString(),
            Warnings = prepared.Left.Count > 0 ? [LeftBehind(prepared.Left)] : [],
        };
        var inputs = transaction.Inputs.Select(input => input.Spends).ToList();
        return new Func<Outcome<Draft>>(() =>
            Reserved(transfer.Caller).Overlaps(inputs) || HasLostParent(inputs, terms.Parents)
                ? new Refusal(RefusalCode.GridUnavailable, "another payment has just taken the same coins; the order may be repeated")
                {
                    Reason = ReasonKind.Contention,
                }
                : draft
        );
    }

    public async Task<Outcome<Draft>> ReplaceAsync(
        PaymentVersion last,
        bool cancels,
        UInt256 feeCeiling,
        CancellationToken cancellationToken
    )
    {
        if (cancels && await IsOfReturnAsync(last, cancellationToken))
            return new Refusal(
                RefusalCode.WalletConflict,
                "a signed return can't be cancelled: that would move a refused coin to the account"
            );
        if (!(await chain.QuoteReplacementAsync(IdOf(last), cancellationToken)).Is(out var fees, out var refusal))
            return refusal;
        fees = fees with { Rate = RateFor(last, fees.Rate) };
        var (psbt, ceiling) = (PsbtOf(last), Satoshi(feeCeiling));
        var replacement = cancels ? FeeBump.Cancel(Account, psbt, fees, ceiling) : FeeBump.SpeedUp(Account, psbt, fees, ceiling);
        return replacement.Then<Draft>(next => new Draft(next.Psbt.ToBytes(), next.Fee));
    }

    public async Task<bool> IsUnderpricedAsync(PaymentVersion version, CancellationToken cancellationToken) =>
        (await chain.FeeRateAsync(cancellationToken: cancellationToken)).Is(out var rate, out _) && PaysLess(version, rate);

    public SigningSubject SubjectOf(ReadOnlyMemory<byte> transaction) =>
        new SigningSubject.Document(SigningAlgorithm.BitcoinTransaction, Hash256.Sha256(transaction.Span), Account.Key);

    public bool HasCallData(Payment payment, ReadOnlySpan<byte> data) => data.IsEmpty;

    public PaidTerms TermsOf(Transfer transfer) => new(transfer.To, Contract: null, transfer.Amount ?? 0);

    public PaidTerms TermsOf(Payment payment) => new(payment.To, Contract: null, payment.Amount);

    public IExternalTransactionFinder OpenFinder(ExternalTransactions book, AccountHistoryCheck past) =>
        new UtxoExternalFinder(chain, this, state, book, past, time);

    public async Task<Outcome<AccountCoins>> UnspentAsync(CancellationToken cancellationToken)
    {
        var unspent = await chain.CoinsAsync(Account, OwnSpends(), cancellationToken);
        if (unspent.Is(out var coins, out _))
            Changes.See(coins.Listed, Reserved(caller: null));
        return unspent;
    }

    // Only the signatures are taken from what came: they are verified, and put into the PSBT that was built here.
    public PaymentVersion? Verify(PaymentVersion version, ReadOnlySpan<byte> signed)
    {
        var built = PsbtOf(version);
        var read = Psbt.Parse(signed).Is(out var psbt, out _) ? psbt.ToTransaction() : BitcoinTransaction.Parse(signed);
        if (!read.Is(out var given, out _))
            return null;
        var signatures = built.Inputs.Zip(given.Inputs, SignatureOf).OfType<KeySignature>();
        return built.WithSignatures(signatures).Then(complete => complete.ToTransaction()).Is(out var whole, out _) && whole.Id == given.Id
            ? version with
            {
                Raw = whole.ToBytes(),
                Hash = whole.Id.ToString(),
            }
            : null;
    }

    public ulong? FirstUnsignedNonce() => null;

    public bool ExcludeEachOther(Payment one, Payment other) => ChangeChains.InputsOf(one).Intersect(ChangeChains.InputsOf(other)).Any();

    public Task<Outcome<Func<Payment, Task<Sighting?>>>> LookAsync(CancellationToken cancellationToken)
    {
        var look = new UtxoLook(chain, Account, Chains, recent, Hindrance, cancellationToken);
        Func<Payment, Task<Sighting?>> find = payment => FindAsync(payment, look, cancellationToken);
        return Task.FromResult<Outcome<Func<Payment, Task<Sighting?>>>>(find);
    }

    private async Task<Sighting?> FindAsync(Payment payment, UtxoLook look, CancellationToken cancellationToken)
    {
        if (payment.LastSigned() is null && !payment.NeedsCaller())
            return new Sighting.Nowhere();
        return await FindReturnAsync(payment, look, cancellationToken) ?? await look.FindAsync(payment);
    }

    // Of a payment's versions, the one in a block counts, or else the newest.
    private List<OwnSpend> OwnSpends() =>
        [
            .. from payment in state.PaymentsReservingFunds()
            from version in Enumerable.Reverse(payment.Versions)
            where version.Hash is not null
            orderby payment.Number, version.Hash == payment.Receipt?.Hash descending
            select new OwnSpend(IdOf(version), version.Raw.IsEmpty ? null : SignedOf(version), IsMined: payment.Receipt is not null),
        ];

    private HashSet<Outpoint> Reserved(string? caller) => [.. state.PaymentsReservingFunds(caller).SelectMany(ChangeChains.InputsOf)];

    // Without the current rate, which would change the stored payment with every block.
    private string? Hindrance(Payment payment, PaymentVersion waiting, Outcome<FeeRate> needed)
    {
        if (waiting.Raw.IsEmpty)
            return null;
        if (!needed.Is(out var rate, out var refusal))
            return refusal.Code == RefusalCode.ChainFee ? "fees are above MaxFeeRate, or the nodes have no estimate" : null;

        var (signed, fee) = (SignedOf(waiting), Satoshi(waiting.MaxFee));
        if (!PaysLess(waiting, rate))
            return null;

        // The last of a chain pays for all of it.
        if (Chains.LastAfter(payment) is { } last)
        {
            return last.LastSigned() is { Raw.IsEmpty: false } paying && !PaysLess(paying, rate)
                ? null
                : $"it pays less than the nodes estimate for the next blocks; wait, or speed up payment {last.Id}, which depends on it";
        }

        var wayOut = waiting.Cancels || signed.Outputs.Length > 1 ? "wait, or speed it up" : "wait, or cancel it and pay again";
        if (fee >= rate.For(signed.VirtualSize))
            return $"with the payments whose change it spends, it pays less than the nodes estimate for the next blocks; {wayOut}";
        return $"it pays {new FeeRate(fee * 1000 / (ulong)signed.VirtualSize)}, less than the nodes estimate for the next blocks; {wayOut}";
    }

    private static Payee PayeeOf(Transfer transfer) => new(BitcoinAddress.Parse(transfer.To).Value.Script, Satoshi(transfer.Amount!.Value));

    private static string LeftBehind(IReadOnlyList<Coin> coins)
    {
        var amount = BitcoinAmount.ToBitcoin(coins.Aggregate(0UL, (sum, coin) => sum + coin.Amount));
        return $"the sweep leaves {amount} BTC in {coins.Count} of the coins, which don't fit into one PSBT: sweep again under another id";
    }

    private static KeySignature? SignatureOf(PsbtInput built, TransactionInput given) =>
        given.Witness switch
        {
            [var schnorr] => new KeySignature(built.Spent.Value.Output.Script[2..], schnorr),
            [{ IsEmpty: false } der, var key] when EcdsaSignature.FromDer(der.Span[..^1]).Is(out var ecdsa, out _) => new KeySignature(
                key,
                ecdsa.Compact.ToArray()
            ),
            _ => null,
        };

    // An id is written backwards.
    public static TransactionId IdOf(PaymentVersion version) => IdOf(version.Hash!);

    public static TransactionId IdOf(string hash) => new(new Hash256([.. Enumerable.Reverse(Convert.FromHexString(hash))]));

    private static ReceivedOutput OutputOf(DepositCoin coin) => new(coin.Transaction, coin.Output, coin.Index);

    internal static Psbt PsbtOf(PaymentVersion version) => Psbt.Parse(version.Transaction.Span).Value;

    private static BitcoinTransaction SignedOf(PaymentVersion version) =>
        Signed.GetValue(version, static version => BitcoinTransaction.Parse(version.Raw.Span).Value);

    private static ulong Satoshi(UInt256 amount) => amount.TryToUInt64(out var satoshi) ? satoshi : ulong.MaxValue;
}
