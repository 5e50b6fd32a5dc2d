using System.Text;
using VaultGrid.Crypto;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Tests.Certificates;

namespace VaultGrid.Model.Tests.Approvals;

/// <summary>The host of an origin can have its passkeys sign anything. These are the limits of what that gets it.</summary>
public sealed class OwnPasskeyTests
{
    private const string Elsewhere = "https://bob.example";

    // The generator of P-256.
    private const string Listed =
        "\"vaultgrid://admin/1 https://approve.example 0x3059301306072a8648ce3d020106082a8648ce3d03010703420004"
        + "6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c2964fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5\"";

    private static readonly string Frozen =
        $$"""{"admins":["vaultgrid://admin/1 {{default(Hash256)}}"],"algorithms":[],"keyId":"treasury","number":"1","ownPasskeys":[{{Listed}}],"paths":[],"permissions":[],"predecessor":"none","quorum":"1","refresh":"none","v":7}""";

    private static readonly RequestDocument Request = RequestDocument.Of(RequestSamples.All["sign-digest"]);
    private static readonly ForgedCertificate[] Admins = [Admin(1), Admin(2), Admin(3)];
    private static readonly TestPhone Alice = new(Admins[0]),
        Spare = new(Admins[0]),
        Bob = new(Admins[1], Elsewhere);

    [Fact]
    public void Phones_approve_anything_but_a_backup_or_an_import()
    {
        foreach (var request in RequestSamples.All.Values.Select(RequestDocument.Of))
        {
            var isExport = request.Request is BackupKeyRequest or ImportKeyRequest;
            Assert.Equal(isExport ? RefusalCode.ApprovalInvalid : null, Check(request, Alice.Approve(request), Bob.Approve(request)));
        }
    }

    [Fact]
    public void Host_of_one_administrator_makes_no_quorum()
    {
        var own = Alice.Approve(Request);

        Assert.Equal(RefusalCode.ApprovalQuorum, Check(Request, own));
        Assert.Equal(RefusalCode.ApprovalDuplicate, Check(Request, own, Spare.Approve(Request)));
        Assert.Equal(RefusalCode.ApprovalDuplicate, Check(Request, own, TestGrid.ApproveBytes(Request.Hash, Admins[0])));
        Assert.Equal(RefusalCode.ApprovalInvalid, Check(Request, own, own with { Certificate = Admins[1].Der }));
        Assert.Equal(RefusalCode.ApprovalInvalid, Check(Request, own, Bob.Approve(Request, at: TestPhone.UsualOrigin)));
        Assert.Equal(RefusalCode.ApprovalInvalid, Check(Request, own, new TestPhone(Admins[1]).Approve(Request)));
    }

    [Fact]
    public void Touch_counts_for_one_statement_and_for_no_namesake()
    {
        var policy = Policy(Alice);
        var release = VerdictStatement.For(Request.Hash, clears: true, ForgedGrid.Start, "known");
        var (released, rejected) = (Alice.Touch(release.ToBytes()), Alice.Touch(RejectionStatement.For(Request.Hash, "no")));
        var rejections = new RejectionCheck(Request, policy, new CertificateCache(), certificate => certificate);

        Assert.Null(VerdictCheck.OfAdmin(policy, Admins[0].Parsed, release, released).Refusal);
        Assert.Null(rejections.CheckOne(new Rejection(Admins[0].Der, rejected, "no")).Refusal);
        Assert.NotNull(VerdictCheck.OfAdmin(policy, Admins[0].Parsed, release, rejected).Refusal);
        Assert.False(AdminSignature.Approves(policy, Admins[0].Parsed, Request, rejected));
        Assert.False(AdminSignature.Verifies(policy, Admin(1).Parsed, release.ToBytes(), released));
    }

