namespace VaultGrid.Client;

/// <summary>A chain that the grid has blockchain nodes of.</summary>
/// <param name="Name">Its name in the silos' settings.</param>
/// <param name="Chain">Its id: <c>eip155:1</c>, <c>bitcoin:mainnet</c>.</param>
/// <param name="Coin">The symbol of its coin.</param>
public sealed record WalletChain(string Name, string Chain, string Coin);

/// <summary>An account to open: of a key of the grid (cluster, key and path), or of a key that its user holds.</summary>
public sealed record AccountOpening
{
    /// <summary>Its name in the grid: up to 64 lower-case letters, digits and hyphens.</summary>
    public required string Name { get; init; }

    /// <summary>Its chain, by name or by id: <c>eip155:1</c>, <c>bitcoin:mainnet</c>.</summary>
    public required string Chain { get; init; }

    /// <summary>
    /// A cluster that holds the key. For a user's own key, the cluster whose rights cover the account; without one, rights on the grid do.
    /// </summary>
    public ClusterId? Cluster { get; init; }

    /// <summary>The name of the grid's key.</summary>
    public KeyId? KeyId { get; init; }

    /// <summary>The path of an Ethereum address or of a Bitcoin account. Left out, it is the first of BIP-44 or BIP-84.</summary>
    public string? Path { get; init; }

    /// <summary>A user's own key: its Ethereum address, or the extended public key of its Bitcoin account, which needs its path.</summary>
    public string? OwnKey { get; init; }

    /// <summary>
    /// True where its key also pays without the wallet: an order that equals such a transaction is then paid at once. Left out, an open
    /// account stays as it is.
    /// </summary>
    public bool? UsedElsewhere { get; init; }
}

/// <summary>An account of the wallet.</summary>
public sealed record WalletAccountStatus
{
    /// <summary>Its name.</summary>
    public required string Name { get; init; }

    /// <summary>Its chain.</summary>
    public required string Chain { get; init; }

    /// <summary>Where it is paid; in Bitcoin the first receiving address.</summary>
    public required string Address { get; init; }

    /// <summary>Its path.</summary>
    public required string Path { get; init; }

    /// <summary>The clusters that hold its key, or whose rights cover it.</summary>
    public required IReadOnlyList<ClusterId> Clusters { get; init; }

    /// <summary>The name of its key; left out for a user's own.</summary>
    public KeyId? KeyId { get; init; }

    /// <summary>The hash of that key's creation record.</summary>
    public Hash256? Key { get; init; }

    /// <summary>The extended public key of a Bitcoin account.</summary>
    public string? ExtendedPublicKey { get; init; }

    /// <summary>How many payments it has had.</summary>
    public required long Payments { get; init; }

    /// <summary>True where transactions that the wallet did not send hold no order back.</summary>
    public bool? UsedElsewhere { get; init; }

    /// <summary>Set while an order waits for a word on such a transaction.</summary>
    public string? StrangerAlarm { get; init; }

    /// <summary>Set while its payments wait behind a nonce that doesn't move. Names the obstacle and the way out.</summary>
    public string? StandstillAlarm { get; init; }

    /// <summary>
    /// Set when the chain has lost a final block with one of its payments, until <see cref="IWallet.RepairAccountAsync"/> ends it.
    /// </summary>
    public string? Alarm { get; init; }
}

/// <summary>How much an account has of an asset, in whole units such as <c>1.5</c>.</summary>
/// <param name="Asset">The symbol.</param>
/// <param name="Amount">What the chain shows.</param>
/// <param name="Available">What payments under way leave of it.</param>
/// <param name="Contract">The token's contract; left out for the chain's coin.</param>
public sealed record AssetBalance(string Asset, string Amount, string Available, string? Contract = null)
{
    /// <summary>Both amounts of an asset that has a <see cref="Problem"/>.</summary>
    public const string Unknown = "unknown";

    /// <summary>Why the nodes don't tell this asset's balance.</summary>
    public string? Problem { get; init; }
}

/// <summary>An address that administrators approved.</summary>
/// <param name="Address">The whole address.</param>
/// <param name="Lists">The policy's lists that have it.</param>
/// <param name="Name">What <see cref="PaymentOrder.To"/> may call it: a list that has no other address of this chain.</param>
public sealed record BookEntry(string Address, IReadOnlyList<string> Lists, string? Name = null);
