namespace VaultGrid.Chain.Evm;

/// <summary>The calls and events of ERC-20 tokens.</summary>
public static class Erc20
{
    internal static readonly AbiFunction BalanceOf = new("balanceOf(address)"),
        Decimals = new("decimals()"),
        Symbol = new("symbol()");

    private static readonly AbiFunction TransferFunction = new("transfer(address,uint256)");
    private static readonly Hash256 TransferTopic = Abi.Topic("Transfer(address,address,uint256)");

    /// <summary>The data of a transfer.</summary>
    public static byte[] Transfer(EthereumAddress to, UInt256 amount) => Abi.Call(TransferFunction, to, amount);

    /// <summary>What <see cref="Transfer"/> was given; null for other data.</summary>
    public static (EthereumAddress To, UInt256 Amount)? ArgumentsOfTransfer(ReadOnlySpan<byte> data)
    {
        if (data.Length != 4 + (2 * UInt256.Size))
            return null;
        var to = new EthereumAddress(data[..^UInt256.Size][^EthereumAddress.Size..]);
        var amount = UInt256.FromBigEndian(data[^UInt256.Size..]);
        return PublicBytes.Equal(data, Transfer(to, amount)) ? (to, amount) : null;
    }

    /// <summary>Finds the transfers of some tokens to an account.</summary>
    public static LogFilter TransfersTo(IReadOnlyList<EthereumAddress> tokens, EthereumAddress account) =>
        new(tokens, TransferTopic, null, Abi.Word(account));

    /// <summary>The transfer that a log tells of; null for other events, also ERC-721's and the coin's of the same name.</summary>
    public static TokenTransfer? TransferOf(EventLog log) =>
        log is { Data.Length: UInt256.Size } ? TransferOf(log.Contract, [.. log.Topics], UInt256.FromBigEndian(log.Data.Span)) : null;

    /// <summary>The same for a log whose data is one word.</summary>
    internal static TokenTransfer? TransferOf(EthereumAddress contract, ReadOnlySpan<Hash256> topics, UInt256 word) =>
        topics is [var topic, var from, var to] && topic == TransferTopic && !EvmProfile.CoinLoggers.Contains(contract)
            ? new(contract, new(from.AsSpan()[^EthereumAddress.Size..]), new(to.AsSpan()[^EthereumAddress.Size..]), word)
            : null;

    /// <summary>
    /// How much of a token a transaction moved between two accounts. Its success doesn't tell: some tokens return false and move nothing,
    /// others keep a fee.
    /// </summary>
    public static UInt256 Paid(Receipt receipt, EthereumAddress token, EthereumAddress from, EthereumAddress to) =>
        receipt
            .Logs.Select(TransferOf)
            .OfType<TokenTransfer>()
            .Where(transfer => (transfer.Token, transfer.From, transfer.To) == (token, from, to))
            .Aggregate(UInt256.Zero, (sum, transfer) => sum.Plus(transfer.Amount));
}

/// <summary>A token's <c>Transfer</c> event.</summary>
/// <param name="Token">The contract.</param>
/// <param name="From">Who paid.</param>
/// <param name="To">Who was paid.</param>
/// <param name="Amount">How much, in smallest units.</param>
public sealed record TokenTransfer(EthereumAddress Token, EthereumAddress From, EthereumAddress To, UInt256 Amount);
