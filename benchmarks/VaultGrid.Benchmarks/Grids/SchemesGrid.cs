using VaultGrid.Client.Secrets;

namespace VaultGrid.Benchmarks;

/// <summary>
/// A key of every kind that signs, on enclaves of a given program. Nothing is prepared ahead, so each signature is paid whole.
/// </summary>
internal sealed class SchemesGrid : IAsyncDisposable
{
    private const int Callers8 = 8;
    private const int Burst = 64;

    private readonly LocalVaultGrid _grid;
    private readonly Dictionary<KeyKind, Func<Task>> _signing = [];

    private SchemesGrid(LocalVaultGrid grid) => _grid = grid;

    public static IEnumerable<KeyKind> Kinds => Enum.GetValues<KeyKind>().Where(kind => !kind.Algorithms().IsEmpty);

    public static async Task<SchemesGrid> BringUpAsync(string enclave, CancellationToken cancellationToken)
    {
        var options = new LocalGridOptions
        {
            Nodes = 4,
            SmallClusters = 2,
            EnclaveProgram = enclave,
            OneCallerForMany = true,
            StepTimeout = TimeSpan.FromMinutes(2),
            Settings = new Dictionary<string, string>
            {
                ["Logging:LogLevel:Default"] = "Warning",
                ["VaultGrid:Grains:Sessions:Presign"] = "0",
                ["VaultGrid:Grains:SharedKeys:Pool"] = "0",
            },
        };
        var grid = new SchemesGrid(await LocalVaultGrid.BringUpAsync(options, null, TimeProvider.System, cancellationToken));
        try
        {
            foreach (var kind in Kinds)
                grid._signing[kind] = await (
                    kind.IsShared() ? grid.SharedAsync(kind, cancellationToken) : grid.ApprovedAsync(kind, cancellationToken)
                );
            return grid;
        }
        catch
        {
            await grid.DisposeAsync();
            throw;
        }
    }

    /// <summary>Signs until the enclaves have worked for about so long; their processor time for one signature.</summary>
    public async Task<TimeSpan> ProcessorTimeAsync(KeyKind kind, TimeSpan work, CancellationToken cancellationToken)
    {
        var (before, count) = (EnclaveTime(), 0);
        for (; EnclaveTime() - before < work; count += Burst)
            _ = await Callers.RunAsync(Callers8, Burst, _ => _signing[kind]());

        // What enclaves compute ahead when they are idle replaces what these signatures have used.
        await Usage.SettleAsync(EnclaveTime, cancellationToken);
        return (EnclaveTime() - before) / count;
    }

    public ValueTask DisposeAsync() => _grid.DisposeAsync();

    private TimeSpan EnclaveTime() => Usage.Time(_grid.Nodes.Select(node => node.Process.Id));

    private async Task<Func<Task>> ApprovedAsync(KeyKind kind, CancellationToken cancellationToken)
    {
        _ = PathPattern.TryParse("m/*", out var paths);
        var policy = _grid.Ceremony.Policy(KeyId.Parse(kind.Name()), 2, [SigningAlgorithm.EcdsaSecp256k1], [paths!]);
        var key = await (
            kind.Custody() == KeyCustody.Copied
                ? _grid.CreateKeyAsync(_grid.Clusters.First(), policy, cancellationToken)
                : _grid.DealKeyAsync(policy, 2, [.. _grid.Clusters], cancellationToken)
        );
        var requests = new ApprovedRequests(_grid.Ceremony, key);
        return () => requests.Make(1, _ => "m/0")[0].SignAsync(_grid.Client, cancellationToken);
    }

    private async Task<Func<Task>> SharedAsync(KeyKind kind, CancellationToken cancellationToken)
    {
        var keys = _grid.SharedKeys;
        _ = await keys.GenerateAsync(KeyId.Parse(kind.Name()), kind, keys.Holders(4, 1), cancellationToken);
        var directory = new KeyDirectory(_grid.Client, _grid.Identity, new KnownAuthorities(_grid.Ceremony.Trusted()), TimeProvider.System);
        var key = (await directory.WithSharedKeys().OpenAsync($"1/{kind.Name()}", cancellationToken)).Value;
        return () => EcdsaGridRows.SignAsync(key, cancellationToken, kind.Algorithm()!.Value);
    }
}
