using VaultGrid.Model.Certificates;
using VaultGrid.Testing.Tee;

namespace VaultGrid.Enclave.Tests;

/// <summary>Who is sent a share: not a node that fails the record's demand, and not one that was revoked meanwhile.</summary>
[Long]
public sealed class DemandedShareTests : IAsyncLifetime
{
    private const string Last = "1/4";
    private const KeyKind Kind = KeyKind.Ed25519;

    private SharedGrid _grid = null!;
    private TeeNodes _tee = null!;

    public async ValueTask InitializeAsync()
    {
        _grid = await SharedGrid.StartAsync(clusters: 1, nodesPerCluster: 4);
        _tee = new TeeNodes(id => _grid[id], _grid.Enclaves.Time);
    }

    public ValueTask DisposeAsync()
    {
        _tee.Dispose();
        return _grid.DisposeAsync();
    }

    [Fact]
    public async Task Nodes_that_meet_the_demand_make_a_key()
    {
        await DemandAsync();

        var made = await (await IntroduceAsync(_grid.Generate(Kind))).RunAsync();

        Assert.Equal(_grid.All, made.Done.Order());
    }

    [Fact]
    public async Task No_key_is_made_with_a_holder_that_does_not_meet_the_demand()
    {
        await DemandAsync(Last);

        var refused = await (await IntroduceAsync(_grid.Generate(Kind))).OpenAsync();

        Assert.All(_grid.All, id => Assert.Contains("node 1/4 doesn't meet", refused.Refusals[id].Detail, StringComparison.Ordinal));
        Assert.All(_grid.All, id => Assert.Null(_grid[id].Inside.FindCeremony(refused.Plan.Id)));
    }

    [Fact]
    public async Task Holder_that_the_silo_shows_only_later_is_sent_no_share()
    {
        await DemandAsync(Last);
        var ceremony = _grid.Generate(Kind);
        var all = await _grid.DirectoryAsync(ceremony.Plan.Members);
        ceremony = ceremony.With(ceremony.Plan, [.. all.SkipLast(1)]);
        ceremony.Silent.Add(Last);
        await (await IntroduceAsync(ceremony)).OpenAsync();
        var showing = new StepCeremonyCall(ceremony.Plan.Id, [], all, CeremonyProposal.None);
        foreach (var id in _grid.All.SkipLast(1))
            Assert.Null((await _tee.AskAsync(id, showing)).Refusal);

        Assert.Equal<byte>([0, 1, 2], await SealedToAsync(ceremony));
    }

    // They could be the only dealers that count, and so choose the key.
    [Theory, InlineData(CeremonyKind.Generate), InlineData(CeremonyKind.Refresh)]
    public async Task Ceremony_stops_if_the_silo_shows_more_such_holders_than_it_tolerates(CeremonyKind kind)
    {
        var ceremony = await CeremonyAsync(kind);
        await DemandAsync("1/3", Last);
        var all = await _grid.DirectoryAsync(ceremony.Plan.Members);
        Assert.Null((await _tee.AskAsync("1/1", await ceremony.OpeningAsync() with { Directory = [.. all.Take(2)] })).Refusal);

        var showing = new StepCeremonyCall(ceremony.Plan.Id, [], all, CeremonyProposal.None);

        Refused.With(RefusalCode.NodeUnattested, await _tee.AskAsync("1/1", showing), "debug");
        Refused.With(RefusalCode.NodeUnattested, await _grid["1/1"].TryAsync(new CeremonyStatusCall(ceremony.Plan.Id)), "debug");
    }

