namespace VaultGrid.Enclave.Tests;

/// <summary>Site 4 divides the holders as coordinator, uses its own holder's words where they help, and falls silent.</summary>
[Long]
public sealed class SilentLiarTests : IAsyncLifetime
{
    private static readonly string[] Honest = SiteGrid.Holders[..3];

    private SiteGrid _sites = null!;
    private TestCeremony _key = null!;

    private SharedGrid Shared => _sites.Shared;

    public async ValueTask InitializeAsync()
    {
        _sites = await SiteGrid.StartAsync();
        _key = await _sites.KeyAsync();
    }

    public ValueTask DisposeAsync() => _sites.DisposeAsync();

    [Theory, InlineData(false), InlineData(true)]
    public async Task Request_that_no_honest_holder_voted_in_is_ended_and_the_liar_is_removed(bool isResharing)
    {
        var spoiled = await DivideAsync(isResharing, voters: 0);

        Assert.True(await Shared.WithdrawAsync(spoiled));

        await _sites[1].RefusesAsync(RefusalCode.StateConflict, await spoiled.OpeningAsync(), "have another one approved");
        await RemoveAsync(_key.Certified);
    }

    [Theory, InlineData(false, 1), InlineData(false, 2), InlineData(true, 1), InlineData(true, 2)]
    public async Task Version_that_may_be_certified_is_finished_and_the_liar_is_removed(bool isResharing, int voters)
    {
        var spoiled = await DivideAsync(isResharing, voters);

        // The third site has entered nothing yet that a restart would keep.
        Assert.NotEqual(default(Hash256), await Shared.SettleAsync(spoiled) ?? default);
        Shared.Enclaves.Restart("3/1");
        await _sites[3].RefusesAsync(RefusalCode.StateConflict, await spoiled.OpeningAsync(), "settling");
        await _sites[3]
            .RefusesAsync(RefusalCode.StateConflict, await _sites.Refresh(_key.Certified, 3).OpeningAsync(), "agreed on the next");
        await Shared.SettleAsync(spoiled);
        await spoiled.RecoverAsync();
        Assert.Empty((await spoiled.CarryAsync()).Done);

        // The liar can't close what the third site has adopted.
        await _sites[3].RefusesAsync(RefusalCode.StateConflict, new CloseCeremonyCall(spoiled.Plan.Id));
        Assert.Contains("3/1", (await Shared.Help(spoiled, "3/1", "1/1", "2/1").RunAsync()).Done);
        await spoiled.RecoverAsync();
        Assert.Equal(Honest, (await spoiled.CarryAsync()).Done);
        Assert.Empty(spoiled.Culprits);
        await RemoveAsync(spoiled.Certified);
    }

    [Fact]
    public async Task Holder_adopts_only_the_chosen_version_and_new_holders_only_with_its_own_sites_approval()
    {
        var spoiled = await DivideAsync(isResharing: true, voters: 2, isThirdAway: true);
        var unapproved = await _sites.ApprovedByAsync(spoiled, 1, 2);
        unapproved.Silent.Add("4/1");
        await Shared.SettleAsync(unapproved);
        var (opening, without) = (await spoiled.OpeningAsync(), await unapproved.OpeningAsync());
        var chosen = (await _sites[1].AskAsync(new SettleCeremonyCall(opening, []))).Sealed!;

        await _sites[3].RefusesAsync(RefusalCode.SessionMismatch, new SettleCeremonyCall(opening, [], _key.Certified.Version), "agreed on");
        await _sites[3].RefusesAsync(RefusalCode.ApprovalQuorum, new SettleCeremonyCall(without, [], chosen));

        // The liar gives another ceremony the chosen one's id.
        var repair = Shared.Repair(_key.Certified, "1/1", "2/1", "3/1").Plan with { Id = spoiled.Plan.Id };
        await _sites[3].AskAsync(await new TestCeremony(Shared, repair, null).OpeningAsync());
        await _sites[3].AskAsync(new SettleCeremonyCall(opening, [], chosen));
        Assert.Equal(CeremonyStage.Acknowledging, (await _sites[3].AskAsync(opening)).Stage);
    }

