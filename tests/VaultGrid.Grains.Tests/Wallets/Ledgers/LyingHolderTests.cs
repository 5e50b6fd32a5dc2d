using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>One of three holders writes into its own file, with all that it knows.</summary>
public sealed class LyingHolderTests
{
    private static readonly WalletNote Entry = new SeededNote { Account = "hot" };

    private readonly LedgerWorld _world = new(0);
    private readonly LedgerDatabase _database;
    private readonly NodeId _liar;
    private NotePlace _committed = NotePlace.Start;

    public LyingHolderTests()
    {
        _database = new(_world);
        _liar = _world.Holders[0];
        _world.Run(async () => await _database.ApplyAsync((await _database.Log.BootstrapAsync(_world.Holders)).Value));
        _world.Run(async () => _committed = (await _database.Log.AppendAsync([Entry, Entry])).Value);
        _database.Restart();
    }

    public static MatrixTheoryData<string, bool> Lies => new(["note", "pages", "term", "claim", "rewrite", "gap"], [false, true]);

    [Theory, MemberData(nameof(Lies))]
    public void What_a_holder_makes_up_is_never_taken_and_stops_nothing(string lie, bool isEmptied)
    {
        var database = isEmptied ? new(_world) : _database;
        var entries = EntriesOf(_world.Holders[1]);
        Tell(lie);

        // The liar is heard first, then with one other, and then with both.
        for (var heard = 1; heard <= 3; heard++)
        {
            database.CutOff = [.. _world.Holders[heard..]];
            _world.Run(() => database.Log.CatchUpFollowersAsync(_world.Holders));
        }

        Assert.Equal((_committed, _committed.Term), (database.Log.Replica.State.Tip, database.Log.Replica.State.Term));
        _world.Run(async () =>
        {
            var path = await database.Log.Tree.PathFromCommonAncestorAsync(NotePlace.Start, (await database.Log.BecomeLeaderAsync()).Value);
            var taken = await path.Pages.SelectMany(page => page).ToListAsync();
            Assert.Equal(entries.Select(entry => entry.Bytes.ToArray()), taken.SkipLast(1).Select(entry => entry.Bytes.ToArray()));
            Assert.Null((await database.Log.AppendAsync([Entry])).Refusal);
        });
        Assert.Equal(_liar, Assert.Single(database.Log.Replica.State.Files, file => file.IsDoubted).Node);
    }

    [Fact]
    public void A_liar_makes_no_majority_and_accepted_lacks_take_none_of_its_entries()
    {
        Tell("note");
        _database.CutOff = [_world.Holders[2]];

        _world.Run(async () =>
            Assert.Contains("node 1/1 shows", (await _database.Log.ReadAsync()).Refusal?.Detail, StringComparison.Ordinal)
        );
        _world.Run(_database.Log.AcceptLogsWithoutMacsAsync);
        Assert.Equal(_committed, _database.Log.Replica.State.Tip);
    }

    [Fact]
    public void Two_holders_prove_to_an_empty_database_an_entry_that_only_one_of_them_has()
    {
        _world.Files[_world.Holders[1]].RemoveAt(_world.Files[_liar].Count - 1);
        var empty = new LedgerDatabase(_world) { CutOff = [_world.Holders[2]] };

        _world.Run(async () => Assert.Contains(_committed, await empty.ApplyAsync((await empty.Log.ReadAsync()).Value)));
    }

    [Fact]
    public void An_empty_database_takes_the_word_of_the_last_holder_only_once_lacks_are_accepted()
    {
        foreach (var lost in _world.Holders[1..])
            _world.Files[lost].Clear();
        var empty = new LedgerDatabase(_world);
        _world.Run(() => empty.Log.FindExistingLogAsync(_world.Holders));
        Assert.False(empty.Log.Exists);
        Assert.NotNull(empty.Log.UnverifiedFile);

        _world.Run(empty.Log.AcceptLogsWithoutMacsAsync);
        _world.Run(() => empty.Log.BootstrapAsync(_world.Holders));

        var next = new LedgerDatabase(_world) { CutOff = [_world.Holders[2]] };
        _world.Run(async () => Assert.Contains(_committed, await next.ApplyAsync((await next.Log.ReadAsync()).Value)));
    }

    [Fact]
    public void An_only_holder_is_trusted()
    {
        var world = new LedgerWorld(0) { Holders = [_liar] };
        world.Run(async () => _committed = (await new LedgerDatabase(world).Log.BootstrapAsync(world.Holders)).Value);

        world.Run(async () => Assert.Equal(_committed, (await new LedgerDatabase(world).Log.ReadAsync()).Value));
    }

    private List<LedgerRecord> EntriesOf(NodeId node) =>
        [
            .. _world
                .Files[node]
                .Select(one => LedgerMacs.ParseWithoutVerifying(one.Record)!)
                .Where(record => record.Kind == LedgerRecordKind.Entry),
        ];

    private void Tell(string lie)
    {
        var file = _world.Files[_liar];
        var other = new SeededNote { Account = "hot", AwaitsLines = true };
        switch (lie)
        {
            case "note":
                Forge(LedgerRecord.Create(_committed with { Number = _committed.Number + 1 }, other, LedgerDatabase.Serializer));
                break;
            case "pages":
                for (var later = 1; later <= 6; later++)
                    Forge(LedgerRecord.Create(_committed with { Number = _committed.Number + later }, other, LedgerDatabase.Serializer));
                break;
            case "term":
                var founding = EntriesOf(_liar)[0].ToEntry(LedgerDatabase.Serializer);
                Forge(LedgerRecord.Create(new(_committed.Term + 1, 1), founding, LedgerDatabase.Serializer));
                break;
            case "claim":
                Forge(LedgerRecord.ForVote(long.MaxValue));
                break;
            case "rewrite":
                file.RemoveAt(file.Count - 1);
                Forge(LedgerRecord.Create(_committed, other, LedgerDatabase.Serializer));
                break;
            default:
                file.RemoveAt(file.Count - 2);
                file[^1] = (file[^1].Record, file[^2].End.After(file[^1].Record.Span));
                break;
        }
    }

    // It seals with a key of its own, and shows every holder's piece of that.
    private void Forge(LedgerRecord record)
    {
        var file = _world.Files[_liar];
        var (count, length, hash) = file[^1].End;
        var end = new HolderFile(_liar)
        {
            Count = count,
            Length = length,
            Hash = hash,
        };
        var seals = new LedgerMacs(new(new()));
        var shares = _world.Holders.Select(node => LedgerRecord.Create(seals.MacKeyShareFor(node)));
        file.AddRange(seals.AddMacs(end, [.. shares, record]).Select(one => (one.Stored, one.End)));
    }
}
