namespace VaultGrid.Grains;

/// <summary>
/// The wallet's journal in the enclaves' audit logs (key: <see cref="IGridGrain.Key"/>). A note is written after its change is stored, and
/// before anybody can act on that. So a note that the database lacks shows that the database went back, and says what it has forgotten.
/// </summary>
[Alias("vg.wallet.journal.v1")]
public interface IWalletJournalGrain : IGrainWithStringKey
{
    /// <summary>Why an account must stand still; null where it may go on.</summary>
    /// <param name="clusters">The account's clusters.</param>
    /// <param name="rereads">True also asks the database, which may have gone back under running silos.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    [Alias("check")]
    Task<WalletHold?> CheckAsync(ImmutableArray<ClusterId> clusters, bool rereads, CancellationToken cancellationToken);

    /// <summary>The same for what serves all accounts, such as a chain's watcher.</summary>
    [Alias("check-all")]
    Task<WalletHold?> CheckAllAsync(CancellationToken cancellationToken);

    /// <summary>Has the enclaves of an account's clusters write notes.</summary>
    [Alias("note")]
    Task<Answer<Nothing>> NoteAsync(WalletAccount account, ImmutableArray<WalletNote> notes, CancellationToken cancellationToken);

    /// <summary>
    /// Refuses to open an account in the place of a forgotten one, unless it is that one.
    /// Holds the wallet if the key is older than the logs.
    /// </summary>
    [Alias("admit")]
    Task<Answer<Nothing>> AdmitAsync(WalletAccount account, CancellationToken cancellationToken);

    /// <summary>Compares notes with the database before a cluster's merged log takes them in, at this position or later.</summary>
    [Alias("compare")]
    Task CompareAsync(ClusterId cluster, ulong position, ImmutableArray<WalletNote> notes, CancellationToken cancellationToken);

    /// <summary>Most of a cluster's known logs have ended. If the database went back, the rest may lack what it has forgotten.</summary>
    [Alias("lost")]
    Task NoticeLostLogsAsync(ClusterId cluster, CancellationToken cancellationToken);

    /// <summary>Takes back what the database has forgotten, and ends the hold if nothing is lacking, or that is accepted.</summary>
    [Alias("repair")]
    Task<Answer<WalletRepairReport>> RepairAsync(bool acceptsLacks, CancellationToken cancellationToken);
}

/// <summary>The wallet stands still.</summary>
/// <param name="Detail">The cause and the way out.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.hold.v1")]
public sealed record WalletHold([property: Id(0)] string Detail)
{
    /// <summary>True where it takes a repair; false while logs are still to be compared.</summary>
    [Id(1)]
    public bool IsAlarm { get; init; }

    /// <summary>True once accounts have their forgotten payments back, and may look for them on the chain.</summary>
    [Id(2)]
    public bool IsRecovered { get; init; }

    /// <summary>What a caller hears. It may repeat its call.</summary>
    public Refusal ToRefusal() => new(RefusalCode.GridUnavailable, Detail);
}

/// <summary>What a repair has found. The members are those of the SDK's <c>WalletRepairStatus</c>.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.repair.v1")]
public sealed record WalletRepairReport(
    [property: Id(0)] bool IsHeld,
    [property: Id(1)] DateTimeOffset? Noticed,
    [property: Id(2)] ImmutableArray<RecoveredAccountReport> Accounts,
    [property: Id(3)] ImmutableArray<string> Lacks
);

/// <summary>What the journal has of one account since the backup. The members are those of the SDK's <c>RecoveredAccount</c>.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.repair-account.v1")]
public sealed record RecoveredAccountReport(
    [property: Id(0)] string Name,
    [property: Id(1)] int Sent,
    [property: Id(2)] int Dropped,
    [property: Id(3)] int Addresses
);
