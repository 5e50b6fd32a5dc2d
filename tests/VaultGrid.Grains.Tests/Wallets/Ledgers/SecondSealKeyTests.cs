namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Mishaps give a ledger a second key, and nobody lies.</summary>
public sealed class SecondSealKeyTests
{
    private readonly LedgerWorld _world = new(0);

    private ImmutableArray<NodeId> Holders => _world.Holders;

    [Fact]
    public void A_long_file_that_was_believed_once_counts_for_the_next_empty_database()
    {
        Write(Found(Holders), notes: 50);
        LoseAllButFirst();
        var firm = Write(Found(Holders));

        AssertFinds(new(_world) { CutOff = [Holders[2]] }, firm);
    }

    [Fact]
    public void A_founder_that_came_second_goes_on_with_the_key_that_all_holders_have()
    {
        var second = new LedgerDatabase(_world) { CutOff = [.. Holders[1..]] };
        _world.Run(() => second.Log.FoundAsync(Holders));
        Found(Holders);
        second.CutOff = [Holders[2]];
        var firm = Write(second);

        AssertFinds(new(_world) { CutOff = [Holders[0]] }, firm);
    }

    [Fact]
    public void Accepted_lacks_salvage_the_last_old_holder_that_returns_after_a_founding()
    {
        var firm = Write(Found(Holders));
        LoseAllButFirst();
        var database = Found(Holders[1..]);
        database.CutOff = [];
        _world.Run(() => database.Log.VisitAsync(Holders));
        Assert.Empty(database.Log.Replica.State.Strays);

        _world.Run(database.Log.BelieveAsync);
        _world.Run(() => database.Log.VisitAsync(Holders));

        Assert.Equal(firm, Assert.Single(database.Log.Replica.State.Strays));
    }

    [Fact]
    public void Accepted_lacks_give_an_old_backup_what_the_last_holder_noted_under_another_key()
    {
        var backup = Found(Holders);
        LoseAllButFirst();
        var firm = Write(Found(Holders[..1]));
        backup.Restart();
        _world.Run(() => backup.Log.ReadAsync());

        _world.Run(backup.Log.BelieveAsync);

        AssertFinds(backup, firm);
    }

    private LedgerDatabase Found(ImmutableArray<NodeId> reached)
    {
        var database = new LedgerDatabase(_world) { CutOff = [.. Holders.Except(reached)] };
        _world.Run(() => database.Log.SearchAsync(Holders));
        _world.Run(database.Log.BelieveAsync);
        _world.Run(async () => await database.TakeAsync((await database.Log.FoundAsync(reached)).Value));
        return database;
    }

    private NotePlace Write(LedgerDatabase database, int notes = 1)
    {
        var written = Enumerable.Repeat(new SeededNote { Account = "hot" }, notes);
        _world.Run(database.Log.LeadAsync);
        _world.Run(async () => await database.TakeAsync((await database.Log.AppendAsync(written)).Value));
        return database.Log.Replica.State.Taken;
    }

    private void LoseAllButFirst()
    {
        foreach (var lost in Holders[1..])
            _world.Files[lost].Clear();
    }

    private void AssertFinds(LedgerDatabase database, NotePlace firm) =>
        _world.Run(async () => Assert.Contains(firm, await database.TakeAsync((await database.Log.ReadAsync()).Value)));
}
