namespace VaultGrid.Simulation;

/// <summary>Something that is counted: a row of the table.</summary>
internal sealed record Measure(string Name)
{
    public static readonly Measure Statements = new("statements") { IsListed = true };
    public static readonly Measure Commits = new("commits");
    public static readonly Measure Steps = new("steps of SQLite") { IsSize = true };
    public static readonly Measure Rows = new("rows answered");
    public static readonly Measure BytesRead = new("bytes of records read") { IsSize = true };
    public static readonly Measure BytesWritten = new("bytes of records written") { IsSize = true };
    public static readonly Measure GrainCalls = new("grain calls") { IsListed = true };
    public static readonly Measure ChainCalls = new("chain calls") { IsListed = true };
    public static readonly Measure Posts = new("webhook posts");
    public static readonly Measure EnclaveCalls = new("enclave calls") { IsListed = true };
    public static readonly Measure EnclaveBytes = new("bytes of enclave calls") { IsSize = true };
    public static readonly Measure Syncs = new("fsyncs of enclaves");
    public static readonly Measure HashedBytes = new("bytes through SHA-256") { IsSize = true };
    public static readonly Measure Derivations = new("BIP-32 steps");
    public static readonly Measure KeyOperations = new("public-key operations");

    public static IReadOnlyList<Measure> All { get; } =
    [
        Statements,
        Commits,
        Steps,
        Rows,
        BytesRead,
        BytesWritten,
        GrainCalls,
        ChainCalls,
        Posts,
        EnclaveCalls,
        EnclaveBytes,
        Syncs,
        HashedBytes,
        Derivations,
        KeyOperations,
    ];

    /// <summary>The table also has a row for each of its parts, such as each statement.</summary>
    public bool IsListed { get; private init; }

    /// <summary>It moves a little with the length of a name or a number.</summary>
    public bool IsSize { get; private init; }
}
