namespace VaultGrid.LocalGrid;

/// <summary>How a <see cref="LocalChain"/> runs.</summary>
public sealed record LocalChainOptions
{
    /// <summary>The chain's id.</summary>
    public ulong ChainId { get; init; } = 31337;

    /// <summary>Its port on 127.0.0.1; 0 takes a free one.</summary>
    public int Port { get; init; }

    /// <summary>
    /// Each transaction gets a block at once. With a time here, blocks also come by themselves, so that transactions become final.
    /// </summary>
    public TimeSpan? BlockTime { get; init; }

    /// <summary>
    /// False to mine only at each <see cref="BlockTime"/>, as public chains do. A block for each transaction limits anvil's rate.
    /// </summary>
    public bool MinesAtOnce { get; init; } = true;

    /// <summary>
    /// True to save the chain in its directory, each minute and when it stops, and to go on from there at the next start.
    /// </summary>
    public bool KeepsState { get; init; }

    /// <summary>Ethereum's rules as of a fork, such as <c>berlin</c>; null for the newest.</summary>
    public string? Hardfork { get; init; }
}