    // Whoever has a device key can complain: the host of a node that fails the demand, or a thief beside a node that meets it.
    [Theory]
    [InlineData(CeremonyKind.Refresh, true), InlineData(CeremonyKind.Reshare, true), InlineData(CeremonyKind.Generate, false)]
    public async Task Complaint_opens_no_share_under_a_demand(CeremonyKind kind, bool isDebug)
    {
        var ceremony = await CeremonyAsync(kind);
        await DemandAsync(isDebug ? [Last] : []);
        await IntroduceAsync(ceremony);

        Assert.False(await OpensAsync(ceremony, await ComplaintAsync(ceremony)));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Complaint_opens_a_share_unless_its_holder_is_revoked(bool isRevoked)
    {
        var ceremony = await CeremonyAsync(CeremonyKind.Refresh);
        var complaint = await ComplaintAsync(ceremony);
        if (isRevoked)
            await RevokeLastAsync();

        Assert.Equal(!isRevoked, await OpensAsync(ceremony, complaint));
    }

    [Theory, InlineData(CeremonyKind.Refresh), InlineData(CeremonyKind.Reshare)]
    public async Task One_holder_that_does_not_meet_the_demand_is_left_behind(CeremonyKind kind)
    {
        var ceremony = await CeremonyAsync(kind);
        await DemandAsync(Last);
        await IntroduceAsync(ceremony);
        ceremony.Silent.Add(Last);

        Assert.Equal<byte>([0, 1, 2], await SealedToAsync(await ceremony.OpenAsync()));
        Assert.Equal(_grid.All.SkipLast(1), ceremony.Done.Order());
    }

    [Fact]
    public async Task Refresh_does_not_begin_without_a_quorum_that_meets_the_demand()
    {
        var ceremony = await CeremonyAsync(CeremonyKind.Refresh);
        await DemandAsync("1/3", Last);

        await (await IntroduceAsync(ceremony)).OpenAsync();

        Assert.Contains("debug", ceremony.Refusals["1/1"].Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Share_is_not_repaired_for_a_node_that_does_not_meet_the_demand()
    {
        var repair = await CeremonyAsync(CeremonyKind.Repair);
        await DemandAsync(Last);
        var all = await _grid.DirectoryAsync(repair.Plan.Members);

        Refused.With(RefusalCode.NodeUnattested, await _tee.AskAsync("1/1", await repair.OpeningAsync()), "debug");

        // The same where the silo shows that node only after the opening.
        await _grid["1/1"].AskAsync(await repair.OpeningAsync() with { Directory = [.. all.Skip(1)] });
        var step = new StepCeremonyCall(repair.Plan.Id, [], all, CeremonyProposal.None);
        Refused.With(RefusalCode.NodeUnattested, await _grid["1/1"].TryAsync(step), "debug");
        Refused.With(RefusalCode.NodeUnattested, await _grid["1/1"].TryAsync(new CeremonyStatusCall(repair.Plan.Id)), "debug");
    }

    [Theory, InlineData(CeremonyKind.Generate), InlineData(CeremonyKind.Refresh), InlineData(CeremonyKind.Reshare)]
    public async Task Holder_that_is_revoked_after_the_opening_is_sent_no_more_shares(CeremonyKind kind)
    {
        var ceremony = await CeremonyAsync(kind);
        ceremony.Silent.Add(Last);
        ceremony.Tamper = (message, _) => message.Kind == CeremonyMessageKind.Share ? [] : [message];
        await ceremony.RunAsync();
        Assert.Contains(await SaidAsync(), message => message is { Kind: CeremonyMessageKind.Share, To: 3 });

        await RevokeLastAsync();

        Assert.Equal<byte>(
            [1, 2],
            (await SaidAsync()).Where(message => message.Kind == CeremonyMessageKind.Share).Select(message => message.To)
        );

        async Task<IReadOnlyList<CeremonyMessage>> SaidAsync() =>
            (await _grid["1/1"].AskAsync(new CeremonyStatusCall(ceremony.Plan.Id))).Messages;
    }

    [Fact]
    public async Task Holder_that_is_revoked_after_the_opening_is_not_repaired()
    {
        var repair = await CeremonyAsync(CeremonyKind.Repair);
        repair.Silent.Add(Last);
        await repair.OpenAsync();
        await RevokeLastAsync();

        Assert.Equal<byte>([1, 2], await SealedToAsync(repair));
    }

    // The places to which a secret is sent while the ceremony is carried.
    private static async Task<SortedSet<byte>> SealedToAsync(TestCeremony ceremony)
    {
        var places = new SortedSet<byte>();
        ceremony.Tamper = (message, _) =>
        {
            if (message.Kind is CeremonyMessageKind.Share or CeremonyMessageKind.RepairPart or CeremonyMessageKind.RepairSum)
                places.Add(message.To);
            return [message];
        };
        await ceremony.CarryAsync();
        return places;
    }

    // The last holder's complaint about the first dealer, for which it is brought a wrong share. No share arrives, so all stay at that
    // step.
    private async Task<CeremonyMessage> ComplaintAsync(TestCeremony ceremony)
    {
        var said = await _grid[Last].AskAsync(new SessionKeyCall());
        var point = SessionKeyStatement.Parse(said.Statement.Span, said.Signature).Value.PublicKey;
        var last = new CeremonyDirectory.Member(
            null!,
            default,
            P256PublicKey.Parse(point.Span).Value,
            Hash256.Sha256(point.Span),
            default,
            said
        );
        using var share = SecretBytes.Take([.. new byte[16], 1, .. new byte[15]]);
        var dealer = _grid["1/1"].Inside.State.Identity!.Key!;
        var wrong = CeremonyMail.Pack(ceremony.Plan.Hash(), CeremonyMessageKind.Share, 0, 3, last, share, dealer);
        CeremonyMessage? complaint = null;
        ceremony.Tamper = (message, receiver) =>
        {
            complaint = message.Kind == CeremonyMessageKind.Complaint ? message : complaint;
            return message switch
            {
                { Kind: CeremonyMessageKind.Share or CeremonyMessageKind.Complaint } => [],
                { Kind: CeremonyMessageKind.Dealing, From: 0 } when receiver == ceremony.Plan.Members[3] => [message, wrong],
                _ => [message],
            };
        };
        await (await ceremony.OpenAsync()).CarryAsync(proposals: 0);
        return Assert.IsType<CeremonyMessage>(complaint);
    }

    private async Task<bool> OpensAsync(TestCeremony ceremony, CeremonyMessage complaint)
    {
        var answer = await _grid["1/1"].AskAsync(new StepCeremonyCall(ceremony.Plan.Id, [complaint], [], CeremonyProposal.None));
        return answer.Messages.Any(message => message.Kind == CeremonyMessageKind.Opening);
    }

    private async Task<TestCeremony> CeremonyAsync(CeremonyKind kind)
    {
        if (kind == CeremonyKind.Generate)
            return _grid.Generate(Kind);
        var made = await _grid.Generate(Kind).RunAsync();
        return kind switch
        {
            CeremonyKind.Refresh => _grid.Refresh(made.Certified, _grid.RefreshRequest(made.Certified)),
            CeremonyKind.Reshare => _grid.Reshare(made.Certified, made.Evidence, _grid.All, faulty: 1),
            _ => _grid.Repair(made.Certified, Last, "1/1", "1/2"),
        };
    }

    private async Task DemandAsync(params string[] inDebugMode)
    {
        foreach (var id in _grid.All)
        {
            _tee.Put(id, _grid.Enclaves.Store(id));
            _tee[id].Machine.IsDebug = inDebugMode.Contains(id);
            _grid.Enclaves.Restart(id);
        }

        await _tee.DemandAsync(StandInDemand.For(_tee[Last].Machine));
    }

    // The first opening only makes each member say whose evidence it needs.
    private async Task<TestCeremony> IntroduceAsync(TestCeremony ceremony)
    {
        await ceremony.OpenAsync();
        foreach (var (id, refusal) in ceremony.Refusals)
        {
            Assert.Contains("its evidence hasn't come", refusal.Detail, StringComparison.Ordinal);
            await _tee.CarryAsync(id);
        }

        ceremony.Refusals.Clear();
        return ceremony;
    }

    private async Task RevokeLastAsync()
    {
        var (serial, now) = (
            Convert.FromHexString(_grid[Last].Inside.State.Certificate!.Serial.ToString()),
            _grid.Enclaves.Time.GetUtcNow()
        );
        var revocation = new AddAuthoritiesCall(new AuthorityBundle([], [_grid.Grid.Clusters[0].List(2, now, (serial, now))]).ToBytes());
        foreach (var id in _grid.All.SkipLast(1))
            await _grid[id].AskAsync(revocation);
    }
}
