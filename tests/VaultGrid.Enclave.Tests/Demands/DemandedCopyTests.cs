using VaultGrid.Model.Tee;
using VaultGrid.Testing.Tee;

namespace VaultGrid.Enclave.Tests;

/// <summary>Node 1/1 holds a key, and node 1/2 asks for a copy under a record that demands a TEE.</summary>
[Long]
public sealed class DemandedCopyTests : IAsyncDisposable
{
    private const string Holder = "1/1";
    private const string Joiner = "1/2";

    private readonly ThresholdGrid _grid = new(clusters: 1, nodesPerCluster: 2);
    private readonly TeeNodes _tee;

    public DemandedCopyTests() => _tee = new TeeNodes(id => _grid[id], _grid.Time);

    public ValueTask DisposeAsync()
    {
        _tee.Dispose();
        return _grid.DisposeAsync();
    }

    [Theory, InlineData(TeeKind.Snp), InlineData(TeeKind.Tdx), InlineData(TeeKind.Sgx)]
    public async Task Node_that_meets_the_demand_gets_the_key(TeeKind kind)
    {
        await StartAsync(kind);

        var released = await _tee.AskAsync(Holder, await ReleaseAsync());

        Assert.Equal(KeyId.Parse("treasury"), (await _tee.AskAsync(Joiner, new AcceptCall(released.Value))).Value.KeyId);
    }

    // Its host may have chosen that key, and dated its birth at any time while the request was valid.
    [Fact]
    public async Task New_key_is_not_taken_from_a_node_that_does_not_meet_the_demand()
    {
        await StartAsync();
        _grid.Time.Advance(TimeSpan.FromHours(2));
        await _tee.DemandAsync(StandInDemand.For(_tee[Joiner].Machine));
        _tee[Holder].Machine.IsDebug = true;
        var released = await _tee.AskAsync(Holder, await ReleaseAsync());

        Refused.With(RefusalCode.NodeUnattested, await _tee.AskAsync(Joiner, new AcceptCall(released.Value)), "node 1/1 doesn't meet");
        Assert.Empty(_grid[Joiner].Inside.State.Keys.All);
    }

    [Fact]
    public async Task Key_from_before_the_demand_is_taken_from_any_member()
    {
        await StartAsync(pause: TimeSpan.FromHours(2));
        _tee[Holder].Evidence = _ => null;
        var released = await _tee.AskAsync(Holder, await ReleaseAsync());

        Assert.Equal(KeyId.Parse("treasury"), (await _grid[Joiner].AskAsync(new AcceptCall(released.Value))).KeyId);
    }

    [Theory]
    [InlineData("no evidence of a TEE")]
    [InlineData("lets the host debug it")]
    [InlineData("its firmware is snp:firmware=milan:1.2.3.7")]
    [InlineData("its firmware is snp:firmware=milan:1.2.3.6")]
    [InlineData("which isn't listed")]
    [InlineData("the collateral has no certificate")]
    [InlineData("made for another node, key or question")]
    public async Task Node_that_does_not_meet_the_demand_gets_no_key(string why)
    {
        await StartAsync();
        var (host, machine) = (_tee[Joiner], _tee[Joiner].Machine);
        var others = Model.Attestation.Parse((await _grid[Holder].AskAsync(new AttestCall(new byte[32]))).Statement.Span).Value;
        Action spoil = why switch
        {
            "no evidence of a TEE" => () => host.Evidence = _ => null,
            "lets the host debug it" => () => machine.IsDebug = true,
            [.., '7'] => () => machine.Microcode = 7,
            [.., '6'] => () => host.SealedTcb = 0x0603_0000_0000_0201,
            "which isn't listed" => () => machine.Measurement = new byte[48],
            "the collateral has no certificate" => () => machine.GivesCertificates = false,
            _ => () => host.Evidence = _ => others.Tee!.Evidence.ToArray(),
        };
        spoil();

        Refused.With(RefusalCode.NodeUnattested, await _tee.AskAsync(Holder, await ReleaseAsync()), why);
    }

    [Fact]
    public async Task Collateral_may_come_from_the_silo()
    {
        await StartAsync();
        _tee[Joiner].Machine.GivesCertificates = false;
        ReadOnlyMemory<byte>[] files = [new byte[] { 1, 2, 3 }, .. _tee[Joiner].Machine.Collateral()];

        var released = await _tee.AskAsync(Holder, await ReleaseAsync(), async (call, node) =>
            await node.AskAsync(call with { Collateral = files })
        );

        Assert.Null(released.Refusal);
    }

    [Theory]
    [InlineData("it gave no attestation")]
    [InlineData("of another device")]
    [InlineData("the signature of the device key")]
    [InlineData("an old challenge, or another enclave's")]
    public async Task Silo_cannot_stand_in_for_the_node(string why)
    {
        await StartAsync();

        var released = await _tee.AskAsync(Holder, await ReleaseAsync(), async (call, node) => why switch
            {
                "it gave no attestation" => null,
                "of another device" => await _grid[Holder].AskAsync(call),
                "the signature of the device key" => await node.AskAsync(call) with
                {
                    Signature = (await _grid[Holder].AskAsync(call)).Signature,
                },
                _ => await node.AskAsync(new AttestCall(new byte[32])),
            });

        Refused.With(RefusalCode.NodeUnattested, released, why);
    }

    [Fact]
    public async Task Evidence_of_before_a_downgrade_does_not_cover_the_next_session_key()
    {
        await StartAsync();
        SignedStatement? before = null;
        Assert.Null((await _tee.AskAsync(Holder, await ReleaseAsync(), async (call, node) => before = await node.AskAsync(call))).Refusal);
        _tee[Joiner].Machine.Microcode = 7;
        _grid.Restart(Joiner);

        var released = await _tee.AskAsync(Holder, await ReleaseAsync(), (_, _) => Task.FromResult(before));

        Refused.With(RefusalCode.NodeUnattested, released, "doesn't name the key");
    }

