using VaultGrid.Client;

namespace VaultGrid.Enclave.Tests;

/// <summary>At one site, a client pins a shared key's new policy only on the statements of more holders than can lie.</summary>
[Long]
public sealed class PinnedPolicyTests : IAsyncDisposable
{
    private static readonly ClusterId[] Home = [new(1)];

    private SharedGrid _grid = null!;
    private TestCeremony _key = null!;
    private ShownSites _shown = null!;
    private GridVerifier _verifier = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private KeyPolicy First => HolderSite.PolicyOf(_key);

    private DocumentPin? Pinned => _verifier.Pins.Current.For(Home[0]).Keys.SingleOrDefault()?.Policy;

    public ValueTask DisposeAsync() => _grid.DisposeAsync();

    [Theory, InlineData(3, 1), InlineData(4, 1), InlineData(5, 2)]
    public async Task Liars_pin_no_policy_whatever_they_say_of_holders_and_whoever_is_hidden(int holders, int faulty)
    {
        await StartAsync(holders, faulty);
        var loose = StackedChanges.On(First, _key.Key, _grid.Grid).Last;
        var liars = Nodes(1, faulty);
        Lie(liars, loose);

        Refused.With(RefusalCode.GridUnverified, await VerifyAsync(loose), "too few holders");
        _shown.Silent.UnionWith(Nodes(faulty + 1, holders - faulty));
        Refused.With(RefusalCode.GridUnavailable, await VerifyAsync(loose), "too few holders");
        Assert.Null(Pinned);

        // The liar answers first, and addresses depend on no policy.
        _shown.Silent.Clear();
        Assert.Null((await _verifier.GetExtendedKeyAsync(_key.Key, Home, DerivationPath.Master, Cancellation)).Refusal);
        Assert.Equal(new DocumentPin(1, First.Hash()), Pinned);
    }

    [Theory, InlineData(3, 1), InlineData(5, 2)]
    public async Task Liars_pin_no_deletion(int holders, int faulty)
    {
        await StartAsync(holders, faulty);
        var next = First.Next();
        var request = RequestDocument.Parse((await ChangeAsync(next, Nodes(1, holders))).Request.Span).Value;
        foreach (var liar in Nodes(1, faulty))
            _shown.NodeLies[liar] = stated => new StatedKey(stated.Birth, KeyStanding.Deleted);

        _ = await _verifier.ConfirmAsync(request, SiteVerifierTests.Done(request) with { Document = next.ToUtf8() }, Cancellation);

        Assert.False(_verifier.Pins.Current.For(Home[0]).Keys.Single().Deleted);
    }

    [Fact]
    public async Task Liar_gives_the_pinned_policy_no_higher_number()
    {
        await StartAsync(3, 1);
        _shown.NodeLies[NodeId.Parse("1/1")] = stated => stated with { PolicyNumber = 99 };

        Assert.Equal(1UL, (await VerifyAsync(First)).Value.PolicyNumber);
    }

    [Fact]
    public async Task Two_liars_are_too_few_after_a_resharing_to_a_higher_f()
    {
        await StartAsync(3, 1, nodes: 5);
        await _grid.Reshare(_key.Certified, _key.Evidence, _grid.All, 2).RunAsync();
        var loose = StackedChanges.On(First, _key.Key, _grid.Grid).Last;
        Lie(Nodes(1, 2), loose);
        _shown.Silent.UnionWith(Nodes(3, 3));

        Refused.With(RefusalCode.GridUnavailable, await VerifyAsync(loose), "too few holders");
    }

    [Fact]
    public async Task Two_liars_hide_no_cluster_of_a_key_with_five_holders()
    {
        await StartAsync(5, 2, nodes: 2, clusters: 3);
        Assert.Null((await _verifier.VerifyPolicyAsync(_key.Key, [new(2), new(1), new(3)], First, Cancellation)).Refusal);
        Assert.Null((await _verifier.VerifyPolicyAsync(_key.Key, [new(3), new(1), new(2)], First, Cancellation)).Refusal);
        var loose = StackedChanges.On(First, _key.Key, _grid.Grid).Last;
        Lie(Nodes(1, 2), loose);
        _shown.Down.UnionWith([2, 3]);

        Refused.With(RefusalCode.GridUnavailable, await VerifyAsync(loose), "too few holders");
    }

