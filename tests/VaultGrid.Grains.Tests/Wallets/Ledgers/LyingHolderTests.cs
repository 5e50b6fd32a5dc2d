using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>One of three holders writes into its own file, with all that it knows.</summary>
public sealed class LyingHolderTests
{
    private static readonly WalletNote Note = new SeededNote { Account = "hot" };

    private readonly LedgerWorld _world = new(0);
    private readonly LedgerDatabase _database;
    private readonly NodeId _liar;
    private NotePlace _firm = NotePlace.Start;

    public LyingHolderTests()
    {
        _database = new(_world);
        _liar = _world.Holders[0];
        _world.Run(async () => await _database.TakeAsync((await _database.Log.FoundAsync(_world.Holders)).Value));
        _world.Run(async () => _firm = (await _database.Log.AppendAsync([Note, Note])).Value);
        _database.Restart();
    }

    public static MatrixTheoryData<string, bool> Lies => new(["note", "pages", "term", "claim", "rewrite", "gap"], [false, true]);

    [Theory, MemberData(nameof(Lies))]
    public void What_a_holder_makes_up_is_never_taken_and_stops_nothing(string lie, bool isEmptied)
    {
        var database = isEmptied ? new(_world) : _database;
        var notes = NotesOf(_world.Holders[1]);
        Tell(lie);

        // The liar is heard first, then with one other, and then with both.
        for (var heard = 1; heard <= 3; heard++)
        {
            database.CutOff = [.. _world.Holders[heard..]];
            _world.Run(() => database.Log.VisitAsync(_world.Holders));
        }

        Assert.Equal((_firm, _firm.Term), (database.Log.Replica.State.Tip, database.Log.Replica.State.Term));
        _world.Run(async () =>
        {
            var way = await database.Log.Tree.WayAsync(NotePlace.Start, (await database.Log.LeadAsync()).Value);
            var taken = await way.Pages.SelectMany(page => page).ToListAsync();
            Assert.Equal(notes.Select(note => note.Bytes.ToArray()), taken.SkipLast(1).Select(note => note.Bytes.ToArray()));
            Assert.Null((await database.Log.AppendAsync([Note])).Refusal);
        });
        Assert.Equal(_liar, Assert.Single(database.Log.Replica.State.Files, file => file.IsDoubted).Node);
    }

    [Fact]
    public void A_liar_makes_no_majority_and_accepted_lacks_take_none_of_its_notes()
    {
        Tell("note");
        _database.CutOff = [_world.Holders[2]];

        _world.Run(async () =>
            Assert.Contains("node 1/1 shows", (await _database.Log.ReadAsync()).Refusal?.Detail, StringComparison.Ordinal)
        );
        _world.Run(_database.Log.BelieveAsync);
        Assert.Equal(_firm, _database.Log.Replica.State.Tip);
    }

    [Fact]
    public void Two_holders_prove_to_an_empty_database_a_note_that_only_one_of_them_has()
    {
        _world.Files[_world.Holders[1]].RemoveAt(_world.Files[_liar].Count - 1);
        var empty = new LedgerDatabase(_world) { CutOff = [_world.Holders[2]] };

        _world.Run(async () => Assert.Contains(_firm, await empty.TakeAsync((await empty.Log.ReadAsync()).Value)));
    }

    [Fact]
    public void An_empty_database_takes_the_word_of_the_last_holder_only_once_lacks_are_accepted()
    {
        foreach (var lost in _world.Holders[1..])
            _world.Files[lost].Clear();
        var empty = new LedgerDatabase(_world);
        _world.Run(() => empty.Log.SearchAsync(_world.Holders));
        Assert.False(empty.Log.Exists);
        Assert.NotNull(empty.Log.Doubt);

        _world.Run(empty.Log.BelieveAsync);
        _world.Run(() => empty.Log.FoundAsync(_world.Holders));

        var next = new LedgerDatabase(_world) { CutOff = [_world.Holders[2]] };
        _world.Run(async () => Assert.Contains(_firm, await next.TakeAsync((await next.Log.ReadAsync()).Value)));
    }

    [Fact]
    public void An_only_holder_is_believed()
    {
        var world = new LedgerWorld(0) { Holders = [_liar] };
        world.Run(async () => _firm = (await new LedgerDatabase(world).Log.FoundAsync(world.Holders)).Value);

        world.Run(async () => Assert.Equal(_firm, (await new LedgerDatabase(world).Log.ReadAsync()).Value));
    }

    private List<LedgerRecord> NotesOf(NodeId node) =>
        [.. _world.Files[node].Select(one => LedgerSeals.Peek(one.Record)!).Where(record => record.Kind == LedgerRecordKind.Note)];

    private void Tell(string lie)
    {
        var file = _world.Files[_liar];
        var other = new SeededNote { Account = "hot", AwaitsLines = true };
        switch (lie)
        {
            case "note":
                Forge(LedgerRecord.Of(_firm with { Number = _firm.Number + 1 }, other, LedgerDatabase.Serializer));
                break;
            case "pages":
                for (var later = 1; later <= 6; later++)
                    Forge(LedgerRecord.Of(_firm with { Number = _firm.Number + later }, other, LedgerDatabase.Serializer));
                break;
            case "term":
                var founding = NotesOf(_liar)[0].ToNote(LedgerDatabase.Serializer);
                Forge(LedgerRecord.Of(new(_firm.Term + 1, 1), founding, LedgerDatabase.Serializer));
                break;
            case "claim":
                Forge(LedgerRecord.Claim(long.MaxValue));
                break;
            case "rewrite":
                file.RemoveAt(file.Count - 1);
                Forge(LedgerRecord.Of(_firm, other, LedgerDatabase.Serializer));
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
        var seals = new LedgerSeals(new(new()));
        var pieces = _world.Holders.Select(node => LedgerRecord.Of(seals.PieceFor(node)));
        file.AddRange(seals.Seal(end, [.. pieces, record]).Select(one => (one.Stored, one.End)));
    }
}
