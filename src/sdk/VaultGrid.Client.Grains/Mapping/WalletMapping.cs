using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Client.Grains;

/// <summary>Between the wallet's documents and its grains' messages.</summary>
internal static class WalletMapping
{
    public static OpenAccount Command(AccountOpening opening) =>
        new(opening.Name, opening.Chain, opening.Cluster, opening.KeyId, opening.Path, opening.OwnKey);

    public static OrderPayment Command(PaymentOrder order, string caller) =>
        new(
            order.Id,
            order.To,
            PastedText.Trim(order.Amount) == PaymentOrder.All ? null : order.Amount ?? "",
            caller,
            order.Asset,
            order.Data ?? default,
            order.Purpose,
            order.FeeCeiling,
            order.Expires,
            order.CallerSigns is true,
            order.Unlisted is true
        );

    public static ReplacePayment Command(string payment, bool cancels, ReplacementOrder order, string caller) =>
        new(payment, cancels, caller, order.FeeCeiling, order.Replaces, cancels && order.GiveUp is true, cancels && order.FreeId is true);

    public static Outcome<Page<T>> Page<TReport, T>(WalletPage<TReport> page, Func<TReport, Outcome<T>> map)
        where T : notnull => new Page<T>([.. page.Items.Select(item => map(item).Value)], page.Next);

    public static Outcome<WalletChain> Chain(WalletChainReport chain) => new WalletChain(chain.Name, chain.Chain, chain.Coin);

    public static Outcome<AssetBalance> Balance(BalanceReport balance) =>
        balance.Problem is { } problem
            ? new AssetBalance(balance.Asset.Symbol, AssetBalance.Unknown, AssetBalance.Unknown, balance.Asset.Contract)
            {
                Problem = problem,
            }
            : new AssetBalance(
                balance.Asset.Symbol,
                Whole(balance.Amount, balance.Asset),
                Whole(balance.Available, balance.Asset),
                balance.Asset.Contract
            );

    public static Outcome<BookEntry> Entry(PayeeReport payee) => new BookEntry(payee.Address, payee.Lists, payee.Name);

    public static Outcome<WalletAccountStatus> Account(WalletAccount account) =>
        new WalletAccountStatus
        {
            Name = account.Name,
            Chain = account.Chain,
            Address = account.Address,
            Path = account.Path,
            Clusters = [.. account.Clusters.OrderBy(cluster => cluster.Number)],
            KeyId = account.KeyId,
            Key = account.Key,
            ExtendedPublicKey = account.ExtendedKey,
            Payments = account.Payments,
            Alarm = account.Alarm,
        };

    public static Outcome<PaymentStatus> Status(Payment payment) =>
        new PaymentStatus
        {
            Account = payment.Account,
            Id = payment.Id,
            State = NameOf(payment.State),
            Detail = DetailOf(payment),
            Chain = payment.Chain,
            To = payment.To,
            Payee = payment.Payee,
            Amount = Whole(payment.Amount, payment.Asset),
            Asset = payment.Asset.Symbol,
            Contract = payment.Asset.Contract,
            Coin = payment.Coin.Symbol,
            Fee = payment.Receipt is { } paid ? Whole(paid.Fee, payment.Coin) : null,
            FeeCeiling = Whole(payment.Versions[^1].FeeCeiling, payment.Coin),
            Purpose = payment.Purpose,
            Effects = payment.Effects,
            Warnings = payment.Warnings,
            Nonce = (long?)payment.Nonce,
            RequestId = payment.Versions[^1].ApprovedIn ?? payment.Versions[^1].RequestId,
            Unsigned = payment.Pending() is { Transaction.IsEmpty: false } pending ? pending.Transaction : default(ReadOnlyMemory<byte>?),
            Hash = payment.Receipt?.Hash ?? payment.LastSigned()?.Hash,
            Block = payment.Receipt is { } receipt ? BlockOf(receipt) : null,
            Transactions =
            [
                .. payment.Versions.Select(version => new PaymentTransaction(
                    version.Cancels,
                    Whole(version.MaxFee, payment.Coin),
                    version.Hash
                )),
            ],
            Caller = payment.Caller,
            Ordered = payment.Ordered,
            Changed = payment.Changed,
            IdIsFree = payment.FreesId ? true : null,
            Moves = MovesOf(payment.Moves),
            LostEnds = payment.LostEnds.IsEmpty ? null : [.. payment.LostEnds.Select(lost => LostEndOf(lost, payment.Coin))],
        };

    // Every payment that waits says for what.
    private static string? DetailOf(Payment payment) =>
        (payment.Detail, payment.Hindrance) switch
        {
            ({ } detail, { } hindrance) => $"{detail}; {hindrance}",
            _ => payment.Detail
                ?? payment.Hindrance
                ?? payment.State switch
                {
                    PaymentState.AwaitsNode => "waits to be sent",
                    PaymentState.Sent => "waits for a block",
                    PaymentState.Included => "waits until its block is final",
                    _ => null,
                },
        };

    private static PaymentBlock BlockOf(PaymentReceipt receipt) => new((long)receipt.BlockNumber, receipt.BlockHash);

    private static List<PaymentMove>? MovesOf(ImmutableArray<AssetMove> moves) => moves.IsEmpty ? null : [.. moves.Select(MoveOf)];

    private static PaymentMove MoveOf(AssetMove move) =>
        new(move.Asset.Symbol, move.Asset.Contract!, Whole(move.Amount, move.Asset), move.Party, move.IsIncoming);

    private static LostPaymentEnd LostEndOf(LostEnd lost, AssetUnit coin) =>
        new(
            NameOf(lost.State),
            lost.Receipt.Hash,
            BlockOf(lost.Receipt),
            Whole(lost.Receipt.Fee, coin),
            lost.Ended,
            lost.Lost,
            MovesOf(lost.Moves)
        );

    private static string Whole(UInt256 amount, AssetUnit unit) => EtherAmount.Scale(amount, unit.Decimals);

    private static string NameOf(PaymentState state) =>
        state switch
        {
            PaymentState.AwaitsSignature => PaymentStates.Unsigned,
            PaymentState.AwaitsNode => PaymentStates.Signed,
            PaymentState.Sent => PaymentStates.Sent,
            PaymentState.Included => PaymentStates.Included,
            PaymentState.Unknown => PaymentStates.Unknown,
            PaymentState.Final => PaymentStates.Final,
            PaymentState.Reverted => PaymentStates.Reverted,
            PaymentState.Cancelled => PaymentStates.Cancelled,
            PaymentState.Dropped => PaymentStates.Dropped,
            _ => throw new ArgumentOutOfRangeException(nameof(state), state, "Not a payment's state."),
        };
}
