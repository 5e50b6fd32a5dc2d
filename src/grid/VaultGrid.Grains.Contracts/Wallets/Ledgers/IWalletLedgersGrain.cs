namespace VaultGrid.Grains;

/// <summary>
/// Compares the ledgers that this site's nodes hold with the database, and has the accounts that differ catch up (key:
/// <see cref="IGridGrain.Key"/>). No payment passes it.
/// </summary>
[Alias("vg.wallet.ledgers.v1")]
public interface IWalletLedgersGrain : IGrainWithStringKey
{
    /// <summary>How all ledgers stand.</summary>
    /// <param name="fresh">True asks the nodes now, and gives accounts a moment to catch up. Otherwise the last check will do.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    [Alias("get")]
    Task<LedgersReport> GetAsync(bool fresh, CancellationToken cancellationToken);

    /// <summary>Has every account catch up. One whose majority doesn't answer goes on with what survives, if that is accepted.</summary>
    [Alias("repair")]
    Task<Answer<WalletRepairReport>> RepairAsync(bool acceptsLacks, CancellationToken cancellationToken);

    /// <summary>An account that the database lacks: opened again from its ledger, or <c>resource.unknown</c> by the nodes' word.</summary>
    [Alias("find")]
    Task<Answer<WalletAccount>> FindAsync(string account, CancellationToken cancellationToken);

    /// <summary>Before an account is opened: brings back the forgotten ones that have its name or its address.</summary>
    [Alias("recall")]
    Task<Answer<Nothing>> RecallAsync(WalletAccount account, CancellationToken cancellationToken);

    /// <summary>Has the notes that enclaves of 0.4.0 keep in their audit logs copied into the database.</summary>
    [Alias("index-journal")]
    Task<Answer<Nothing>> IndexJournalAsync(CancellationToken cancellationToken);
}

/// <summary>The ledgers of a site.</summary>
/// <param name="Accounts">One for each account, in order of name.</param>
/// <param name="Lacks">Forgotten accounts that could not be opened again, each with its way out.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.ledgers-report.v1")]
public sealed record LedgersReport([property: Id(0)] ImmutableArray<LedgerReport> Accounts, [property: Id(1)] ImmutableArray<string> Lacks);

/// <summary>How an account's ledger stands.</summary>
/// <param name="Account">The account.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.ledger-report.v1")]
public sealed record LedgerReport([property: Id(0)] string Account)
{
    /// <summary>Why the account pays nothing now, with the way out; null where it goes on.</summary>
    [Id(1)]
    public string? Waits { get; init; }

    /// <summary>The nodes that hold it or are to. None while enclaves of 0.4.0 keep its notes in their audit logs.</summary>
    [Id(2)]
    public ImmutableArray<NodeId> Holders { get; init; } = [];

    /// <summary>Those of them that don't answer, or lack notes.</summary>
    [Id(3)]
    public ImmutableArray<NodeId> Lagging { get; init; } = [];

    /// <summary>False while it counts on other nodes or disks than those that hold the key now.</summary>
    [Id(4)]
    public bool IsHandedOver { get; init; }

    /// <summary>Set while the database takes notes back.</summary>
    [Id(5)]
    public RefillProgress? Refill { get; init; }
}

/// <summary>How far a refill has come.</summary>
/// <param name="Taken">The notes that the database has.</param>
/// <param name="Total">The notes that were found so far.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.refill-progress.v1")]
public sealed record RefillProgress([property: Id(0)] long Taken, [property: Id(1)] long Total);