    [Fact]
    public void Quorum_is_warned_when_one_host_makes_a_quorum()
    {
        Assert.Empty(PasskeyHosts.Warnings(Policy(Alice, Spare, Bob)));
        Assert.StartsWith(
            "the passkeys at approve.example make a quorum",
            Assert.Single(PasskeyHosts.Warnings(Policy(Alice, new TestPhone(Admins[1], $"{TestPhone.UsualOrigin}:8443")))),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Quorum_is_warned_when_one_host_is_enough_for_a_permit()
    {
        var ruled = Frozen
            .Replace("{", "{\"addresses\":[],", StringComparison.Ordinal)
            .Replace("\"keyId", "\"groups\":[\"desk 1\"],\"keyId", StringComparison.Ordinal)
            .Replace("\"quorum", "\"prices\":[],\"quorum", StringComparison.Ordinal)
            .Replace("\"v\"", "\"rules\":[\"permit transfer with 1 of desk\"],\"tokens\":[],\"v\"", StringComparison.Ordinal);
        var read = Parse(ruled).Value;

        Assert.Equal(ruled, Encoding.UTF8.GetString(read.ToUtf8()));
        Assert.StartsWith(
            "the passkeys at approve.example are enough for 'permit transfer",
            Assert.Single(PasskeyHosts.Warnings(Policy(Alice, Bob) with { Rules = read.Rules })),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Approvers_see_the_origin_and_the_code_of_a_new_passkey()
    {
        var (before, after) = (Policy(Alice), Policy(Alice, Bob));

        Assert.Contains(Differences.Between(before, after), line =>
            line.Value.EndsWith($"{Elsewhere}, code {Bob.Passkey.Code}", StringComparison.Ordinal)
        );
        Assert.Contains(Bob.Passkey.Code, Assert.Single(Differences.Warnings(before, after)), StringComparison.Ordinal);
    }

    [Fact]
    public void Removed_passkeys_outdate_backups_up_to_their_last_quorum()
    {
        KeyPolicy[] policies = [Policy(), Policy(Alice, Bob), Policy(Alice, Spare, Bob), Policy(Bob)];
        var history = policies.Select((policy, place) => policy with { Number = (ulong)place + 1 }).ToList();

        Assert.Equal(0ul, Policy(Bob).LastOfRemovedPasskeys(history));
        Assert.Equal(3ul, Policy().LastOfRemovedPasskeys(history));
    }

    [Fact]
    public void Bytes_of_a_policy_with_own_passkeys_are_frozen() =>
        Assert.Equal(Frozen, Encoding.UTF8.GetString(Parse(Frozen).Value.ToUtf8()));

    [Fact]
    public void Administrators_of_a_cluster_have_no_passkeys() =>
        Assert.Equal(
            RefusalCode.PolicyMalformed,
            Parse(Frozen.Replace("treasury", "provisioning", StringComparison.Ordinal)).Refusal?.Code
        );

    [Theory]
    [InlineData("\"v\":7", "\"v\":6")]
    [InlineData("1 https", "2 https")]
    [InlineData("https", "http")]
    [InlineData("51f5", "51f6")]
    [InlineData("51f5", "51F5")]
    [InlineData(Listed, "")]
    public void Passkey_that_does_not_fit_is_refused(string written, string other) =>
        Assert.Equal(RefusalCode.PolicyMalformed, Parse(Frozen.Replace(written, other, StringComparison.Ordinal)).Refusal?.Code);

    [Fact]
    public void Passkeys_are_few_in_order_and_each_of_one_person()
    {
        var two = Policy(Alice, Bob);
        KeyPolicy[] unfit =
        [
            two with
            {
                OwnPasskeys = [Bob.Passkey, Alice.Passkey],
            },
            two.WithOwnPasskeys([Alice.Passkey, Bob.Passkey with { Key = Alice.Passkey.Key }]),
            two.WithOwnPasskeys([Bob.Passkey with { Key = Admins[0].Parsed.Key }]),
            Policy([.. Enumerable.Range(0, OwnPasskey.MaxPerAdmin + 1).Select(_ => new TestPhone(Admins[0]))]),
        ];

        Assert.Equal(two, KeyPolicy.Parse(two.ToUtf8()).Value);
        Assert.All(unfit, policy => Assert.Equal(RefusalCode.PolicyMalformed, KeyPolicy.Parse(policy.ToUtf8()).Refusal?.Code));
    }

    private static ForgedCertificate Admin(uint number) =>
        new(CertificateIdentity.Admin(number), ForgedGrid.Shared.AdminCa, ForgedGrid.Start);

    private static Outcome<KeyPolicy> Parse(string text) => KeyPolicy.Parse(Encoding.UTF8.GetBytes(text));

    private static RefusalCode? Check(RequestDocument request, params Approval[] approvals) =>
        ApprovalCheck
            .Check(request, approvals, Policy(Alice, Spare, Bob), new CertificateCache(), certificate => certificate)
            .Refusal?.Code;

    private static KeyPolicy Policy(params TestPhone[] phones) =>
        Parse(Frozen).Value.WithOwnPasskeys(phones.Select(phone => phone.Passkey)) with
        {
            Quorum = 2,
            Admins = [.. Admins.Select(admin => PolicyAdmin.Of(admin.Parsed))],
        };
}
