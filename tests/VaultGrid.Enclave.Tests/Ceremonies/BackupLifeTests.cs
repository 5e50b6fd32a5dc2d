namespace VaultGrid.Enclave.Tests;

/// <summary>However often a backup is tested or restored, no device gets a second share of it.</summary>
public sealed class BackupLifeTests(ResharingSite site) : IClassFixture<ResharingSite>
{
    private const KeyKind Kind = KeyKind.Ed25519;

    private static readonly string[] Old = ["1/1", "1/2", "1/3"],
        Moved = ["1/1", "1/2", "1/4"];

    private SharedGrid Shared => site.Shared;

    [Theory]
    [InlineData(true), InlineData(false)]
    public async Task Second_restore_gives_no_node_a_second_share(bool firstEnds)
    {
        var key = await NewKeyAsync();
        var first = key.Restore(await key.ApprovedAsync(key.Request(["1/2", "1/3", "1/4"], ["1/2", "1/4"]), [2, 1]));
        await (firstEnds ? first.RunAsync() : first.OpenAsync());
        Shared.Enclaves.Restart("1/2");
        Shared.Enclaves.Restart("1/4");

        var second = await key.RestoreAsync(key.Request(Moved, ["1/2", "1/4"]) with { ShareVersion = 101 }, 2, 3);

        Assert.Null(second.Coordinator.Certified);
        Assert.All(["1/2", "1/4"], node =>
            Assert.Contains("node 1/4 has had share 1", second.FirstRefusals[node].Detail, StringComparison.Ordinal)
        );
        Assert.Equal([Opening(key, 1, "1/4")], await RememberedAsync(key, "1/3"));
        var same = await key.RestoreAsync(key.Request(["1/2", "1/3", "1/4"], ["1/3", "1/4"]) with { ShareVersion = 102 }, 3, 1);
        Assert.True(await Shared.SignsAsync(Kind, same.Certified, "1/2", "1/4"));
    }

    [Fact]
    public async Task Restore_without_approvals_binds_no_node_to_a_share()
    {
        var key = await NewKeyAsync();
        var approved = await key.ApprovedAsync(key.Request(Moved, ["1/2", "1/4"]), [2, 3]);

        await key.Restore(approved with { Approvals = [approved.Approvals[0]] }).RunAsync();

        Assert.Empty(await RememberedAsync(key, "1/4"));
    }

    [Fact]
    public async Task Outdated_backup_is_tested_in_no_removed_node_and_still_restores()
    {
        var key = await NewKeyAsync();
        var reshared = await Shared.Reshare(key.Certified, key.Evidence, Moved, 1).RunAsync();
        await Shared["1/3"].AskAsync(new LearnVersionCall(reshared.Certified, null, default, []));

        await Shared["1/3"].RefusesAsync(RefusalCode.StateConflict, await TestAsync(key, 3, "1/3"), "is no holder");
        await Shared["1/4"].RefusesAsync(RefusalCode.StateConflict, await TestAsync(key, 3, "1/4"), "isn't tested there");
        await Shared["1/1"].AskAsync(await TestAsync(key, 1, "1/1"));
        Assert.Equal(Moved, (await key.RestoreAsync(key.Request(Moved, ["1/1", "1/4"]), 1, 3)).Done);
    }

    [Fact]
    public async Task Old_share_is_opened_neither_for_a_new_device_nor_under_a_higher_f()
    {
        var key = await NewKeyAsync();
        var backup = ShareBackup.Parse(key.Shares[0].Statement.Span).Value;
        var refreshed = key.Certified.Version with { Number = 2 };
        var successor = Shared.Holder("1/1") with { Device = key.Key };

        Assert.Null(BackupLife.CheckOpener(backup, Shared.Holder("1/1"), refreshed).Refusal);
        Assert.NotNull(BackupLife.CheckOpener(backup, Shared.Holder("1/1"), refreshed with { Faulty = 2 }).Refusal);
        Assert.NotNull(BackupLife.CheckOpener(backup, successor, refreshed).Refusal);
    }

    [Fact]
    public async Task Dealers_are_found_wherever_some_can_be_and_none_gets_a_second_share()
    {
        var key = await NewKeyAsync();
        string[] nodes = [.. Old, "1/4", "1/5"];
        var cases =
            from fourth in Enumerable.Range(0, 4)
            from fifth in Enumerable.Range(0, 4)
            from files in Subsets<byte>([1, 2, 3])
            from holders in Subsets(nodes)
            select (Had: nodes.Zip([1, 2, 3, fourth, fifth]).ToDictionary(), files, holders);

        foreach (var (had, files, holders) in cases)
        {
            var earlier = nodes[3..].Where(node => had[node] > 0).Select(node => Opening(key, (byte)had[node], node));
            var chosen = RestoreDealers.Choose(key.Certified.Version, files, [.. holders.Select(Shared.Holder)], earlier);

            var allowed = files
                .SelectMany(share => holders.Where(node => had[node] == 0 || had[node] == share), ValueTuple.Create)
                .ToList();
            var isPossible = allowed.Exists(one => allowed.Exists(other => one.Item1 != other.Item1 && one.Item2 != other.Item2));
            Assert.All(chosen, pair => Assert.Contains((pair.Share, $"{pair.Node}"), allowed));
            Assert.Equal(isPossible, chosen is [var first, var second] && first.Share != second.Share && first.Node != second.Node);
        }
    }

    [Fact]
    public async Task Share_is_backed_up_without_approvals_also_for_a_quorum_of_one()
    {
        var policy = Shared.Policy(Kind, site.NextName()) with { Quorum = 1 };

        var key = await BackedUpKey.OfAsync(Shared, (await Shared.Generate(Kind, 1, policy, Old).RunAsync()).Certified);

        Assert.Equal(1, ShareBackup.Parse(key.Shares[0].Statement.Span).Value.Quorum);
    }

    private static IEnumerable<T[]> Subsets<T>(T[] all) =>
        Enumerable.Range(0, 1 << all.Length).Select(bits => all.Where((_, place) => (bits & (1 << place)) != 0).ToArray());

    private Task<BackedUpKey> NewKeyAsync() => BackedUpKey.MakeAsync(Shared, Kind, site.NextName(), Old);

    private ShareOpening Opening(BackedUpKey key, byte share, string node) => new(key.Certified.Version.Hash(), share, Shared.Holder(node));

    private async Task<IReadOnlyList<ShareOpening>> RememberedAsync(BackedUpKey key, string node)
    {
        var said = await Shared[node].AskAsync(new VerifyBackupCall(new OpeningsQuestion(key.Certified.Version.Hash()).ToBytes()));
        return ShareOpenings.Parse(said.Statement.Span).Value.All;
    }

    private async Task<VerifyBackupCall> TestAsync(BackedUpKey key, int share, string node)
    {
        var backup = ShareBackup.Parse(key.Shares[share - 1].Statement.Span).Value;
        var session = SessionKeyStatement.Parse((await Shared[node].AskAsync(new SessionKeyCall())).Statement.Span, default).Value;
        var pieces = key.Openers.Select((admin, place) => AdminPiece.Open(backup.Pieces, backup.Header(), admin, place, session));
        return new VerifyBackupCall(new RestoreDocument(key.Shares[share - 1], [.. pieces]).ToBytes());
    }
}