    [Theory, InlineData(3), InlineData(4)]
    public async Task Two_holders_pin_a_new_policy_and_then_one_is_enough(int holders)
    {
        await StartAsync(holders, 1);
        var next = First.Next();
        await ChangeAsync(next, Nodes(1, 2));
        _shown.Silent.UnionWith(Nodes(3, holders - 2));

        Assert.Null((await VerifyAsync(next)).Refusal);
        var asked = _shown.Questions;
        Assert.Null((await VerifyAsync(next)).Refusal);

        Assert.Equal((new DocumentPin(2, next.Hash()), asked + 1), (Pinned, _shown.Questions));
    }

    [Fact]
    public async Task Client_that_missed_a_resharing_to_other_nodes_and_a_lower_f_follows_the_policy()
    {
        await StartAsync(5, 2, nodes: 7);
        var reshared = await _grid.Reshare(_key.Certified, _key.Evidence, ["1/5", "1/6", "1/7"], 1).RunAsync();
        var asked = await reshared.OpeningAsync();
        foreach (var former in Nodes(1, 4))
            await _grid[former].AskAsync(new LearnVersionCall(reshared.Certified, null, asked.Request, asked.Approvals));
        var next = First.Next();
        await ChangeAsync(next, Nodes(6, 2));
        _shown.Silent.UnionWith(Nodes(5, 1));

        Assert.Null((await VerifyAsync(next)).Refusal);
    }

    [Fact]
    public async Task Confirmation_of_a_change_pins_what_the_honest_holders_state()
    {
        await StartAsync(3, 1);
        var next = First.Next();
        var request = RequestDocument.Parse((await ChangeAsync(next, Nodes(1, 3))).Request.Span).Value;
        Lie(Nodes(3, 1), StackedChanges.On(First, _key.Key, _grid.Grid).Last);

        _ = (await _verifier.ConfirmAsync(request, SiteVerifierTests.Done(request) with { Document = next.ToUtf8() }, Cancellation)).Value;

        Assert.Equal(new DocumentPin(2, next.Hash()), Pinned);
    }

    private static NodeId[] Nodes(int first, int count) => [.. Enumerable.Range(first, count).Select(index => NodeId.Parse($"1/{index}"))];

    private async Task StartAsync(int holders, int faulty, int? nodes = null, int clusters = 1)
    {
        _grid = await SharedGrid.StartAsync(clusters, nodes ?? holders);
        foreach (var members in _grid.All.Select(id => _grid[id]).GroupBy(node => node.Id.Cluster))
            await Pinning.PinAsync([.. members]);
        var like = _grid.Generate(KeyKind.Taproot, faulty, nodes: _grid.All.Take(holders));
        var asked = await like.OpeningAsync();
        var request = (GenerateKeyRequest)RequestDocument.Parse(asked.Request.Span).Value.Request;
        var devices = NamedDevices.Of(like.Plan.Members.Select(member => member.Device));
        var approved = _grid.Grid.Approved(request with { Devices = devices }, asked.Document.ToArray());
        _key = await new TestCeremony(_grid, like.Plan with { Request = Hash256.Sha256(approved.Request.Span) }, approved).RunAsync();
        _shown = ShownSites.Of(_grid, _key.Evidence);
        _verifier = _shown.Verifier(new GridPins(PinSet.Of(_grid.Grid.AdminPolicy.Hash())));
    }

    // They also say that they are all the holders there are.
    private void Lie(NodeId[] liars, KeyPolicy policy)
    {
        foreach (var liar in liars)
            _shown.NodeLies[liar] = stated =>
                stated with
                {
                    Policy = policy.Hash(),
                    PolicyNumber = policy.Number,
                    Holders = liars,
                    Clusters = Home,
                    Needed = (uint)liars.Length,
                };
    }

    private async Task<PerformCall> ChangeAsync(KeyPolicy next, NodeId[] at)
    {
        var change = _grid.Grid.Approved(_grid.Grid.ChangePolicy(_key.Key, First, next), next.ToUtf8());
        foreach (var node in at)
            await _grid[node].AskAsync(change);
        return change;
    }

    private Task<Outcome<StatedKey>> VerifyAsync(KeyPolicy policy) => _verifier.VerifyPolicyAsync(_key.Key, Home, policy, Cancellation);
}
