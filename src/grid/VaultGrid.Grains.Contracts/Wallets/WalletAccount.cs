namespace VaultGrid.Grains;

/// <summary>An account of the wallet, as it is stored and told.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.account.v1")]
public sealed record WalletAccount
{
    // Rows and messages of 0.4.0 have no search.
    private static readonly StrangerSearch Unsearched = new();

    /// <summary>Its name.</summary>
    [Id(0)]
    public required string Name { get; init; }

    /// <summary>Its chain: <c>eip155:1</c>, <c>bitcoin:mainnet</c>.</summary>
    [Id(1)]
    public required string Chain { get; init; }

    /// <summary>Its address; in Bitcoin the first that receives.</summary>
    [Id(2)]
    public required string Address { get; init; }

    /// <summary>Its derivation path.</summary>
    [Id(3)]
    public required string Path { get; init; }

    /// <summary>The cluster that it was opened in, then the others that held its key at that time.</summary>
    [Id(4)]
    public ImmutableArray<ClusterId> Clusters { get; init; } = [];

    /// <summary>The name of its key; null for a user's own.</summary>
    [Id(5)]
    public KeyId? KeyId { get; init; }

    /// <summary>The hash of that key's birth record.</summary>
    [Id(6)]
    public Hash256? Key { get; init; }

    /// <summary>The extended public key of a Bitcoin account.</summary>
    [Id(7)]
    public string? ExtendedKey { get; init; }

    /// <summary>For the hidden account that sweeps one deposit address: the account that gave the address out.</summary>
    [Id(30)]
    public string? Parent { get; init; }

    /// <summary>How many payments it has had.</summary>
    [Id(8)]
    public long Payments { get; init; }

    /// <summary>Nonces below this one were seen in final blocks, whatever a node says later.</summary>
    [Id(9)]
    public ulong FinalNonces { get; init; }

    /// <summary>Drawn anew with each change, which only who knows the one before stores. A count could recur after a restore.</summary>
    [Id(10)]
    public long Version { get; init; }

    /// <summary>The newest final block with one of its payments. A chain that has this block has the earlier ones too.</summary>
    [Id(11)]
    public ChainBlock? FinalBlock { get; init; }

    /// <summary>Until when that block is watched even though no payment is under way.</summary>
    [Id(12)]
    public DateTimeOffset? WatchedUntil { get; init; }

    /// <summary>Set when the chain has lost a final block with one of its payments, until the account is repaired.</summary>
    [Id(13)]
    public string? Alarm { get; init; }

    /// <summary>Set while its payments wait behind a nonce that doesn't move. Names the obstacle and the way out.</summary>
    [Id(72), Droppable]
    public string? StandstillAlarm { get; init; }

    /// <summary>The fingerprint of the master key above a user's own Bitcoin account; its signer finds its inputs by it.</summary>
    [Id(14)]
    public uint? MasterFingerprint { get; init; }

    /// <summary>Where its key's <c>m</c> was before the key was imported. It tells a Bitcoin account's type and network.</summary>
    [Id(15)]
    public string? ImportedPath { get; init; }

    /// <summary>How it treats strangers; null from an opening by 0.4.0 until its chain is first searched.</summary>
    [Id(70)]
    public ChainRule? ChainRule { get; init; }

    /// <summary>How far its chain was searched for them.</summary>
    [Id(71)]
    public StrangerSearch Search
    {
        get => field ?? Unsearched;
        init;
    }

    /// <summary>The dropped payments whose events wait until their notes are firm.</summary>
    [Id(16)]
    public ImmutableArray<UntoldDrop> Untold { get; init; } = [];

    /// <summary>The version of its newest events. It follows the clock, so it goes on growing after a restore of the database.</summary>
    [Id(17)]
    public long EventVersion { get; init; }

    /// <summary>What the database knows of its ledger. Null in the rows of 0.4.0, and for a deposit address.</summary>
    [Id(18)]
    public LedgerState? Ledger { get; init; }

    /// <summary>Counts the changes of what opens it again, such as its key.</summary>
    [Id(19)]
    public int Revision { get; init; }
}

/// <summary>A payment, by its id and its number.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.untold.v1")]
public sealed record UntoldDrop([property: Id(0)] string Id, [property: Id(1)] long Number);

/// <summary>A block of a chain, by height and hash.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.block.v1")]
public sealed record ChainBlock([property: Id(0)] ulong Number, [property: Id(1)] string Hash);
