namespace VaultGrid.Crypto.Ethereum;

/// <summary>What deserves a second look in a transaction, whatever it calls. Computed from the transaction alone.</summary>
public static class TransactionWarnings
{
    /// <summary>The warning for a transaction to the zero address.</summary>
    public const string ToZeroAddress = "the recipient is the zero address: what is sent there is lost";

    /// <summary>Gas that every transaction uses before anything else (yellow paper, G_transaction).</summary>
    private const ulong BaseGas = 21_000;

    /// <summary>From here on a number is the price of gas in wei and no amount of it.</summary>
    private const ulong LikeAPrice = 1_000_000_000;

    /// <summary>Below it a number is the price of gas in gwei, or an amount of it, and no price in wei.</summary>
    private const ulong LikeNoPrice = 1_000_000;

    /// <summary>All of them, the gravest first.</summary>
    public static IEnumerable<string> Of(EthereumTransaction transaction)
    {
        ArgumentNullException.ThrowIfNull(transaction);
        string?[] all =
        [
            NoChain(transaction),
            ZeroRecipient(transaction),
            HighFee(transaction),
            ExchangedGas(transaction),
            FeeAndPayment(transaction),
            SmallPayment(transaction),
            LowGas(transaction),
            MuchGas(transaction),
            LongCode(transaction),
            ManyBlobs(transaction),
            LowPrice(transaction),
            UnknownChain(transaction),
            Creation(transaction),
            NoCode(transaction),
            ValueWithCall(transaction),
            Nothing(transaction),
        ];
        return all.OfType<string>();
    }

    /// <summary>Why the chain will refuse a transaction for its gas or its size; null if nothing in it says so.</summary>
    public static string? WhyUnsendable(EthereumTransaction transaction)
    {
        ArgumentNullException.ThrowIfNull(transaction);
        return LowGas(transaction) ?? MuchGas(transaction) ?? LongCode(transaction) ?? ManyBlobs(transaction);
    }

    internal static string? NoChain(EthereumTransaction transaction) =>
        transaction.ChainNumber is null ? "bound to no chain: anybody can repeat it on every chain where this account has funds" : null;

    internal static string? UnknownChain(EthereumTransaction transaction) =>
        transaction.ChainNumber is { } number && EthereumChain.Known(number) is null
            ? $"chain {number} is not one of the well-known: check which chain this is"
            : null;

    internal static string? Creation(EthereumTransaction transaction) =>
        transaction.To is null ? "creates a contract: the data is a program that runs with this account as its creator" : null;

    internal static string? ZeroRecipient(EthereumTransaction transaction) => transaction.To is { IsZero: true } ? ToZeroAddress : null;

    internal static string? ValueWithCall(EthereumTransaction transaction) =>
        !transaction.Value.IsZero && !transaction.Data.IsEmpty && transaction.To is not null
            ? $"sends {EtherAmount.ToEther(transaction.Value)} {EthereumChain.CoinOf(transaction.ChainNumber)} together with a call"
            : null;

    internal static string? Nothing(EthereumTransaction transaction) =>
        transaction.Value.IsZero && transaction.Data.IsEmpty && transaction.To is not null ? "moves no value and calls nothing" : null;

    internal static string? NoCode(EthereumTransaction transaction) =>
        transaction.To is null && transaction.Data.IsEmpty ? "has no code for the contract that it creates" : null;

    // A fee of a whole coin is hardly ever meant: most often two fields were exchanged or a unit was mistaken.
    internal static string? HighFee(EthereumTransaction transaction) =>
        transaction.FeeLimit < EtherAmount.WeiPerEther ? null : "the fee may reach a whole coin or more";

    internal static string? LowBase(EthereumTransaction transaction) =>
        transaction.GasLimit < BaseGas ? $"the gas limit is below {BaseGas}, which every transaction needs" : null;

    private static string? ExchangedGas(EthereumTransaction transaction) =>
        transaction.GasLimit >= LikeAPrice && transaction.GasPriceLimit < LikeAPrice
            ? $"the gas limit is {transaction.GasLimit} and the price {transaction.GasPriceLimit} wei: they look exchanged"
            : null;

    private static string? FeeAndPayment(EthereumTransaction transaction) =>
        transaction is { Value.IsZero: false, Data.IsEmpty: true, FeeLimit: { } fee }
        && !(fee.TryMultiply(10, out var tenfold) && tenfold <= transaction.Value)
            ? "the fee may be more than a tenth of the payment"
            : null;

    private static string? SmallPayment(EthereumTransaction transaction) =>
        transaction is { Value.IsZero: false, Data.IsEmpty: true } && transaction.Value < LikeAPrice
            ? $"pays {transaction.Value} wei, less than a gwei: check the unit of the amount"
            : null;

    private static string? LowGas(EthereumTransaction transaction) =>
        transaction.GasLimit < LeastGas(transaction)
            ? $"the gas limit is below {LeastGas(transaction)}, which the chain takes before it runs anything: it will refuse the transaction"
            : null;

    private static string? MuchGas(EthereumTransaction transaction) =>
        HasLimits(transaction) && transaction.GasLimit > EthereumChain.MaxGas
            ? $"the gas limit is above {EthereumChain.MaxGas} (EIP-7825): the chain will refuse the transaction"
            : null;

    private static string? LongCode(EthereumTransaction transaction) =>
        HasLimits(transaction) && transaction.To is null && transaction.Data.Length > EthereumChain.MaxCreationLength
            ? $"the creation's code has {transaction.Data.Length} bytes, more than {EthereumChain.MaxCreationLength} (EIP-3860): the chain will refuse the transaction"
            : null;

    private static string? ManyBlobs(EthereumTransaction transaction) =>
        transaction is Eip4844Transaction { BlobVersionedHashes.Count: > EthereumChain.MaxBlobs } && HasLimits(transaction)
            ? $"brings more than {EthereumChain.MaxBlobs} blobs (EIP-7594): the chain will refuse the transaction"
            : null;

    // Some chains above Ethereum are that cheap.
    private static string? LowPrice(EthereumTransaction transaction) =>
        HasLimits(transaction) && transaction.GasPriceLimit < LikeNoPrice
            ? $"a unit of gas may cost {transaction.GasPriceLimit} wei at most: if gwei are meant, the chain won't take the transaction"
            : null;

    private static bool HasLimits(EthereumTransaction transaction) =>
        transaction.ChainNumber is { } number && EthereumChain.IsEthereum(number);

    // What a transaction costs before it runs (yellow paper, EIP-2930, EIP-3860, EIP-7702), and on Ethereum at least for its data
    // (EIP-7623).
    private static ulong LeastGas(EthereumTransaction transaction)
    {
        var zeros = (ulong)transaction.Data.Span.Count((byte)0);
        var others = (ulong)transaction.Data.Length - zeros;
        var words = ((ulong)transaction.Data.Length + 31) / 32;
        var gas = BaseGas + (4 * zeros) + (16 * others) + (transaction.To is null ? 32_000 + (2 * words) : 0);
        foreach (var entry in transaction.Accesses)
            gas += 2_400 + (1_900 * (ulong)entry.StorageKeys.Count);
        if (transaction is Eip7702Transaction { Authorizations.Count: var count })
            gas += 25_000 * (ulong)count;
        return HasLimits(transaction) ? Math.Max(gas, BaseGas + (10 * zeros) + (40 * others)) : gas;
    }
}
