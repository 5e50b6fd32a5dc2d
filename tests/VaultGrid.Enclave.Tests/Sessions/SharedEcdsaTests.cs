using System.Security.Cryptography;
using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Enclave.Tests;

/// <summary>ECDSA of a shared key between two of its four enclaves, with the test as their coordinator.</summary>
[Long]
public sealed class SharedEcdsaTests : IAsyncLifetime
{
    private static readonly string[] Pair = ["1/1", "2/2"];
    private static readonly Hash256 Digest = Hash256.Sha256("payment"u8);

    private SharedGrid _grid = null!;
    private KeyPolicy _policy = null!;
    private CertifiedVersion _version = null!;

    private TestNode Honest => _grid[Pair[0]];

    private LinkTable LinkTable => CorePort.Field<LinkTable>(Honest.Inside.Module<SessionModule>(), "_links");

    private SessionTable Table => CorePort.Field<SessionTable>(Honest.Inside.Module<SessionModule>(), "_table");

    private int Links => LinkTable.Count;

    public async ValueTask InitializeAsync()
    {
        _grid = await SharedGrid.StartAsync();
        _policy = _grid.Policy(KeyKind.Ecdsa);
        _version = (await _grid.Generate(KeyKind.Ecdsa, policy: _policy).RunAsync()).Certified;
    }

    public ValueTask DisposeAsync() => _grid.DisposeAsync();

    [Fact]
    public async Task Prepared_session_signs_only_an_approved_request_and_only_one()
    {
        await LinkAsync();
        var plan = await PrepareAsync();
        var request = Request("m/0/7");
        await Honest.RefusesAsync(RefusalCode.ApprovalQuorum, Asking(plan, request with { Approvals = [request.Approvals[0]] }));

        var inputs = await AllAsync(_ => Asking(plan, request));
        var parts = await CarryAsync(plan, inputs);
        var (signature, key) = EcdsaParts.Sum([.. parts.Select(part => part.Result().Value)], Digest).Value;
        Assert.Equal(_version.Version.AccountRoot().Value.Derive([0, 7]).Value.PublicKey, key);
        Assert.True(key.Verify(Digest.AsSpan(), signature));

        var second = await Honest.AskAsync(Asking(plan, Request("m/0/8")));
        Assert.Equal((0, SessionFailureKind.Refused), (second.Packets.Count, second.Failure?.Kind));
    }

    [Fact]
    public async Task Part_is_signed_over_its_tagged_bytes()
    {
        await LinkAsync();
        var (plan, request) = (await PrepareAsync(), Request("m"));
        var parts = await CarryAsync(plan, await AllAsync(_ => Asking(plan, request)));
        var letter = new WireReader(parts[0].Body.Span);
        byte[] statement = [.. "VaultGrid/v1/session-message\0"u8, .. letter.Bytes(SessionPacket.BodyLimit)];
        Assert.True(Honest.Inside.State.Certificate!.Key.VerifiesStatement(statement, letter.Bytes(EnclaveLimits.Statement)));
    }

    [Fact]
    public async Task Prepared_session_keeps_none_of_its_packets()
    {
        await LinkAsync();
        var plan = await PrepareAsync();
        var session = CorePort.Field<IReadOnlyDictionary<Hash256, LiveSession>>(Table, "_sessions")[plan.Session];
        Assert.False(session.HasEnded);
        Assert.Empty(CorePort.Field<Dictionary<Hash256, SessionPacket>>(session, "_packets"));
    }

    [Fact]
    public async Task Prepared_sessions_steps_are_urgent_from_its_request_on()
    {
        await LinkAsync();
        var (plan, request) = (await PrepareAsync(), Request("m"));
        Assert.False(Honest.Inside.IsUrgent(new StepSessionCall(plan.Session, DklsRound.Answer, [], default, [])));
        Assert.True(Honest.Inside.IsUrgent(Asking(plan, request)));
        var inputs = await AllAsync(_ => Asking(plan, request));
        Assert.True(Honest.Inside.IsUrgent(Bringing(plan, inputs[1])));
    }

