using VaultGrid.Model.Effects;
using VaultGrid.Model.Json;
using VaultGrid.Model.Rules;

namespace VaultGrid.Client.Testing;

/// <summary>
/// Makes payments of orders, and stores nothing. Their transactions are real, and the enclaves' own code reads and judges them.
/// </summary>
internal sealed class PaymentDrafts(MemoryAccount account)
{
    private const ulong GasPrice = 1_000_000_000;
    private const ulong CoinGas = 21_000;
    private const ulong CallGas = 65_000;
    private const ulong CeilingFactor = 4;
    private const int Quorum = 1;

    private static readonly TimeSpan Life = TimeSpan.FromDays(1);

    private DateTimeOffset Now => account.Wallet.Time.GetUtcNow();

    private TokenBook Tokens =>
        TokenBook.BuiltIn.With(
            from asset in account.Wallet.Chain.Assets
            where asset.Contract is not null
            select Token.Parse(asset.Line).Value
        );

    /// <summary>True where an order asks for this very payment, however it spells payee, amount and asset.</summary>
    public bool Repeats(PaymentOrder order, MemoryPayment payment) =>
        TransferOf(order, []).Is(out var transfer, out _)
        && (
            IsSweep(order)
                ? payment.IsSweep && transfer with { Amount = payment.Transfer.Amount } == payment.Transfer
                : transfer == payment.Transfer
        );

    public bool PermitsOwnCall(MemoryPayment payment) =>
        account.Rules?.Judge(payment.Reading, account.Address, Quorum) is Judgement.Permitted permitted
        && permitted.Settlement.Decide(new RuleClaim { Caller = InMemoryGrid.ClientName, Now = Now }, use => use.Amount <= use.Limit.Most)
            is RuleVerdict.Admitted;

    /// <param name="order">The order.</param>
    /// <param name="before">Drafts of the same batch, whose nonces and funds are taken.</param>
    public Outcome<MemoryPayment> Draft(PaymentOrder order, IReadOnlyList<MemoryPayment> before)
    {
        if (Check(order) is { } wrong)
            return wrong;
        if (!TransferOf(order, before).Is(out var transfer, out var refusal))
            return refusal;

        var nonce = account.Payments.FreeNonce(before);
        var bytes = TransactionOf(transfer, nonce).EncodeUnsigned();
        var subject = new SigningSubject.Document(SigningAlgorithm.EthereumTransaction, Hash256.Sha256(bytes));
        if (!SigningReader.Read(subject, account.Path, bytes, Tokens).Is(out var reading, out refusal))
            return refusal;
        reading = reading.SeenBy(account.Address);
        if (!CeilingOf(order, reading.Fee).Is(out var ceiling, out refusal))
            return refusal;

        var payment = new MemoryPayment
        {
            Transfer = transfer,
            IsSweep = IsSweep(order),
            Reading = reading,
            Gaps = order.FillGaps is true ? account.Payments.UnsignedNonces(before) : [],
            Expires = order.Expires ?? Now + Life,
            Status = StatusOf(order, transfer, reading, ceiling) with { Nonce = nonce, Unsigned = bytes },
        };
        if (account.Wallet.Chain.Assets.FirstOrDefault(asset => payment.Reserved(asset) > account.Available(asset, before)) is { } lacking)
            return new Refusal(
                RefusalCode.ChainFunds,
                $"the account has only {lacking.Format(account.Available(lacking, before))} {lacking.Symbol} available"
            );
        return account.Rules?.Judge(reading, account.Address, Quorum) is null or Judgement.Permitted
            ? payment
            : new Refusal(RefusalCode.PolicyRules, $"the rules of '{account.Name}' don't permit this transaction");
    }

    private static bool IsSweep(PaymentOrder order) => PastedText.Trim(order.Amount) == PaymentOrder.All;

    private static Outcome<UInt256> CeilingOf(PaymentOrder order, UInt256 fee)
    {
        _ = fee.TryMultiply(CeilingFactor, out var usual);
        return order.FeeCeiling is null
            ? usual
            : MemoryChain
                .Coin.UnitsOf(order.FeeCeiling)
                .Then<UInt256>(ceiling =>
                    ceiling >= fee ? ceiling : new Refusal(RefusalCode.ChainFee, $"the chain may take {EtherAmount.ToEther(fee)} ETH now")
                );
    }

