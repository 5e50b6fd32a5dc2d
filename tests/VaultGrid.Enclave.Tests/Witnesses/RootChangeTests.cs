using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>A cluster of two pins the next Root, whatever has become of the old one.</summary>
public sealed class RootChangeTests : IAsyncLifetime
{
    private readonly WitnessCluster _cluster = new(2);
    private TestGrid _next = null!;

    private TestGrid Old => _cluster.Grid;

    private TestNode First => _cluster.Nodes[0];

    private TestNode Second => _cluster.Nodes[1];

    private DateTimeOffset Now => Old.In(TimeSpan.Zero);

    public async ValueTask InitializeAsync()
    {
        await _cluster.FormAsync();
        _next = new TestGrid(Now);
    }

    public ValueTask DisposeAsync()
    {
        _cluster.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Key_of_the_old_root_is_copied_and_signs_under_the_new()
    {
        var (key, policy) = await First.CreateKeyAsync();
        Pass(TimeSpan.FromMinutes(1));
        await SpreadAsync(Change(Old.Admins[0], Old.Admins[1]));
        await RenewAllAsync();
        await RestartAllAsync();

        await Second.CopyKeyAsync(First);
        Assert.IsType<Performed.Signed>(await Second.AskAsync(Approved(Old.Sign(key, policy), null, Renewed(0), Renewed(1))));
        await Second.RefusesAsync(RefusalCode.CertificateRevoked, Old.Approved(Old.Sign(key, policy)));
        Assert.Contains(await Second.AskAsync(new RecordsCall()), record => record.Document.Span.SequenceEqual(_next.Root.Der));
    }

    [Fact]
    public async Task Backup_under_the_old_root_is_restored_in_a_node_that_began_under_the_new()
    {
        var (key, policy) = await First.CreateKeyAsync();
        var admins = AdministratorList.Write([.. Old.Admins.Select(admin => new ReadOnlyMemory<byte>(admin.Der))]);
        var made = await First.AskAsync(Old.Approved(BackupSteps.Request(Old, key, policy, null), admins));
        var said = Assert.IsType<Performed.KeyBackedUp>(made).Backup;
        var backup = ClusterKeyBackup.Parse(said.Statement.Span).Value;
        Pass(TimeSpan.FromMinutes(1));

        using var store = new TestStore(_cluster.Time);
        var node = store.Start(Old);
        var asked = await node.AskAsync(node.Provisioning() with { Root = (byte[])[.. Old.Root.Der, .. _next.Root.Der] });
        await node.AskAsync(new CertifyCall(_next.Device(asked.Request.Span).Der, EndingBundle()));
        var members = TestGrid.Membership([1]);
        await node.AskAsync(Approved(Old.ChangeMembership(members), members.ToUtf8(), Renewed(0), Renewed(1)));

        var session = SessionKeyStatement.Parse((await node.AskAsync(new SessionKeyCall())).Statement.Span, default).Value;
        var pieces = Enumerable.Range(0, 2).Select(i => AdminPiece.Open(backup.Pieces, backup.Header(), Old.Admins[i], i, session));
        var restore = new RestoreKeyRequest
        {
            Key = key,
            Node = 1,
            Backup = backup.Hash(),
            Id = Old.NextId(),
            Cluster = new ClusterId(1),
            Policy = Old.AdminPolicy.Hash(),
            Revocations = 1,
            Expires = Old.In(TimeSpan.FromHours(1)),
            Purpose = "all nodes were lost",
        };
        var restored = await node.AskAsync(Approved(restore, new RestoreDocument(said, [.. pieces]).ToBytes(), Renewed(0), Renewed(1)));
        Assert.Equal(key, BackupSteps.KeyOf(restored));
    }

    [Fact]
    public async Task Status_ends_with_the_number_of_changes_only_after_one()
    {
        var status = await First.StatusAsync();
        var (before, after) = (new WireWriter(), new WireWriter());
        status.Write(before);
        (status with { RootChanges = 2 }).Write(after);
        Assert.Equal([.. before.Written, 0, 0, 0, 0, 0, 0, 0, 2], after.ToArray());
    }

    [Fact]
    public void Section_of_the_store_is_frozen()
    {
        const string Frozen = "00000001" + "0000000101" + "00000000" + "0000000102" + "0000000000000005" + "0000000103" + "0000000104";
        var read = RootChangesSection.Read(StoreLayout.Fresh, Convert.FromHexString(Frozen)).Value.RootChanges;
        Assert.Equal(DateTimeOffset.FromUnixTimeSeconds(5), Assert.Single(read).Time);
        Assert.Equal(Frozen, Convert.ToHexString(RootChangesSection.Write(read)));
        Refused.With(RefusalCode.StoreTampered, RootChangesSection.Read(StoreLayout.Fresh, Convert.FromHexString(Frozen + "00")));
    }

    [Fact]
    public async Task Expired_root_is_replaced_without_a_restart()
    {
        var (key, policy) = await First.CreateKeyAsync();
        Pass(Old.Root.NotAfter.AddDays(1) - Now);
        _next = new TestGrid(Now);
        await SpreadAsync(Change([.. Old.Admins]));
        await RenewAllAsync();
        Assert.IsType<Performed.Signed>(await First.AskAsync(Approved(Old.Sign(key, policy), null, Renewed(0), Renewed(1))));
    }

    [Fact]
    public async Task Lost_root_is_replaced_by_a_quorum_while_its_list_is_overdue()
    {
        Pass(TimeSpan.FromDays(60));
        await First.AskAsync(new AddAuthoritiesCall(Old.Bundle(Old.AdminCa.List(2, Now))));
        await First.RefusesAsync(RefusalCode.RevocationsOverdue, Old.Approved(Old.CreateKey(Old.KeyPolicy()), Old.KeyPolicy().ToUtf8()));
        await SpreadAsync(Change(Old.Admins[0], Old.Admins[1]));
        Assert.Equal(1ul, (await Second.StatusAsync()).RootChanges);
    }

    [Fact]
    public async Task Quorum_whose_revocation_the_silo_withholds_gets_no_root_of_its_own_after_the_list_expired()
    {
        Pass(TimeSpan.FromDays(60));
        await First.RefusesAsync(RefusalCode.ApprovalQuorum, Change(Old.Admins[0], Old.Admins[1]), "is overdue");
        await SpreadAsync(Change([.. Old.Admins]));
    }

    [Fact]
    public async Task Root_dated_ahead_is_not_pinned()
    {
        _next = new TestGrid(Now.AddDays(100));
        await First.RefusesAsync(RefusalCode.CertificateExpired, Change([.. Old.Admins]), "more than an hour ahead");
    }

    [Fact]
    public async Task Later_certificate_from_the_thief_does_not_keep_out_that_of_the_successor()
    {
        await SpreadAsync(Change(Old.Admins[0], Old.Admins[1]));
        Pass(TimeSpan.FromMinutes(1));
        var own = new CorePort(_cluster.Core(0)).State.Certificate!;
        var request = new CorePort(_cluster.Core(0)).State.Identity!.Request;
        await First.AskAsync(new CertifyCall(Old.Device(request.Span, Now).Der, default));
        Assert.NotEqual(own, new CorePort(_cluster.Core(0)).State.Certificate);

        await RenewAllAsync();
    }

    [Fact]
    public async Task Stolen_root_that_revokes_everybody_and_leaves_a_step_waiting_is_replaced_by_all_administrators()
    {
        var (key, policy) = await First.CreateKeyAsync();
        var backdated = Old.Root.List(ulong.MaxValue >> 1, Now, (Old.AdminCa.Serial, Old.Start), (Old.DeviceCa.Serial, Old.Start));
        foreach (var node in _cluster.Nodes)
            await node.TryAsync(new AddAuthoritiesCall(Old.Bundle(backdated)));
        await Second.RefusesAsync(RefusalCode.WitnessPending, new AddAuthoritiesCall(Old.Bundle(Old.RelayCa.List(2, Now))));
        Pass(TimeSpan.FromMinutes(1));
        for (var i = 0; i < 2; i++)
        {
            _cluster.Stop(i);
            Assert.Null(_cluster.Start(i));
        }

        await First.RefusesAsync(RefusalCode.ApprovalQuorum, Change(Old.Admins[0], Old.Admins[1]), "all 3 administrators");
        await SpreadAsync(Change([.. Old.Admins]));
        await RenewAllAsync();
        await StartedAsync();

        await Second.CopyKeyAsync(First);
        Assert.IsType<Performed.Signed>(await Second.AskAsync(Approved(Old.Sign(key, policy), null, Renewed(0), Renewed(1))));
    }

    [Fact]
    public async Task Revoked_administrator_makes_no_quorum_with_a_certificate_of_the_next_root()
    {
        await First.AskAsync(new AddAuthoritiesCall(Old.Bundle(Old.AdminCa.List(2, Now, (Old.Admins[1].Serial, Now)))));
        await First.RefusesAsync(RefusalCode.ApprovalQuorum, Change(Old.Admins[0], Old.Admins[1]), "is revoked");
        await First.RefusesAsync(RefusalCode.ApprovalQuorum, Change(Old.Admins[0], Renewed(1)), "has no certificate path");
    }

    [Fact]
    public async Task Stolen_root_cannot_undo_its_replacement()
    {
        var change = Change(Old.Admins[0], Old.Admins[1]);
        await SpreadAsync(change);
        await RenewAllAsync();
        var before = await First.StatusAsync();

        var revenge = Old.Root.List(9, Now, (_next.Root.Serial, Old.Start), (_next.DeviceCa.Serial, Old.Start));
        await First.AskAsync(new AddAuthoritiesCall(Old.Bundle(revenge)));
        await First.AskAsync(change);
        Statuses.Same(before, await First.StatusAsync());

        var back = Request() with { Root = Hash256.Sha256(Old.Root.Der), Number = 3, Replaces = Hash256.Sha256(_next.Root.Der) };
        await First.RefusesAsync(RefusalCode.CertificateKey, Approved(back, Old.Root.Der, Renewed(0), Renewed(1)));
    }

    [Fact]
    public async Task Root_in_a_bundle_is_not_pinned()
    {
        await First.AskAsync(new AddAuthoritiesCall(EndingBundle()));
        Assert.Equal(0ul, (await First.StatusAsync()).RootChanges);
        await First.CreateKeyAsync();
    }

    [Fact]
    public async Task Request_must_name_the_root_in_force_and_the_certificate_beside_it()
    {
        var admins = Old.Admins.ToArray();
        await First.RefusesAsync(RefusalCode.StateConflict, Approved(Request() with { Number = 3 }, _next.Root.Der, admins));
        await First.RefusesAsync(RefusalCode.StateConflict, Approved(Request() with { Replaces = default }, _next.Root.Der, admins));
        await First.RefusesAsync(RefusalCode.InputMalformed, Approved(Request(), new TestGrid(Now).Root.Der, admins));
        await First.RefusesAsync(RefusalCode.RequestExpired, Approved(Request() with { Expires = Old.Start }, _next.Root.Der, admins));
        await First.RefusesAsync(RefusalCode.ApprovalStranger, Change([.. _next.Admins]));
    }

    [Fact]
    public async Task Record_needs_the_signature_of_a_node()
    {
        var record = Assert.IsType<Performed.Recorded>(await First.AskAsync(Change([.. Old.Admins]))).Record;
        await Second.RefusesAsync(RefusalCode.ApprovalInvalid, new LearnCall([record with { Time = record.Time.AddSeconds(-1) }]));
        await Second.RefusesAsync(RefusalCode.CertificateMalformed, new LearnCall([record with { Witness = new byte[] { 1 } }]));
    }

    [Fact]
    public async Task Record_of_former_administrators_is_refused()
    {
        var record = Assert.IsType<Performed.Recorded>(await First.AskAsync(Change([.. Old.Admins]))).Record;
        Pass(TimeSpan.FromMinutes(1));
        var admins = TestGrid.Policy(KeyId.Provisioning, 2, Old.Admins.Take(2), Old.AdminPolicy);
        await Second.AskAsync(Old.Approved(Old.ChangeAdmins(Old.AdminPolicy, admins), admins.ToUtf8()));
        await Second.RefusesAsync(RefusalCode.PolicySuperseded, new LearnCall([record]));
    }

    private ChangeRootRequest Request() =>
        new()
        {
            Root = Hash256.Sha256(_next.Root.Der),
            Number = 2,
            Replaces = Hash256.Sha256(Old.Root.Der),
            Id = Old.NextId(),
            Cluster = new ClusterId(1),
            Policy = Old.AdminPolicy.Hash(),
            Revocations = 1,
            Expires = Old.In(TimeSpan.FromHours(1)),
            Purpose = "a new Root",
        };

    private PerformCall Change(params ForgedCertificate[] admins) => Approved(Request(), _next.Root.Der, admins);

    private PerformCall Approved(Request request, byte[]? document, params ForgedCertificate[] admins)
    {
        var written = RequestDocument.Of(request);
        return new PerformCall(written.Utf8, [.. admins.Select(admin => Old.Approve(written, admin))], document);
    }

    private ForgedCertificate Renewed(int admin) =>
        new(Old.Admins[admin].Identity, _next.AdminCa, _next.Start) { Key = Old.Admins[admin].Key };

    private byte[] EndingBundle() =>
        new AuthorityBundle(
            [.. Old.Authorities.Concat(_next.Authorities).Select(ca => new ReadOnlyMemory<byte>(ca.Der))],
            [
                _next.Root.List(2, Now, (Old.Root.Serial, Now)),
                .. _next.Authorities.Skip(1).Select(ca => new ReadOnlyMemory<byte>(ca.List(2, Now))),
            ]
        ).ToBytes();

    private async Task SpreadAsync(PerformCall change) =>
        await Second.AskAsync(new LearnCall([Assert.IsType<Performed.Recorded>(await First.AskAsync(change)).Record]));

    // The old Root ends in the same bundle, so the first node's step waits until the second has its certificate.
    private async Task RenewAllAsync()
    {
        var bundle = EndingBundle();
        var calls = Enumerable
            .Range(0, 2)
            .Select(i => new CertifyCall(_next.Device(new CorePort(_cluster.Core(i)).State.Identity!.Request.Span).Der, bundle))
            .ToList();
        await First.TryAsync(calls[0]);
        await Second.AskAsync(calls[1]);
        await First.AskAsync(calls[0]);
        await _cluster.CarryAsync(0);
    }

    private async Task RestartAllAsync()
    {
        for (var i = 0; i < 2; i++)
        {
            _cluster.Stop(i);
            Assert.Null(_cluster.Start(i));
        }

        await StartedAsync();
    }

    private async Task StartedAsync()
    {
        for (var round = 0; round < 6; round++)
            await _cluster.CarryAsync(round % 2);
        Assert.Equal((EnclavePhase.Member, EnclavePhase.Member), ((await First.StatusAsync()).Phase, (await Second.StatusAsync()).Phase));
    }

    private void Pass(TimeSpan time)
    {
        _cluster.Time.Jump(time);
        Old.Now = _cluster.Time.GetUtcNow();
    }
}
