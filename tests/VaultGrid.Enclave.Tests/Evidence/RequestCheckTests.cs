using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Tests;

/// <summary>Whether a request is approved, and what certificates do to the clock that is asked.</summary>
public sealed class RequestCheckTests
{
    private readonly ManualTime _time = new();
    private readonly TestGrid _grid;
    private readonly EnclaveClock _clock;
    private readonly CertificateGate _certificates;
    private readonly RequestCheck _requests;
    private readonly KeyPolicy _next;
    private readonly PolicyChain _admins;
    private readonly TrustedAuthorities _authorities;

    public RequestCheckTests()
    {
        _grid = new TestGrid(_time.GetUtcNow().AddDays(-1)) { Now = _time.GetUtcNow() };
        _clock = new EnclaveClock(_time, DateTimeOffset.UnixEpoch);
        _certificates = new CertificateGate(_clock);
        _requests = new RequestCheck(_clock, _certificates);
        _next = TestGrid.Policy(KeyId.Provisioning, 2, _grid.Admins, _grid.AdminPolicy);
        _admins = PolicyChain.Start(_grid.AdminPolicy).Then(chain => chain.Add(_next, _time.GetUtcNow())).Value;
        _authorities = TrustedAuthorities
            .Pin(_grid.Root.Der)
            .Value.TryAdd(AuthorityBundle.Parse(_grid.Bundle()).Value, _time.GetUtcNow())
            .Value;
    }

    private VaultState State => StoreLayout.Fresh with { Authorities = _authorities };

    [Fact]
    public void A_request_that_took_effect_elsewhere_needs_its_quorum_and_no_more()
    {
        // Under the policy of then, long after it has expired.
        var call = _grid.Approved(_grid.CreateKey(_grid.KeyPolicy()));
        _time.Advance(TimeSpan.FromHours(2));
        Assert.Equal(RefusalCode.RequestExpired, Approved(call).Refusal?.Code);
        Assert.Null(Quorum(call).Refusal);
        Assert.Equal(RefusalCode.ApprovalQuorum, Quorum(call with { Approvals = [call.Approvals[1]] }).Refusal?.Code);
        Assert.Equal(
            RefusalCode.StateStale,
            Quorum(_grid.Approved(_grid.CreateKey(_grid.KeyPolicy()) with { Policy = Hash256.Sha256([1]) })).Refusal?.Code
        );
    }

    [Fact]
    public void A_new_request_is_under_the_policy_in_force_and_in_time()
    {
        Assert.Null(Approved(_grid.Approved(_grid.CreateKey(_grid.KeyPolicy(), admins: _next))).Refusal);
        Assert.Equal(RefusalCode.PolicySuperseded, Approved(_grid.Approved(_grid.CreateKey(_grid.KeyPolicy()))).Refusal?.Code);
        var request = _grid.CreateKey(_grid.KeyPolicy(), admins: _next);
        Assert.Equal(RefusalCode.StateStale, Approved(_grid.Approved(request with { Revocations = 2 })).Refusal?.Code);
        Assert.Null(Approved(_grid.Approved(request with { Revocations = 0 })).Refusal);
        var call = _grid.Approved(request);
        Assert.Equal(RefusalCode.ApprovalQuorum, Approved(call with { Approvals = [call.Approvals[0]] }).Refusal?.Code);
    }

    [Fact]
    public void A_purpose_that_hides_a_character_is_no_new_request_and_stays_a_record()
    {
        var request = _grid.CreateKey(_grid.KeyPolicy(), admins: _next) with { Purpose = "to Alice" };
        foreach (var hidden in (string[])["\u3164", "\u115f", "\u034f", "\ufe0f", "\u2800", "\u00a0", "\u3000", "\U000e0100"])
        {
            Assert.Throws<FormatException>(() => RequestDocument.Of(request with { Purpose = "to" + hidden + "Alice" }));
            var utf8 = System.Text.Encoding.UTF8.GetBytes(
                System
                    .Text.Encoding.UTF8.GetString(RequestDocument.Of(request).Utf8.Span)
                    .Replace("to Alice", "to" + hidden + "Alice", StringComparison.Ordinal)
            );
            var document = RequestDocument.Parse(utf8).Value;
            var call = new PerformCall(utf8, [_grid.Approve(document, _grid.Admins[0]), _grid.Approve(document, _grid.Admins[1])], default);
            Assert.Equal(RefusalCode.RequestMalformed, Approved(call).Refusal?.Code);
            Assert.Null(Quorum(call).Refusal);
        }

        Assert.Null(Approved(_grid.Approved(request with { Purpose = "für Ælice, 愛 ✔" })).Refusal);
    }

