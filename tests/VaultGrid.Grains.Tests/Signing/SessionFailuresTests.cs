using VaultGrid.Grains.Signing;
using VaultGrid.Grains.Sites;
using static VaultGrid.Grains.Tests.Signing.SignerChoiceTests;

namespace VaultGrid.Grains.Tests.Signing;

public sealed class SessionFailuresTests
{
    private static readonly ImmutableArray<NodeId> Signers = NodesOf("1/1 2/1");
    private static readonly Refusal NobodyLeft = new(RefusalCode.GridUnavailable, "nobody is left");

    private readonly NodePenalties _penalties = new(TimeSpan.FromHours(1), TimeProvider.System);
    private readonly SessionFailures _failures;

    public SessionFailuresTests() => _failures = new SessionFailures(2, _penalties, penalisesAbsence: false);

    [Theory]
    [InlineData("enclave.detached", true, false)]
    [InlineData("node.not-member", true, false)]
    [InlineData("key.unknown", true, false)]
    [InlineData("revocations.overdue", true, false)]
    [InlineData("policy.rules", true, false)]
    [InlineData("enclave.busy", false, false)]
    [InlineData("session.unknown", false, false)]
    [InlineData("session.alarmed", false, true)]
    [InlineData("certificate.revoked", false, false)]
    [InlineData("code.of-a-newer-enclave", false, false)]
    public void Refusal_excludes_its_node_or_blocks_its_set_or_raises_suspicion(string code, bool isExcluded, bool isBlocked)
    {
        Said("1/1", code);
        Assert.Equal(isExcluded, _failures.IsExcluded(Signers[0]));
        Assert.Equal(isBlocked, _failures.IsBlocked(Signers));
        Assert.Equal(!isExcluded && !isBlocked, _failures.Suspicions(Signers[0]) > 0);
        Assert.Equal(code.StartsWith("certificate", StringComparison.Ordinal), _failures.Suspicions(Signers[1]) > 0);
    }

    [Fact]
    public void Every_final_code_ends_the_signature_without_penalty_or_blame() =>
        Assert.All(Enum.GetValues<RefusalCode>().Where(code => code.IsFinal()), code =>
        {
            var failures = new SessionFailures(2, _penalties, penalisesAbsence: true);
            ImmutableArray<SessionMishap> refusals = [.. Signers.Select(node => new SessionMishap(0, node, code.Name(), "", []))];
            failures.Add(Signers, refusals);
            if (refusals[0].IsAboutCertificate())
            {
                failures.Add(Signers, refusals);
                Assert.Null(failures.Agreed);
                failures.AddLastResort(Signers);
                failures.Add(Signers, refusals);
            }

            Assert.Equal(code, failures.Agreed?.Code);
            Assert.Empty(failures.Blames.ToReports());
            Assert.Empty(_penalties.Penalised);
        });

    [Fact]
    public void Final_refusal_counts_once_the_threshold_of_different_nodes_gives_it()
    {
        Said("1/1", "approval.quorum");
        Said("1/1", "approval.quorum");
        Said("2/1", "approval.invalid");
        Said("3/1", "enclave.detached");
        Said("3/2", "enclave.detached");
        Assert.Null(_failures.Agreed);
        Said("4/1", "approval.quorum");
        Assert.Equal(RefusalCode.ApprovalQuorum, _failures.Agreed?.Code);
    }

    [Fact]
    public void Refused_certificate_is_final_only_when_no_one_signer_was_in_every_try()
    {
        Refuse("1/1 2/1");
        Assert.Null(_failures.Agreed);
        Refuse("1/1 3/1");
        Assert.Null(_failures.Agreed);
        Refuse("2/1 3/1");
        Assert.Equal(RefusalCode.CertificateRevoked, _failures.Agreed?.Code);

        void Refuse(string signers) =>
            _failures.Add(
                NodesOf(signers),
                [.. NodesOf(signers).Select(node => new SessionMishap(0, node, "certificate.revoked", "", []))]
            );
    }

    [Theory]
    [InlineData(KeyKind.ThresholdEcdsa, 2)]
    [InlineData(KeyKind.Ecdsa, 5)]
    public void Refused_certificate_is_not_final_while_f_signers_own_would_explain_it(KeyKind kind, int finalAfter)
    {
        var (key, limits) = (new ThresholdKey(kind, default, 1, 3, default), new SessionLimits(default, default, 1));
        var failures = new SigningGroup(
            key,
            new ShareHolders(null!, new OtherSites([], new BridgeGateways()), []),
            limits,
            _penalties,
            TimeProvider.System
        )
        {
            Load = new SessionLoad(TimeProvider.System),
        }.NewFailures();

        // 1/1 or 1/4 is in each of the first four.
        string[] tries = ["1/1 1/2 1/3", "1/4 1/5 1/6", "1/1 1/5 1/7", "1/2 1/4 1/7", "1/3 1/6 1/7"];
        foreach (var signers in tries.Take(finalAfter).Select(NodesOf))
        {
            Assert.Null(failures.Agreed);
            failures.Add(signers, [.. signers.Select(node => new SessionMishap(0, node, "certificate.revoked", "", []))]);
        }

        Assert.Equal(RefusalCode.CertificateRevoked, failures.Agreed?.Code);
    }

    [Fact]
    public void Final_refusal_that_others_disprove_by_signing_is_penalised()
    {
        Said("1/1", "call.denied");
        _failures.Succeeded(NodesOf("2/1 3/1"));
        Assert.Equal([Signers[0]], _penalties.Penalised);
    }

    [Fact]
    public void Holders_that_miss_their_shares_keep_no_others_from_being_asked()
    {
        Said("1/1", "state.conflict");
        Said("2/1", "state.conflict");
        Assert.Null(_failures.Agreed);
    }

    [Theory]
    [InlineData("session.unknown", "enclave.detached", RefusalCode.GridUnavailable)]
    [InlineData("state.conflict", "enclave.detached", RefusalCode.GridUnavailable)]
    [InlineData("enclave.detached", "enclave.detached", RefusalCode.GridUnavailable)]
    [InlineData("session.unknown", "enclave.busy", RefusalCode.EnclaveBusy)]
    [InlineData("revocations.overdue", "call.denied", RefusalCode.CallDenied)]
    [InlineData("enclave.detached", "approval.quorum", RefusalCode.ApprovalQuorum)]
    [InlineData("enclave.detached", "revocations.overdue", RefusalCode.RevocationsOverdue)]
    [InlineData("key.unknown", "session.unknown", RefusalCode.KeyUnknown)]
    public void Caller_gets_the_refusal_that_tells_most(string first, string second, RefusalCode best)
    {
        Said("1/1", first);
        Said("2/1", second);
        Assert.Equal(best, _failures.BestRefusal(NobodyLeft).Code);
    }

    [Fact]
    public void Abort_names_its_suspects()
    {
        _failures.Add(Signers, [new SessionMishap(2, Signers[1], "session.aborted", "what came does not fit", Signers)]);
        var best = _failures.BestRefusal(NobodyLeft);
        Assert.Equal(RefusalCode.SessionAborted, best.Code);
        Assert.Contains("1/1, 2/1", best.Detail, StringComparison.Ordinal);
    }

    private void Said(string node, string code) => _failures.Add(Signers, [new SessionMishap(0, NodeId.Parse(node), code, "", [])]);
}