    private static Eip1559Transaction TransactionOf(MemoryTransfer transfer, long nonce)
    {
        var (payee, token) = (EthereumAddress.Parse(transfer.To).Value, transfer.Asset.Contract);
        var amount = Convert.ToHexString(transfer.Amount.ToMinimalBigEndian());
        var data = token is null ? transfer.Data : $"a9059cbb{transfer.To[2..].PadLeft(64, '0')}{amount.PadLeft(64, '0')}";
        return new Eip1559Transaction
        {
            ChainId = MemoryChain.Number,
            Nonce = (ulong)nonce,
            To = token ?? payee,
            Value = token is null ? transfer.Amount : UInt256.Zero,
            Data = Convert.FromHexString(data),
            GasLimit = data.Length == 0 ? CoinGas : CallGas,
            MaxFeePerGas = GasPrice,
            MaxPriorityFeePerGas = GasPrice,
        };
    }

    private Refusal? Check(PaymentOrder order)
    {
        if (order is not { Transaction: null, Nonce: null, CallerSigns: not true })
            return Refusals.Unsupported("payments that the caller builds or signs; use IOwnCallWallet");
        if (
            order.Purpose is not null
            && PlainText.Tidy(order.Purpose) is var purpose
            && (purpose.Length is 0 or > Request.PurposeLimit || !PlainText.IsPlain(purpose) || !PlainText.IsSeen(purpose))
        )
            return Refusals.Malformed($"a purpose is one line of 1 to {Request.PurposeLimit} characters that can all be seen");
        if (order.Expires <= Now)
            return new Refusal(RefusalCode.RequestExpired, "the order has expired already");
        return order.Expires > Now + Request.LongestLife
            ? new Refusal(RefusalCode.RequestExpiryTooFar, $"an order expires within {Request.LongestLife.Days} days")
            : Refusals.CheckId(order.Id);
    }

    private Outcome<MemoryTransfer> TransferOf(PaymentOrder order, IReadOnlyList<MemoryPayment> before)
    {
        if (!WrittenAddress.ReadEthereum(order.To).Is(out var payee, out var refusal))
            return refusal with { Code = RefusalCode.WalletPayee };
        if (!account.Wallet.Chain.Find(order.Asset).Is(out var asset, out refusal))
            return refusal;
        var data = Convert.ToHexString(order.Data.GetValueOrDefault().Span);
        if (data.Length > 0 && (asset.Contract is not null || IsSweep(order)))
            return Refusals.Malformed("a call goes with an exact amount of ETH, which may be 0");

        var fee = asset.Contract is null ? CoinGas * GasPrice : 0;
        var amount = IsSweep(order) ? account.Available(asset, before).Minus(fee) : asset.UnitsOf(order.Amount);
        return amount.Then<MemoryTransfer>(units => new MemoryTransfer(payee.ToString(), asset, units, data));
    }

    private PaymentStatus StatusOf(PaymentOrder order, MemoryTransfer transfer, SigningReading reading, UInt256 ceiling) =>
        new()
        {
            Account = account.Name,
            Id = order.Id,
            State = PaymentStates.Unsigned,
            Chain = MemoryChain.Id,
            To = transfer.To,
            Amount = transfer.Asset.Format(transfer.Amount),
            Asset = transfer.Asset.Symbol,
            Contract = transfer.Asset.Contract?.ToString(),
            Coin = MemoryChain.Coin.Symbol,
            FeeCeiling = EtherAmount.ToEther(ceiling),
            Purpose = order.Purpose is null ? $"payment {order.Id} of {account.Name}" : PlainText.Tidy(order.Purpose),
            Effects = [.. reading.Effects.Select(effect => effect.Text)],
            Warnings = [.. reading.Warnings],
            Transactions = [new PaymentTransaction(Cancels: false, EtherAmount.ToEther(reading.Fee))],
            Caller = MemoryPayments.Caller,
            Ordered = Now,
            Changed = Now,
        };
}
