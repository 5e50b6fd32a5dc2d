namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Mishaps give a ledger a second key, and nobody lies.</summary>
public sealed class SecondSealKeyTests
{
    private readonly LedgerWorld _world = new(0);

    private ImmutableArray<NodeId> Holders => _world.Holders;

    [Fact]
    public void A_long_file_that_was_trusted_once_counts_for_the_next_empty_database()
    {
        Write(Bootstrap(Holders), entries: 50);
        LoseAllButFirst();
        var committed = Write(Bootstrap(Holders));

        AssertFinds(new(_world) { CutOff = [Holders[2]] }, committed);
    }

    [Fact]
    public void A_founder_that_came_second_goes_on_with_the_key_that_all_holders_have()
    {
        var second = new LedgerDatabase(_world) { CutOff = [.. Holders[1..]] };
        _world.Run(() => second.Log.BootstrapAsync(Holders));
        Bootstrap(Holders);
        second.CutOff = [Holders[2]];
        var committed = Write(second);

        AssertFinds(new(_world) { CutOff = [Holders[0]] }, committed);
    }

    [Fact]
    public void Accepted_lacks_salvage_the_last_old_holder_that_returns_after_a_bootstrap()
    {
        var committed = Write(Bootstrap(Holders));
        LoseAllButFirst();
        var database = Bootstrap(Holders[1..]);
        database.CutOff = [];
        _world.Run(() => database.Log.CatchUpFollowersAsync(Holders));
        Assert.Empty(database.Log.Replica.State.Strays);

        _world.Run(database.Log.AcceptLogsWithoutMacsAsync);
        _world.Run(() => database.Log.CatchUpFollowersAsync(Holders));

        Assert.Equal(committed, Assert.Single(database.Log.Replica.State.Strays));
    }

    [Fact]
    public void Accepted_lacks_give_an_old_backup_what_the_last_holder_logged_under_another_key()
    {
        var backup = Bootstrap(Holders);
        LoseAllButFirst();
        var committed = Write(Bootstrap(Holders[..1]));
        backup.Restart();
        _world.Run(() => backup.Log.ReadAsync());

        _world.Run(backup.Log.AcceptLogsWithoutMacsAsync);

        AssertFinds(backup, committed);
    }

    private LedgerDatabase Bootstrap(ImmutableArray<NodeId> reached)
    {
        var database = new LedgerDatabase(_world) { CutOff = [.. Holders.Except(reached)] };
        _world.Run(() => database.Log.FindExistingLogAsync(Holders));
        _world.Run(database.Log.AcceptLogsWithoutMacsAsync);
        _world.Run(async () => await database.ApplyAsync((await database.Log.BootstrapAsync(reached)).Value));
        return database;
    }

    private NotePlace Write(LedgerDatabase database, int entries = 1)
    {
        var written = Enumerable.Repeat(new SeededNote { Account = "hot" }, entries);
        _world.Run(database.Log.BecomeLeaderAsync);
        _world.Run(async () => await database.ApplyAsync((await database.Log.AppendAsync(written)).Value));
        return database.Log.Replica.State.Taken;
    }

    private void LoseAllButFirst()
    {
        foreach (var lost in Holders[1..])
            _world.Files[lost].Clear();
    }

    private void AssertFinds(LedgerDatabase database, NotePlace committed) =>
        _world.Run(async () => Assert.Contains(committed, await database.ApplyAsync((await database.Log.ReadAsync()).Value)));
}
