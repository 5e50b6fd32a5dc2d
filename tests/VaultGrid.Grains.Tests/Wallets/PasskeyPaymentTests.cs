using System.Security.Cryptography;
using VaultGrid.Model.Certificates;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Payments that passkeys approve, counted by real enclaves.</summary>
[OnLoop]
public sealed class PasskeyPaymentTests(WalletSite site) : WalletTests(site)
{
    private const string Origin = "https://vault.example";

    [Fact]
    public async Task Passkeys_wait_for_an_own_key_and_once_one_is_revoked_a_cancellation_is_approved_anew()
    {
        var (grid, people) = (Site.Site.Grid, Site.Site.Admins);
        ForgedCertificate[] passkeys =
        [
            people.Leaf(people.AdminCa, CertificateIdentity.Admin(1)),
            people.Leaf(people.AdminCa, CertificateIdentity.Admin(2)),
        ];
        var policy = Site.Policy("touched") with
        {
            Passkeys = new PasskeyRules([], Beside: 1, IsDeviceBound: false).For(
                passkeys.Select(passkey => new Passkey(PolicyAdmin.Of(passkey.Parsed), Origin))
            ),
        };
        await Site.MakeKeyAsync(policy);
        var account = await Site.OpenAsync(opening => opening with { KeyId = policy.KeyId });
        await Site.Chain.AutomineAsync(false);

        var payment = await account.SendAsync("touched");
        var request = RequestDocument
            .Parse((await grid.GetRequestAsync(payment.RequestId!.Value, Cancellation)).Value.Request!.Value.Span)
            .Value;
        foreach (var passkey in passkeys)
            Assert.Null((await grid.ApproveAsync(request.Request.Id, Touch(passkey, request), Cancellation)).Refusal);
        Assert.Contains("own keys", (await account.SendAsync("touched")).Detail, StringComparison.Ordinal);
        var status = (await grid.GetRequestAsync(request.Request.Id, Cancellation)).Value;
        Assert.Null(status.Refusal);
        Assert.Equal(1, RequestBrief.ProgressOf(request.Request, [], policy, status).OwnKeysMissing);
        Assert.Equal(RefusalCode.ApprovalQuorum, (await grid.ExecuteAsync(request.Request.Id, Cancellation)).Code());
        await account.ApproveAsync(payment, 0);
        await account.UntilAsync("touched", Sent);
        Assert.Equal(payment.RequestId, (await account.SpeedUpAsync("touched")).Value.RequestId);

        await Site.Site.RevokeAsync(passkeys[1]);
        var cancellation = (await account.CancelAsync("touched")).Value;
        Assert.NotEqual(payment.RequestId, cancellation.RequestId);
        await account.ApproveAsync(cancellation);
        await account.UntilAsync("touched", now => now is { Unsigned: null, State: Sent });
        await account.UntilAsync("touched", Cancelled);
    }

    [Fact]
    public async Task Passkey_rejects_a_payment_without_an_own_key_beside_it_but_no_change()
    {
        var (grid, people) = (Site.Site.Grid, Site.Site.Admins);
        var passkey = people.Leaf(people.AdminCa, CertificateIdentity.Admin(1));
        var policy = Site.Policy("doubting") with
        {
            Passkeys = new PasskeyRules([new Passkey(PolicyAdmin.Of(passkey.Parsed), Origin)], Beside: 1, IsDeviceBound: false),
        };
        var (key, next) = (await Site.MakeKeyAsync(policy), Site.Policy("doubting", after: policy));
        var account = await Site.OpenAsync(opening => opening with { KeyId = policy.KeyId });
        var payment = (await grid.GetRequestAsync((await account.SendAsync("doubted")).RequestId!.Value, Cancellation)).Value;
        var change = (
            await grid.SubmitAsync(Site.Site.Approved(people.ChangePolicy(key, policy, next), next.ToUtf8()).Submission, Cancellation)
        ).Value;
        Task<Outcome<RequestStatus>> RejectAsync(RequestStatus request, byte[] statement) =>
            grid.RejectAsync(request.RequestId, new(passkey.Der, Touch(passkey, statement).Signature, "no"), Cancellation);

        Assert.Equal(RefusalCode.ApprovalStranger, (await RejectAsync(change, RejectionStatement.For(change.Hash, "no"))).Code());
        Assert.Equal(RefusalCode.ApprovalInvalid, (await RejectAsync(payment, ApprovalStatement.For(payment.Hash))).Code());
        Assert.Null((await RejectAsync(payment, RejectionStatement.For(payment.Hash, "no"))).Value.Behind);

        Assert.True((await account.UntilAsync("doubted", Dropped)).Rejected);

        // It freezes too, and no other touch passes for that.
        var draft = KeyFreeze.Draft(key, policy, "no").Value with { Certificate = passkey.Der };
        Task<Outcome<KeyFreezes>> FreezeAsync(byte[] statement) =>
            grid.FreezeKeyAsync(
                payment.Cluster,
                key,
                FreezeSubmission.Of(draft with { Signature = Touch(passkey, statement).Signature }),
                Cancellation
            );
        Assert.Equal(RefusalCode.ApprovalInvalid, (await FreezeAsync(RejectionStatement.For(key, "no"))).Code());
        Assert.Equal(passkey.Identity.Uri, Assert.Single((await FreezeAsync(draft.Statement())).Value.Items).By);
    }

    [Fact]
    public async Task Phones_approve_a_payment_that_waited_through_their_enrolment()
    {
        // What docs/reference/console.md grants their host.
        await Site.Site.ChangeRightsAsync("grant requester to client/phones on cluster 1");
        var (grid, people) = (Site.Site.As("client/phones"), Site.Site.Admins);
        TestPhone[] phones = [new(people.Admins[0]), new(people.Admins[1])];
        var policy = Site.Policy("phoned");
        var key = await Site.MakeKeyAsync(policy);
        var account = await Site.OpenAsync(opening => opening with { KeyId = policy.KeyId });
        var waiting = await account.SendAsync("waiting");
        Assert.Equal(RefusalCode.ApprovalInvalid, await TouchAsync(phones[0]));

        var next = policy.WithOwnPasskeys(phones.Select(phone => phone.Passkey)).Following(policy, keepsRequests: true).Value;
        var change = Site.Site.Approved(people.ChangePolicy(key, policy, next), next.ToUtf8());
        Assert.Null((await grid.ExecuteApprovedAsync(change.Submission, change.Approvals, Cancellation)).Refusal);
        var inbox = new RequestQuery { Awaits = phones[0].Passkey.Identity, Limit = PageQuery.LimitMax };
        Assert.Contains((await grid.ListRequestsAsync(inbox, Cancellation)).Value.Items, one => one.RequestId == waiting.RequestId);
        foreach (var phone in phones)
            Assert.Null(await TouchAsync(phone));
        await account.UntilAsync("waiting", Final);

        async Task<RefusalCode?> TouchAsync(TestPhone phone)
        {
            var status = (await grid.GetRequestAsync(waiting.RequestId!.Value, Cancellation)).Value;
            var (certificate, assertion) = phone.Approve(RequestDocument.Parse(status.Request!.Value.Span).Value);
            return (await grid.ApproveAsync(status.RequestId, new(certificate, assertion), Cancellation)).Refusal?.Code;
        }
    }

    private static RequestApproval Touch(ForgedCertificate passkey, RequestDocument request) =>
        Touch(passkey, ApprovalStatement.For(request.Hash));

    private static RequestApproval Touch(ForgedCertificate passkey, byte[] statement) =>
        new(passkey.Der, TestPhone.Assertion((ECDsa)passkey.Key, statement, Origin));
}