    [Fact]
    public async Task Holder_that_withdrew_under_an_earlier_program_supports_no_version()
    {
        var spoiled = await DivideAsync(isResharing: false, voters: 2, isThirdAway: true);
        using (var mark = new Protocols.SavedState([1], SecretBytes.Random(1)))
        using (var withdrawal = CeremonySnapshot.Write(await spoiled.OpeningAsync(), _sites.Grid.Now, [], mark))
            CorePort.Field<JournalFolder>(_sites[3].Inside.Ceremonies, "_journals").Keep(withdrawal).Dispose();
        Shared.Enclaves.Restart("3/1");

        Assert.Null(await Shared.SettleAsync(spoiled));

        await _sites[3].RefusesAsync(RefusalCode.StateConflict, await spoiled.OpeningAsync());
    }

    [Fact]
    public async Task Settled_requests_take_no_slot_that_the_liars_removal_needs()
    {
        for (var ended = 0; ended < JournalFolder.Capacity; ended++)
            _ = await _sites[1].AskAsync(new SettleCeremonyCall(await _sites.Refresh(_key.Certified, 1, 2, 3, 4).OpeningAsync(), []));
        Shared.Enclaves.Restart("1/1");

        await RemoveAsync(_key.Certified);
    }

    [Fact]
    public async Task Word_and_its_journal_have_the_bytes_that_the_manual_gives()
    {
        var spoiled = _sites.Refresh(_key.Certified, 1, 2, 3, 4);
        var (plan, opening, outcome) = (spoiled.Plan, await spoiled.OpeningAsync(), Hash256.Sha256("version"u8));
        var word = SignedWords.Sign(plan, new(new(1), Protocols.Refresh.SettlementStep.Committed, 258, outcome), _sites[1].Inside.State);
        byte[] about = [.. plan.Key.AsSpan(), .. plan.Version.AsSpan(), .. plan.Request.AsSpan()];
        Assert.Equal([.. "VaultGrid/v1/settlement\0"u8, .. about, 4, 0, 0, 1, 2, .. outcome.AsSpan()], word.Statement.ToArray());

        using var mark = new Protocols.SavedState([2], SecretBytes.Take([9]));
        using var without = CeremonySnapshot.Write(opening, DateTimeOffset.UnixEpoch, [], mark);
        using var snapshot = CeremonySnapshot.Write(opening, DateTimeOffset.UnixEpoch, [], mark, words: [word]);
        var words = new WireWriter().U32(1).Bytes(word.Statement.Span).Bytes(word.Certificate.Span).Bytes(word.Signature.Span).ToArray();
        Assert.Equal([3, .. without.Span[5..^1], .. words, 9], snapshot.Span[4..].ToArray());
    }

    // Sites 1, 2 and 4 seal a version, and some of them vote. Site 3 gets no further than dealing, and is halted.
    private async Task<TestCeremony> DivideAsync(bool isResharing, int voters, bool isThirdAway = false)
    {
        var spoiled = isResharing
            ? await _sites.ReshareAsync(_key.Certified, _key.Evidence, SiteGrid.Holders, 1, 2, 3, 4)
            : _sites.Refresh(_key.Certified, 1, 2, 3, 4);
        spoiled.Tamper = (message, to) =>
            TestCeremony.IsVote(message)
            || (message.Kind == CeremonyMessageKind.Vote && to.Node.Cluster.Number > voters)
            || (message.Kind == CeremonyMessageKind.Share && to.Node.Cluster.Number == 3)
                ? []
                : [message];
        if (isThirdAway)
            spoiled.Silent.Add("3/1");
        await spoiled.RunAsync();
        if (!isThirdAway)
            await _sites[3].AskAsync(new SettleCeremonyCall(await spoiled.OpeningAsync(), []));

        spoiled.Tamper = null;
        spoiled.Silent.Clear();
        spoiled.Silent.Add("4/1");
        foreach (var node in Honest)
            Shared.Enclaves.Restart(node);
        Assert.True(await Shared.SignsAsync(KeyKind.Ed25519, _key.Certified, "1/1", "3/1"));
        return spoiled;
    }

    private async Task RemoveAsync(CertifiedVersion current)
    {
        var removal = await _sites.ReshareAsync(current, _key.Evidence, Honest, 1, 2, 3);
        removal.Silent.Add("4/1");
        Assert.Equal(Honest, (await removal.RunAsync()).Done);
        Assert.True(await Shared.SignsAsync(KeyKind.Ed25519, removal.Certified, "2/1", "3/1"));
    }
}
