using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>What an enclave takes as a rejection, and what it refuses afterwards. Two of three administrators approve.</summary>
public sealed class RejectionTests : IAsyncLifetime
{
    private static readonly EthereumAddress Payee = EthereumAddress.Parse("0x70997970C51812dc3A010C7d01b50e0d17dc79C8").Value;

    private readonly ManualTime _time = new();
    private readonly TestGrid _grid;
    private readonly TestStore _store;
    private TestNode _node;
    private Hash256 _key;
    private KeyPolicy _policy = null!;

    public RejectionTests()
    {
        _grid = new TestGrid(_time.GetUtcNow().AddDays(-1)) { Now = _time.GetUtcNow() };
        _store = new TestStore(_time);
        _node = _store.Start(_grid);
    }

    public async ValueTask InitializeAsync()
    {
        await _node.JoinClusterAsync(TestGrid.Membership([1]));
        (_key, _policy) = await _node.CreateKeyAsync();
    }

    public ValueTask DisposeAsync()
    {
        _store.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task One_rejection_stops_a_signature_that_has_its_quorum_even_after_a_kill()
    {
        var (doubted, other) = (Payment(), Payment());
        var rejected = _grid.Rejected(doubted.Request, 2);

        await _node.AskAsync(rejected);
        _store.Kill();
        _node = _store.Start(_grid);
        await _node.AskAsync(rejected);

        await _node.RefusesAsync(RefusalCode.RequestRejected, doubted);
        Assert.IsType<Performed.Signed>(await _node.AskAsync(other));
        Assert.Equal([Hash256.Sha256(doubted.Request.Span)], await _node.AskAsync(new RejectedCall()));
        var entry = Assert.Single(await AuditFiles.ReadAsync(_node), entry => entry.Action == AuditActions.Reject);
        Assert.Equal((_key, Hash256.Sha256(doubted.Request.Span)), (entry.Key, entry.Request));
        Assert.Equal([Hash256.Sha256(_grid.Admins[2].Der)], entry.Approvals);
        Assert.EndsWith(Rejections.Reason, entry.Subject, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Rejection_counts_only_from_a_listed_administrator_for_its_request_and_reason()
    {
        var call = Payment();
        var (hash, admin) = (Hash256.Sha256(call.Request.Span), _grid.Admins[0]);
        var lost = _grid.Now.AddMinutes(-5);
        await _node.AskAsync(new AddAuthoritiesCall(_grid.Bundle(_grid.AdminCa.List(2, lost, (_grid.Admins[2].Serial, lost)))));
        (RefusalCode, Rejection)[] unfit =
        [
            (RefusalCode.ApprovalInvalid, admin.Reject(Hash256.Sha256([1]))),
            (RefusalCode.ApprovalInvalid, admin.Reject(hash) with { Reason = "another reason" }),
            (RefusalCode.ApprovalInvalid, admin.Reject(hash) with { Signature = call.Approvals[0].Signature }),
            (RefusalCode.ApprovalStranger, _grid.Leaf(_grid.AdminCa, CertificateIdentity.Admin(1)).Reject(hash)),
            (RefusalCode.CertificateRevoked, _grid.Admins[2].Reject(hash)),
            (RefusalCode.ApprovalMalformed, admin.Reject(hash, "")),
            (RefusalCode.ApprovalMalformed, admin.Reject(hash, new string('x', Rejection.ReasonLimit + 1))),
        ];

        foreach (var (code, rejection) in unfit)
            await _node.RefusesAsync(code, new RejectCall(call.Request, [rejection]));
        await _node.RefusesAsync(RefusalCode.ApprovalQuorum, new RejectCall(call.Request, []));
        await _node.RefusesAsync(RefusalCode.RequestMalformed, new RejectCall("no request"u8.ToArray(), []));
        await _node.RefusesAsync(RefusalCode.RequestCluster, Rejected(_grid.Sign(_key, _policy) with { Cluster = new ClusterId(2) }, 0));
        await _node.RefusesAsync(RefusalCode.RequestExpired, Rejected(_grid.Sign(_key, _policy) with { Expires = _grid.Start }, 0));
        await _node.RefusesAsync(RefusalCode.StateStale, Rejected(_grid.Sign(_key, _grid.AdminPolicy), 0));
        await _node.RefusesAsync(
            RefusalCode.ApprovalInvalid,
            call with
            {
                Approvals = [call.Approvals[1], new(admin.Der, admin.Reject(hash).Signature)],
            }
        );

        Assert.IsType<Performed.Signed>(await _node.AskAsync(call));
    }

    [Fact]
    public async Task Administrator_cannot_veto_their_own_removal()
    {
        var without = TestGrid.Policy(KeyId.Provisioning, 2, _grid.Admins.Take(2), _grid.AdminPolicy);
        var removal = _grid.Approved(_grid.ChangeAdmins(_grid.AdminPolicy, without), without.ToUtf8());

        await _node.RefusesAsync(RefusalCode.ApprovalQuorum, _grid.Rejected(removal.Request, 2));
        await _node.RefusesAsync(RefusalCode.ApprovalDuplicate, _grid.Rejected(removal.Request, 2, 2));

        Assert.IsType<Performed.Recorded>(await _node.AskAsync(removal));
    }

    [Fact]
    public async Task Change_is_stopped_when_no_quorum_remains()
    {
        var (next, root) = (_grid.KeyPolicy(after: _policy), new TestGrid(_grid.Now).Root.Der);
        var rotation = new ChangeRootRequest
        {
            Root = Hash256.Sha256(root),
            Number = 2,
            Replaces = Hash256.Sha256(_grid.Root.Der),
            Id = _grid.NextId(),
            Cluster = new ClusterId(1),
            Policy = _grid.AdminPolicy.Hash(),
            Revocations = 1,
            Expires = _grid.In(TimeSpan.FromHours(1)),
            Purpose = "another Root",
        };
        PerformCall[] changes =
        [
            _grid.Approved(_grid.ChangePolicy(_key, _policy, next), next.ToUtf8()),
            _grid.Approved(_grid.DeleteKey(_key, _policy)),
            _grid.Approved(rotation, root),
        ];

        foreach (var change in changes)
        {
            await _node.AskAsync(_grid.Rejected(change.Request, 1, 2));
            await _node.RefusesAsync(RefusalCode.RequestRejected, change);
        }
    }

    [Fact]
    public async Task Executed_change_is_not_rejected_and_is_learned_by_a_node_that_took_the_rejection()
    {
        using var store = new TestStore(_time);
        var other = store.Start(_grid, "1/2");
        await other.JoinClusterAsync(TestGrid.Membership([2]));
        var next = TestGrid.Policy(KeyId.Provisioning, 3, _grid.Admins, _grid.AdminPolicy);
        var change = _grid.Approved(_grid.ChangeAdmins(_grid.AdminPolicy, next), next.ToUtf8());
        var done = Assert.IsType<Performed.Recorded>(await _node.AskAsync(change));

        await _node.RefusesAsync(RefusalCode.StateConflict, _grid.Rejected(change.Request, 1, 2));
        await other.AskAsync(_grid.Rejected(change.Request, 1, 2));
        await other.AskAsync(new LearnCall([done.Record]));

        Assert.Equal(next.Hash(), (await other.StatusAsync()).Admins);
    }

    [Fact]
    public async Task Rejected_payment_can_be_cancelled_but_not_sped_up()
    {
        var request = _grid.Sign(_key, _policy);
        var own = await OwnAddressAsync();
        var payment = Pay(Payee, 5, 10);
        var call = _grid.Approved(
            request with
            {
                Subject = new SigningSubject.EthereumTransaction(payment.EncodeUnsigned()),
                FeeCeiling = 21_000 * 20,
            }
        );
        PerformCall Instead(Eip1559Transaction next) =>
            call with
            {
                Request = new ReplacementDocument(call.Request, default, Hash256.Sha256(next.EncodeUnsigned())).ToBytes(),
                Document = next.EncodeUnsigned(),
            };

        await _node.AskAsync(_grid.Rejected(call.Request, 2));

        await _node.RefusesAsync(RefusalCode.RequestRejected, Instead(payment));
        await _node.RefusesAsync(RefusalCode.RequestRejected, Instead(Pay(Payee, 5, 20)));
        Assert.IsType<Performed.Signed>(await _node.AskAsync(Instead(Pay(own, 0, 20))));
    }

    [Fact]
    public async Task Rejected_payment_fills_no_gap_even_after_it_has_expired()
    {
        var own = await OwnAddressAsync();
        PerformCall Approved() =>
            _grid.Approved(
                _grid.Sign(_key, _policy, new SigningSubject.EthereumTransaction(Pay(Payee, 5, 10).EncodeUnsigned())) with
                {
                    Gaps = new NonceGaps([2], 21_000 * 20, _grid.In(TimeSpan.FromHours(5))),
                }
            );
        var filler = Pay(own, 0, 10, nonce: 2).EncodeUnsigned();
        PerformCall Fill(PerformCall call) =>
            new(
                new ReplacementDocument(call.Request, default, Hash256.Sha256(filler)) { FillsGap = true }.ToBytes(),
                call.Approvals,
                filler
            );
        var (rejected, other) = (Approved(), Approved());
        await _node.AskAsync(_grid.Rejected(rejected.Request, 2));

        _time.Advance(TimeSpan.FromHours(2));
        _grid.Now = _time.GetUtcNow();
        await _node.AskAsync(new AddAuthoritiesCall(_grid.Bundle(_grid.AdminCa.List(2, _grid.In(TimeSpan.Zero)))));
        await _node.AskAsync(_grid.Rejected(Payment().Request, 2));

        await _node.RefusesAsync(RefusalCode.RequestRejected, Fill(rejected));
        Assert.IsType<Performed.Signed>(await _node.AskAsync(Fill(other)));
    }

    [Fact]
    public async Task Rejected_batch_signs_neither_whole_nor_by_item()
    {
        var batch = new BatchDocument([new BatchItem(new byte[32]), new BatchItem(Hash256.Sha256([1]).ToArray())]);
        var call = _grid.Approved(_grid.Sign(_key, _policy, batch.SubjectFor(SigningAlgorithm.EcdsaSecp256k1)), batch.ToBytes());

        await _node.AskAsync(_grid.Rejected(call.Request, 2));

        await _node.RefusesAsync(RefusalCode.RequestRejected, call);
        await _node.RefusesAsync(
            RefusalCode.RequestRejected,
            new PerformCall(batch.ItemAt(call.Request, 1).ToBytes(), call.Approvals, default)
        );
    }

    [Fact]
    public async Task Full_bound_forgets_nothing_and_holds_up_no_other_administrator()
    {
        var (first, last) = (Payment(), Payment());
        await _node.AskAsync(_grid.Rejected(first.Request, 2));
        var filled = _node.Inside.State.Rejected;
        for (var i = 1; i < RejectedRequests.PerAdmin; i++)
            filled = filled
                .With(RequestDocument.Of(_grid.Sign(_key, _policy)), [PolicyAdmin.Of(_grid.Admins[2].Parsed)], _grid.Now, default)
                .Value;
        _node.Inside.Change(state => state.With(filled));

        await _node.RefusesAsync(RefusalCode.EnclaveBusy, _grid.Rejected(last.Request, 2));
        await _node.AskAsync(_grid.Rejected(last.Request, 2, 0));

        await _node.RefusesAsync(RefusalCode.RequestRejected, first);
        await _node.RefusesAsync(RefusalCode.RequestRejected, last);
    }

    [Fact]
    public async Task Rejections_of_short_lived_requests_do_not_grow_the_store_without_end()
    {
        var expired = RequestDocument.Of(_grid.Sign(_key, _policy) with { Expires = _grid.Now.AddSeconds(-1) });
        var admin = PolicyAdmin.Of(_grid.Admins[2].Parsed);
        var filled = RejectedRequests.None;
        for (var i = 0; i < 4 * RejectedRequests.PerAdmin; i++)
            filled = filled.With(expired, [admin], _grid.Now, default).Value;
        _node.Inside.Change(state => state.With(filled));
        var (doubted, later) = (Payment(), Payment());

        await _node.RefusesAsync(RefusalCode.EnclaveBusy, _grid.Rejected(doubted.Request, 2));
        await _node.AskAsync(_grid.Rejected(doubted.Request, 2, 0));

        await _node.AskAsync(new AddAuthoritiesCall(_grid.Bundle(_grid.AdminCa.List(2, _grid.In(TimeSpan.Zero)))));
        await _node.AskAsync(_grid.Rejected(later.Request, 2));
    }

    [Fact]
    public async Task Expired_rejection_is_dropped_by_a_signed_time_and_not_by_the_hosts_clock()
    {
        var first = Payment();
        await _node.AskAsync(_grid.Rejected(first.Request, 2));
        _time.Advance(TimeSpan.FromHours(2));
        _grid.Now = _time.GetUtcNow();

        await _node.AskAsync(_grid.Rejected(Payment().Request, 2));
        Assert.Contains(Hash256.Sha256(first.Request.Span), await _node.AskAsync(new RejectedCall()));

        await _node.AskAsync(new AddAuthoritiesCall(_grid.Bundle(_grid.AdminCa.List(2, _grid.In(TimeSpan.Zero)))));
        await _node.AskAsync(_grid.Rejected(Payment().Request, 2));
        Assert.DoesNotContain(Hash256.Sha256(first.Request.Span), await _node.AskAsync(new RejectedCall()));
    }

    [Fact]
    public void Statement_call_and_section_are_frozen()
    {
        var (ones, twos) = (new string('1', 64), new string('2', 64));
        var section = Convert.FromHexString("5661756c74477269642f76312f72656a656374656400" + "00000001" + ones + "0000000000000005" + twos);
        var call = new WireWriter();
        new RejectCall(new byte[] { 1 }, [new Rejection(new byte[] { 2 }, new byte[] { 3 }, "no")]).Write(call);

        Assert.Equal(
            "5661756c74477269642f76312f72656a65637400" + ones + "9390298f3fb0c5b160498935d79cb139aef28e1c47358b4bbba61862b9c26e59",
            Convert.ToHexStringLower(RejectionStatement.For(new Hash256(Convert.FromHexString(ones)), "no"))
        );
        Assert.Equal("0000000101" + "00000001" + "0000000102" + "0000000103" + "000000026e6f", Convert.ToHexStringLower(call.Written));
        Assert.Equal([new Hash256(Convert.FromHexString(ones))], RejectedRequests.Parse(section).Value.Hashes);
        Assert.Equal(section, RejectedRequests.Parse(section).Value.ToBytes());
        Refused.With(
            RefusalCode.StoreTampered,
            RejectedRequests.Parse(Convert.FromHexString("5661756c74477269642f76312f72656a656374656400" + "00000000"))
        );
    }

    private static Eip1559Transaction Pay(EthereumAddress to, ulong value, ulong price, ulong nonce = 3) =>
        new()
        {
            ChainId = 1,
            Nonce = nonce,
            To = to,
            Value = value,
            GasLimit = 21_000,
            MaxFeePerGas = price,
            MaxPriorityFeePerGas = 1,
        };

    private async Task<EthereumAddress> OwnAddressAsync()
    {
        var account = await _node.AskAsync(new DeriveAccountCall(_key, _grid.Sign(_key, _policy).Path));
        return EthereumAddress.Of(ExtendedPublicKey.FromBytes(account.Span).Value.PublicKey);
    }

    private PerformCall Payment() => _grid.Approved(_grid.Sign(_key, _policy));

    private RejectCall Rejected(Request request, int admin) => _grid.Rejected(RequestDocument.Of(request).Utf8, admin);
}