    [Fact]
    public async Task Full_enclave_gives_up_prepared_sessions_for_a_request_but_not_for_more_of_them()
    {
        await LinkAsync();
        var (prepared, request) = (await PrepareAsync(), Request("m"));
        using var full = Moment.Of(Table, "_taken", SessionTable.Capacity);
        await Honest.RefusesAsync(RefusalCode.EnclaveBusy, new OpenSessionCall(await PlanAsync(DklsProtocol.Name), default, []));
        Assert.True(Table.IsPresigning(prepared.Session));

        Assert.Single((await Honest.AskAsync(await OpeningAsync(request))).Packets);
        await Honest.RefusesAsync(RefusalCode.SessionUnknown, Asking(prepared, request));
        await Honest.RefusesAsync(RefusalCode.EnclaveBusy, await OpeningAsync(request));
    }

    [Fact]
    public async Task Opening_that_is_refused_or_has_no_link_evicts_nothing()
    {
        await LinkAsync();
        var (prepared, request) = (await PrepareAsync(), Request("m"));
        var unlinked = new SharedSession(_grid, _version, DklsProtocol.Name, Pair[0], "2/1");
        _ = await unlinked.PlanAsync(SessionPurpose.Request, Hash256.Sha256(request.Request.Span).ToArray());
        using var full = Moment.Of(Table, "_taken", SessionTable.Capacity);

        await Honest.RefusesAsync(RefusalCode.ApprovalQuorum, await OpeningAsync(request with { Approvals = [request.Approvals[0]] }));
        AssertUnlinked(await Honest.AskAsync(unlinked.Opening(request.Request, request.Approvals)));
        Assert.True(Table.IsPresigning(prepared.Session));
    }

    [Fact]
    public async Task Unfinished_links_keep_no_link_out_and_end_after_two_minutes()
    {
        for (var opened = 0; opened < 65; opened++)
            _ = await Honest.AskAsync(new OpenSessionCall(await PlanAsync(LinkProtocol.Name), default, []));
        await LinkAsync();
        _ = await PrepareAsync();

        _grid.Enclaves.Time.Advance(SessionTable.Life + TimeSpan.FromSeconds(1));
        Table.Sweep();
        Assert.Equal(1, Table.Live);
    }

    [Fact]
    public async Task Alarms_last_through_a_refresh_and_a_restart_and_end_with_their_device()
    {
        for (var lies = 0; lies < AlarmCounters.Limit; lies++)
        {
            await LinkAsync();
            _ = await HearLieAsync();
        }

        _version = (await _grid.Refresh(_version, _grid.RefreshRequest(_version)).RunAsync()).Certified;
        _grid.Enclaves.Restart(Pair[0]);
        await Honest.RefusesAsync(RefusalCode.SessionAlarmed, new OpenSessionCall(await PlanAsync(LinkProtocol.Name), default, []));

        var old = _grid.Holder(Pair[1]);
        await _grid.Enclaves.ReplaceAsync(Pair[1]);
        _ = await Honest.AskAsync(_grid.ReplaceRequest(_version.Version.Key, old, await _grid.LearnDeviceAsync(Pair[1])));
        var status = await Honest.StatusAsync();
        Assert.Empty(status.Alarms);
        _grid.Enclaves.Restart(Pair[0]);
        Assert.Equal(status.AlarmsHash, (await Honest.StatusAsync()).AlarmsHash);
        Assert.Single((await Honest.AskAsync(new OpenSessionCall(await PlanAsync(LinkProtocol.Name), default, []))).Packets);
    }