    [Fact]
    public async Task Thief_of_the_device_key_gets_no_key_by_the_evidence_of_the_true_enclave()
    {
        await StartAsync();
        var (honest, device) = ((await ReleaseAsync()).Joiner, _grid[Joiner].Inside.State.Identity!.Key!);
        var join = JoinStatement.Parse(honest.Statement.Span).Value;
        using var own = P256AgreementKey.Generate();
        var session = join.Session with { PublicKey = own.PublicKey.Bytes.ToArray() };
        var forged = (join with { Session = session with { Signature = device.Sign(session.ToBytes()) } }).ToBytes();

        var released = await _tee.AskAsync(Holder, new ReleaseCall(honest with { Statement = forged, Signature = device.Sign(forged) }));

        Refused.With(RefusalCode.NodeUnattested, released, "doesn't name the key");
    }

    [Fact]
    public async Task True_code_under_another_Root_gets_no_key()
    {
        await StartAsync();

        var released = await _tee.AskAsync(Holder, await ReleaseAsync(), async (call, node) =>
        {
            var honest = await node.AskAsync(call);
            var said = Model.Attestation.Parse(honest.Statement.Span).Value;
            said = said with { Tee = said.Tee! with { Root = Hash256.Sha256([1]) } };
            var evidence = _tee[Joiner].Machine.Evidence([.. said.Evidenced().AsSpan(), .. new byte[32]]);
            var statement = (said with { Tee = said.Tee with { Evidence = evidence } }).ToBytes();
            return honest with { Statement = statement, Signature = node.Inside.State.Identity!.Key!.Sign(statement) };
        });

        Refused.With(RefusalCode.NodeUnattested, released, "has pinned the Root");
    }

    [Fact]
    public async Task Evidence_counts_only_as_long_as_its_challenge()
    {
        await StartAsync();
        _ = await _grid[Holder].AskAsync(new SessionKeyCall());
        _grid.Time.Advance(TimeSpan.FromMinutes(30));
        _grid.Restart(Joiner);
        var (release, before) = (await ReleaseAsync(), (SignedStatement?)null);
        Assert.Null((await _tee.AskAsync(Holder, release, async (call, node) => before = await node.AskAsync(call))).Refusal);
        _grid.Time.Advance(TimeSpan.FromMinutes(36));

        Refused.With(
            RefusalCode.NodeUnattested,
            await _tee.AskAsync(Holder, release, (_, _) => Task.FromResult(before)),
            "an old challenge"
        );
    }

    [Fact]
    public async Task Refused_node_is_asked_again_after_a_moment()
    {
        await StartAsync();
        var release = await ReleaseAsync();
        Assert.NotNull((await _tee.AskAsync(Holder, release, (_, _) => Task.FromResult<SignedStatement?>(null))).Refusal);
        _grid.Time.Advance(RecipientGate.RefusalLife + TimeSpan.FromSeconds(1));

        Assert.Null((await _tee.AskAsync(Holder, release)).Refusal);
    }

    [Fact]
    public async Task New_record_voids_what_was_admitted_under_the_last()
    {
        await StartAsync();
        Assert.Null((await _tee.AskAsync(Holder, await ReleaseAsync())).Refusal);
        await _tee.DemandAsync(StandInDemand.Code(_tee[Joiner].Machine), StandInDemand.Root(TeeKind.Snp), "snp:firmware=milan:1.2.3.9");

        Refused.With(RefusalCode.NodeUnattested, await _tee.AskAsync(Holder, await ReleaseAsync()), "its firmware is");
    }

    [Fact]
    public async Task Expired_collateral_stops_copies_but_no_signature()
    {
        await StartAsync();
        _tee[Joiner].Machine.Now = _grid.Time.GetUtcNow().AddYears(-20);
        _tee[Holder].Machine.Now = _tee[Joiner].Machine.Now;
        var key = _grid[Holder].Inside.State.Keys.All.Single();

        Refused.With(RefusalCode.NodeUnattested, await _tee.AskAsync(Holder, await ReleaseAsync()), "is valid from");
        Assert.Null((await _grid[Holder].TryAsync(_grid.Grid.Approved(_grid.Grid.Sign(key.Hash, key.Policies.Current)))).Refusal);
    }

    [Fact]
    public async Task No_key_is_made_on_a_node_that_does_not_meet_the_demand()
    {
        await StartAsync();
        _tee[Joiner].Machine.IsDebug = true;

        Assert.Null((await _tee.AskAsync(Holder, Create("one", 1))).Refusal);
        Refused.With(RefusalCode.NodeUnattested, await _tee.AskAsync(Joiner, Create("other", 2)), "debug");

        PerformCall Create(string name, uint node) =>
            _grid.Grid.Approved(_grid.Grid.CreateKey(_grid.Grid.KeyPolicy(name), node), _grid.Grid.KeyPolicy(name).ToUtf8());
    }

    private async Task StartAsync(TeeKind kind = TeeKind.Snp, TimeSpan pause = default)
    {
        await _grid.StartAsync();
        await _grid[Holder].CreateKeyAsync();
        _grid.Time.Advance(pause);
        foreach (var id in new[] { Holder, Joiner })
        {
            _tee.Put(id, _grid.Store(id), kind);
            _grid.Restart(id);
        }

        await _tee.DemandAsync(StandInDemand.For(_tee[Joiner].Machine));
    }

    private async Task<ReleaseCall> ReleaseAsync() => new(await _grid[Joiner].AskAsync(new JoinCall(KeyId.Parse("treasury"))));
}
