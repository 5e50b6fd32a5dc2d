using System.Collections.ObjectModel;

namespace VaultGrid.Chain;

/// <summary>All that a block moves, whoever is concerned. Hashes and addresses are spelt as their chain spells them.</summary>
/// <param name="Number">Its height.</param>
/// <param name="Hash">Its hash.</param>
/// <param name="ParentHash">The hash of the block before.</param>
/// <param name="Time">The time in its header.</param>
/// <param name="Transfers">The transfers that took effect, without those of nothing and those to the sender itself.</param>
public sealed record BlockActivity(
    ulong Number,
    string Hash,
    string ParentHash,
    DateTimeOffset Time,
    IReadOnlyList<ValueTransfer> Transfers
)
{
    /// <summary>What the nodes did not give of it; null where it is whole. Of several parts, the first that is read.</summary>
    public UnreadPart? Unread { get; init; }

    /// <summary>EVM: true where coin that contracts paid may be missing, for lack of a trace or of a whole transaction.</summary>
    public bool LacksTraces { get; init; }

    /// <summary>EVM: true where a transaction is missing, and with it perhaps transfers of tokens.</summary>
    public bool LacksReceipts { get; init; }

    /// <summary>EVM: true where the header's Bloom filter tells of a log that no receipt has.</summary>
    public bool MayLackLogs { get; init; }

    /// <summary>EVM: the addresses in each transaction's data, and those that a reverted one would have paid.</summary>
    public IReadOnlyList<(string Transaction, string Address)> Payees { get; init; } = [];

    /// <summary>EVM: the transactions that took effect, without the system's. Only in these can a contract have paid.</summary>
    public IReadOnlyList<string> Succeeded { get; init; } = [];

    /// <summary>Bitcoin: the coins that it spends.</summary>
    public IReadOnlyList<CoinSpend> Spends { get; init; } = [];

    /// <summary>
    /// Bitcoin: the addresses that the inputs of one of its transactions show. An empty one stands for those that aren't told.
    /// EVM: the signer of one that took effect, and what it called.
    /// </summary>
    public Func<string, IEnumerable<string>> SendersOf { get; init; } = _ => [];

    /// <summary>Bitcoin: its transactions by id, without witnesses.</summary>
    public IReadOnlyDictionary<string, byte[]> Transactions { get; init; } = ReadOnlyDictionary<string, byte[]>.Empty;
}

/// <summary>A transfer of the coin or of a token.</summary>
/// <param name="Transaction">Its transaction's hash; null for what the block itself pays.</param>
/// <param name="Position">
/// Its place there, which is the same in any block: <c>value</c>, <c>call 2</c>, <c>log 0</c>, <c>output 1</c>, <c>fee</c>.
/// </param>
/// <param name="From">The sender; null for new coin, and in Bitcoin.</param>
/// <param name="To">The recipient; null for a fee.</param>
/// <param name="Amount">In smallest units.</param>
public sealed record ValueTransfer(string? Transaction, string Position, string? From, string? To, UInt256 Amount)
{
    /// <summary>The contract that reports it; null for the coin. Any contract can report anything.</summary>
    public string? Contract { get; init; }

    /// <summary>Bitcoin: the index of the output.</summary>
    public uint? Output { get; init; }

    /// <summary>How many further blocks it takes until it can be spent.</summary>
    public ulong Maturity { get; init; }
}

/// <summary>An input of a Bitcoin transaction.</summary>
/// <param name="Transaction">The transaction's id.</param>
/// <param name="Input">The input's index.</param>
/// <param name="Coin">The outpoint that it spends, as <c>ID:INDEX</c>.</param>
public sealed record CoinSpend(string Transaction, int Input, string Coin);