    [Fact]
    public async Task Share_that_was_restored_to_a_fresh_device_signs()
    {
        await LinkAsync();
        var (key, node) = (_version.Version.Key, Pair[1]);
        var said = await _grid[node]
            .AskAsync(new BackupShareCall(key, [.. _grid.Grid.Admins.Select(admin => (ReadOnlyMemory<byte>)admin.Der)]));
        var (backup, old) = (ShareBackup.Parse(said.Statement.Span).Value, _grid.Holder(node));
        await _grid.Enclaves.ReplaceAsync(node);
        var replacing = _grid.ReplaceRequest(key, old, await _grid.LearnDeviceAsync(node));
        _ = await _grid[node].AskAsync(new LearnVersionCall(_version, await Honest.AskAsync(new DescribeKeyCall(key)), default, []));
        foreach (var holder in Pair)
            _ = await _grid[holder].AskAsync(replacing);

        var session = SessionKeyStatement.Parse((await _grid[node].AskAsync(new SessionKeyCall())).Statement.Span, default).Value;
        var header = ShareBackup.Header(_version.Version, backup.Node, backup.Share);
        OpenedPiece[] pieces =
        [
            .. Enumerable.Range(0, 2).Select(i => AdminPiece.Open(backup.Pieces, header, _grid.Grid.Admins[i], i, session)),
        ];
        var restoring = _grid.RestoreRequest(key, node, backup.Hash(), _version.Version.Hash());
        _ = await _grid[node].AskAsync(_grid.Grid.Approved(restoring, new RestoreDocument(said, pieces).ToBytes()));

        // The link with the lost device doesn't serve the fresh one.
        AssertUnlinked(await Honest.AskAsync(new OpenSessionCall(await PlanAsync(DklsProtocol.Name), default, [])));
        await LinkAsync();
        var (plan, request) = (await PrepareAsync(), Request("m"));
        var parts = await CarryAsync(plan, await AllAsync(_ => Asking(plan, request)));
        var (_, signer) = EcdsaParts.Sum([.. parts.Select(part => part.Result().Value)], Digest).Value;
        Assert.Equal(_version.Version.AccountRoot().Value.PublicKey, signer);
    }

    [Fact]
    public async Task Another_device_of_a_holders_number_reaches_neither_its_link_nor_its_alarms()
    {
        await LinkAsync();
        await _grid.Enclaves.ReplaceAsync(Pair[1]);
        foreach (var protocol in (string[])[LinkProtocol.Name, DklsProtocol.Name])
        {
            var opening = new OpenSessionCall(await PlanAsync(protocol), default, []);
            await Honest.RefusesAsync(RefusalCode.SessionMismatch, opening, "another device key of node 2/2");
        }
    }

    [Fact]
    public async Task Reflected_or_garbled_packet_harms_neither_session_nor_link()
    {
        await LinkAsync();
        var plan = await PlanAsync(DklsProtocol.Name);
        var sent = await AllAsync(_ => new OpenSessionCall(plan, default, []));
        var garbled = sent[1].Body.ToArray();
        garbled[^100] ^= 1;
        SessionPacket[] forged = [sent[0], sent[0] with { Sender = 1, Receiver = 0 }, sent[1] with { Body = garbled }];
        foreach (var packet in forged)
            await Honest.RefusesAsync(RefusalCode.SessionMismatch, Bringing(plan, packet));

        Assert.Empty(await CarryAsync(plan, await CarryAsync(plan, sent)));
        Assert.Equal(1, Links);
        Assert.Empty((await Honest.StatusAsync()).Alarms);
    }

    [Fact]
    public async Task Signed_lie_burns_the_link_for_its_prepared_sessions_and_three_end_the_retries()
    {
        for (var lies = 1u; lies <= AlarmCounters.Limit; lies++)
        {
            await LinkAsync();
            var prepared = await PrepareAsync();
            var failure = await HearLieAsync();
            Assert.Equal((SessionFailureKind.Inconsistent, (byte)DklsCheck.Form), (failure.Kind, failure.Detail));
            Assert.Equal(lies, Honest.Inside.State.Alarms.Of(prepared.Key, [NodeId.Parse(Pair[1])]));
            AssertUnlinked(await Honest.AskAsync(Asking(prepared, Request("m"))));
        }

        await Honest.RefusesAsync(RefusalCode.SessionAlarmed, new OpenSessionCall(await PlanAsync(LinkProtocol.Name), default, []));
    }

    [Fact]
    public async Task Links_end_with_a_refresh_and_with_a_restart()
    {
        await LinkAsync();
        _version = (await _grid.Refresh(_version, _grid.RefreshRequest(_version)).RunAsync()).Certified;
        Assert.Equal(0, Links);

        await LinkAsync();
        _ = await PrepareAsync();
        _grid.Enclaves.Restart(Pair[0]);
        AssertUnlinked(await Honest.AskAsync(new OpenSessionCall(await PlanAsync(DklsProtocol.Name), default, [])));
    }

