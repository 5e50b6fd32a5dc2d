using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>A database with its silo. It can go back to any of its commits, and to being empty.</summary>
internal sealed class LedgerDatabase : ILogHost
{
    public static readonly GridStateSerializer Serializer = new(GrainAssemblies.All);

    private readonly LedgerWorld _world;
    private readonly List<(LedgerState State, ImmutableDictionary<NotePlace, LedgerRecord> Notes)> _commits = [(new(), [])];

    public LedgerDatabase(LedgerWorld world)
    {
        _world = world;
        Log = Load();
    }

    public ReplicatedLog Log { get; private set; }

    /// <summary>The nodes that its silo doesn't reach.</summary>
    public List<NodeId> CutOff { get; set; } = [];

    /// <summary>What it hears of those.</summary>
    public Refusal Silence { get; set; } = new(RefusalCode.EnclaveDetached, "it is cut off");

    public WalletAccount Origin { get; } =
        new()
        {
            Name = "hot",
            Chain = "chain",
            Address = "0xa",
            Path = "m",
        };

    public void Restart() => Log = Load();

    public void GoBack()
    {
        _commits.Add(_world.Dice.Of(_commits));
        Restart();
    }

    /// <summary>Marks the log as applied up to a committed entry, saves that, and returns the log.</summary>
    public async Task<List<NotePlace>> ApplyAsync(NotePlace committed)
    {
        var path = await Log.Tree.PathFromCommonAncestorAsync(NotePlace.Start, committed);
        Log.Replica.MarkApplied(committed);
        await SaveAsync(Log.Replica);
        return await path.Pages.SelectMany(page => page).Select(entry => entry.Place).ToListAsync();
    }

    public Task<ImmutableArray<NodeId>> NodesAsync() => Task.FromResult(_world.Files.Keys.ToImmutableArray());

    public Task<ImmutableArray<NodeId>> HoldersAsync() => Task.FromResult(_world.Holders);

    public async Task<Outcome<LedgerPage>> AppendAsync(NodeId node, LedgerPosition at, IReadOnlyList<ReadOnlyMemory<byte>> records) =>
        CutOff.Contains(node) ? Silence : await _world.AppendAsync(node, at, records);

    public Task<IReadOnlyList<LedgerRecord>> ListAsync(NotePlace from, int limit) =>
        Task.FromResult<IReadOnlyList<LedgerRecord>>([
            .. _commits[^1]
                .Notes.Values.Where(entry => entry.Value == from.Term && entry.Number >= from.Number)
                .OrderBy(entry => entry.Number)
                .Take(limit),
        ]);

    public Task<bool> SaveAsync(LedgerReplica replica)
    {
        if (replica != Log.Replica)
            return Task.FromResult(false);
        _commits.Add((replica.State, _commits[^1].Notes.SetItems(replica.Unsaved)));
        replica.MarkSaved([.. replica.Unsaved.Keys]);
        return Task.FromResult(true);
    }

    private ReplicatedLog Load() => new(this, new LedgerReplica(_commits[^1].State), Serializer, _world.Clock);
}
