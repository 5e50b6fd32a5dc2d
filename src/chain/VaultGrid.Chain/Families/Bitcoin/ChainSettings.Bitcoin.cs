namespace VaultGrid.Chain;

public sealed partial class ChainSettings
{
    /// <summary>The network, where the chain is Bitcoin. A node that reports another one isn't used.</summary>
    public BitcoinNetwork? Network { get; set; }

    /// <summary>True for Bitcoin. False says nothing of the family: see <see cref="ChainName"/>.</summary>
    public bool IsBitcoin => Network is not null;

    /// <summary>Bitcoin: how many receiving addresses of an account are watched, and as many for change.</summary>
    public int Addresses { get; set; } = 1000;

    /// <summary>
    /// Bitcoin: a time before the first payment to any account. A node searches the blocks from then on when it first hears of an account.
    /// </summary>
    /// <value>The chain's beginning.</value>
    public DateTimeOffset? ScanFrom { get; set; }

    /// <summary>Bitcoin: satoshi for a virtual byte where a node has no estimate yet.</summary>
    /// <value>None on the main network; on others the least that the node takes.</value>
    public decimal? FallbackFeeRate { get; set; }

    /// <summary>Bitcoin: the fewest satoshi for a virtual byte that are offered, unless <see cref="MaxFeeRate"/> is lower.</summary>
    /// <value>1, which nodes of all versions relay.</value>
    public decimal MinFeeRate { get; set; } = 1;

    /// <summary>Bitcoin: by how many satoshi for a virtual byte a default fee ceiling lets a payment be raised, at least.</summary>
    /// <value>10.</value>
    public decimal FeeRoom { get; set; } = 10;
}