    [Fact]
    public async Task More_than_f_plus_one_signers_and_other_protocols_are_refused()
    {
        var three = await new SharedSession(_grid, _version, DklsProtocol.Name, "1/1", "1/2", "2/1").PlanAsync(
            SessionPurpose.Presign,
            default
        );
        await Honest.RefusesAsync(RefusalCode.InputMalformed, three.Opening(default));
        await Honest.RefusesAsync(RefusalCode.KeyUnknown, new OpenSessionCall(await PlanAsync("frost"), default, []));

        _version = (await _grid.Generate(KeyKind.Taproot, policy: _grid.Policy(KeyKind.Taproot, "other")).RunAsync()).Certified;
        foreach (var protocol in (string[])[LinkProtocol.Name, DklsProtocol.Name])
            await Honest.RefusesAsync(RefusalCode.KeyUnknown, new OpenSessionCall(await PlanAsync(protocol), default, []));
    }

    private static void AssertUnlinked(SessionAnswer answer)
    {
        Assert.Empty(answer.Packets);
        Assert.Equal((SessionFailureKind.Unlinked, 1), (answer.Failure!.Kind, (int)answer.Failure.Detail));
    }

    private static StepSessionCall Bringing(SessionPlan plan, SessionPacket packet) =>
        new(plan.Session, packet.Round, [packet], default, []);

    private static StepSessionCall Asking(SessionPlan plan, PerformCall request) =>
        new(plan.Session, DklsRound.Request, [], request.Request, request.Approvals);

    private async Task<SessionFailure> HearLieAsync()
    {
        var plan = await PlanAsync(DklsProtocol.Name);
        _ = await Honest.AskAsync(new OpenSessionCall(plan, default, []));
        return (await Honest.AskAsync(Bringing(plan, Lie(plan)))).Failure!;
    }

    // Random bytes under the peer's own device key, as from an enclave that was taken over.
    private SessionPacket Lie(SessionPlan plan)
    {
        var liar = _grid[Pair[1]].Inside;
        var cast = liar.Sessions.Check(plan, liar.State).Value;
        var message = new RoundMessage(cast.Header, DklsRound.Extension, 1, 0, cast.Header.Hash, RandomNumberGenerator.GetBytes(100));
        using var mail = new SessionMail(cast);
        return mail.Pack(message, liar.State.Identity!.Key!);
    }

    private async Task<SessionPlan> PlanAsync(string protocol) =>
        (await new SharedSession(_grid, _version, protocol, Pair).PlanAsync(SessionPurpose.Presign, default)).Plan;

    private async Task<OpenSessionCall> OpeningAsync(PerformCall request)
    {
        var session = new SharedSession(_grid, _version, DklsProtocol.Name, Pair);
        _ = await session.PlanAsync(SessionPurpose.Request, Hash256.Sha256(request.Request.Span).ToArray());
        return session.Opening(request.Request, request.Approvals);
    }

    private async Task LinkAsync()
    {
        var plan = await PlanAsync(LinkProtocol.Name);
        Assert.Empty(await CarryAsync(plan, await AllAsync(_ => new OpenSessionCall(plan, default, []))));
    }

    private async Task<SessionPlan> PrepareAsync()
    {
        var plan = await PlanAsync(DklsProtocol.Name);
        var extensions = await AllAsync(_ => new OpenSessionCall(plan, default, []));
        Assert.Empty(await CarryAsync(plan, await CarryAsync(plan, extensions)));
        return plan;
    }

    private Task<List<SessionPacket>> CarryAsync(SessionPlan plan, List<SessionPacket> sent) =>
        AllAsync(place => Bringing(plan, sent[1 - place]));

    private async Task<List<SessionPacket>> AllAsync(Func<int, EnclaveCall<SessionAnswer>> call)
    {
        var sent = new List<SessionPacket>();
        foreach (var (place, node) in Pair.Index())
        {
            var answer = await _grid[node].AskAsync(call(place));
            Assert.Null(answer.Failure);
            sent.AddRange(answer.Packets);
        }

        return sent;
    }

    private PerformCall Request(string path) =>
        _grid.Grid.Approved(
            new SignRequest
            {
                Key = _version.Version.Key,
                Path = DerivationPath.Parse(path).Value,
                Subject = new SigningSubject.Digest(Digest),
                Id = _grid.Grid.NextId(),
                Cluster = new ClusterId(1),
                Clusters = ClusterSet.Of(1, 2),
                Policy = _policy.Hash(),
                Revocations = 1,
                Expires = _grid.Grid.In(TimeSpan.FromHours(1)),
                Purpose = "a payment",
            }
        );
}