    [Fact]
    public void A_signature_under_rules_is_approved_by_nobody_who_can_not_ask_them()
    {
        var policy = Ruled.Policy(_grid, "permit any with 1 of desk");
        var (chain, call) = (PolicyChain.Start(policy).Value, _grid.Approved(_grid.Sign(default, policy)));
        var document = RequestDocument.Parse(call.Request.Span).Value;
        Assert.Equal(RefusalCode.PolicyRules, _requests.Approved(document, call.Approvals, chain, State).Refusal?.Code);
        Assert.Equal([PolicyAdmin.Of(_grid.Admins[0].Parsed)], _requests.Approvers(document, [call.Approvals[0]], chain, State).Value);
        Assert.Equal(
            RefusalCode.ApprovalDuplicate,
            _requests.Approvers(document, [call.Approvals[0], call.Approvals[0]], chain, State).Refusal?.Code
        );

        // Everything else is up to the quorum, as ever.
        var change = _grid.Approved(_grid.ChangePolicy(default, policy, policy));
        Assert.Null(_requests.Approved(RequestDocument.Parse(change.Request.Span).Value, change.Approvals, chain, State).Refusal);
    }

    [Fact]
    public void Without_a_list_of_the_Admin_CA_nothing_is_approved()
    {
        var bundle = _grid.Bundle([.. _grid.Authorities.Where(ca => ca != _grid.AdminCa).Select(ca => ca.List(1, _grid.Start))]);
        var state = StoreLayout.Fresh with
        {
            Authorities = TrustedAuthorities.Pin(_grid.Root.Der).Value.TryAdd(AuthorityBundle.Parse(bundle).Value, _time.GetUtcNow()).Value,
        };
        var call = _grid.Approved(_grid.CreateKey(_grid.KeyPolicy(), admins: _next));
        Assert.Equal(
            RefusalCode.RevocationsMissing,
            _requests.Approved(RequestDocument.Parse(call.Request.Span).Value, call.Approvals, _admins, state).Refusal?.Code
        );
    }

    [Fact]
    public void A_certificate_that_counts_raises_the_clock_to_its_beginning()
    {
        var (now, admin) = (_time.GetUtcNow(), Admin());
        admin.NotBefore = now.AddMinutes(-1);
        Assert.Null(Judge(admin).Refusal);
        Assert.Equal(admin.NotBefore, _clock.Floor);
    }

    [Fact]
    public void A_certificate_of_later_raises_the_clock_and_then_counts()
    {
        var admin = Admin();
        admin.NotBefore = _time.GetUtcNow().AddHours(1);
        Assert.Null(Judge(admin).Refusal);
        Assert.Equal((admin.NotBefore, admin.NotBefore), (_clock.Floor, _clock.Now));
    }

    [Fact]
    public void Certificates_do_not_raise_the_clock_by_more_than_an_hour_in_all()
    {
        var (first, second) = (Admin(), Admin());
        (first.NotBefore, second.NotBefore) = (_time.GetUtcNow().AddHours(1), _time.GetUtcNow().AddHours(2));
        Assert.Null(Judge(first).Refusal);
        Assert.Equal(RefusalCode.CertificateExpired, Judge(second).Refusal?.Code);
        Assert.Equal(first.NotBefore, _clock.Floor);
    }

    [Fact]
    public void What_does_not_count_raises_nothing()
    {
        var expired = Admin();
        expired.NotAfter = expired.NotBefore.AddHours(1);
        Assert.Equal(RefusalCode.CertificateExpired, Judge(expired).Refusal?.Code);
        var stranger = new TestGrid(_grid.Start).Leaf(_grid.AdminCa, CertificateIdentity.Admin(1));
        stranger.SigningKey = _grid.DeviceCa.Key;
        stranger.NotBefore = _time.GetUtcNow().AddHours(1);
        Assert.NotNull(Judge(stranger).Refusal);
        var client = _grid.Leaf(_grid.RelayCa, CertificateIdentity.Client("desk").Value);
        client.NotBefore = _time.GetUtcNow().AddHours(1);
        Assert.Equal(RefusalCode.CertificateRole, Judge(client).Refusal?.Code);
        Assert.Equal(DateTimeOffset.UnixEpoch, _clock.Floor);
    }

    private ForgedCertificate Admin() => _grid.Leaf(_grid.AdminCa, CertificateIdentity.Admin(1));

    private Outcome<RoleCertificate> Judge(ForgedCertificate certificate) =>
        _certificates.Now(certificate.Parsed, CertificateRole.Admin, _authorities);

    private Outcome<Done> Approved(PerformCall call) =>
        _requests.Approved(RequestDocument.Parse(call.Request.Span).Value, call.Approvals, _admins, State);

    private Outcome<Done> Quorum(PerformCall call) =>
        _requests.Quorum(RequestDocument.Parse(call.Request.Span).Value, call.Approvals, _admins, State);
}
