using System.Buffers.Text;
using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Tests.Certificates;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model.Tests.Approvals;

/// <summary>
/// A WebAuthn approval counts as the policy says and in no other way. What a real browser makes is tested in tests/browser.
/// </summary>
public sealed class PasskeyTests
{
    private const string Origin = "https://vault.example:8443";
    private const byte Verified = 0x05,
        Synced = 0x1d;

    private static readonly RequestDocument Request = RequestDocument.Of(RequestSamples.All["sign-digest"]);
    private static readonly ForgedCertificate[] Own = [Admin(1), Admin(2), Admin(3)];
    private static readonly ForgedCertificate First = Admin(1),
        Spare = Admin(1),
        Second = Admin(2);

    private static readonly string Frozen = $$"""
        {"admins":["vaultgrid://admin/1 0x{{new string(
            'a',
            64
        )}}"],"algorithms":[],"keyId":"treasury","number":"1","passkeyKind":"device-bound","passkeys":["vaultgrid://admin/1 0x{{new string(
            'b',
            64
        )}} {{Origin}}"],"passkeysBeside":"0","paths":[],"permissions":[],"predecessor":"none","quorum":"1","refresh":"none","v":4}
        """;

    [Theory]
    [InlineData(0, 0, 2, 0, 0)]
    [InlineData(1, 0, 2, 1, 1)]
    [InlineData(2, 0, 2, 2, 2)]
    [InlineData(1, 0, 1, 1, 1)]
    [InlineData(1, 1, 1, 0, 0)]
    [InlineData(2, 1, 1, 1, 1)]
    public void Progress_tells_of_the_own_keys_that_passkeys_wait_for(int beside, int own, int passkeys, int missing, int ownKeysMissing)
    {
        var approvers = Own.TakeLast(own).Concat(new[] { First, Second }.Take(passkeys)).Select(one => PolicyAdmin.Of(one.Parsed));

        var progress = ApprovalProgress.Count(Request.Request, [], Policy(beside), approvers, default);

        Assert.Equal((missing, ownKeysMissing), (progress.Missing, progress.OwnKeysMissing));
        Assert.Equal(missing == 0 ? 0 : passkeys, progress.Uncounted.Count);
        Assert.Equal(missing == 0, progress.Text.EndsWith("no more needed", StringComparison.Ordinal));
    }

    [Fact]
    public void Passkeys_count_once_the_own_keys_beside_them_have_approved()
    {
        Assert.Equal(2, Check(Policy(beside: 0), Touch(First), Touch(Second)).Value.Length);
        Assert.Equal(RefusalCode.ApprovalQuorum, Check(Policy(), Touch(First), Touch(Second)).Refusal?.Code);
        Assert.Equal(3, Check(Policy(), Touch(First), Touch(Second), Sign(Own[2])).Value.Length);
        Assert.Equal(RefusalCode.ApprovalQuorum, Check(Policy(beside: 2), Touch(First), Touch(Second), Sign(Own[2])).Refusal?.Code);
    }

    [Fact]
    public void Rules_that_ask_for_one_approver_do_not_hear_of_a_passkey_alone() =>
        Assert.Empty(ApprovalCheck.Count(Request, [Touch(First)], Policy(), new CertificateCache(), certificate => certificate).Value);

    [Fact]
    public void An_administrator_counts_once_whichever_keys_they_use()
    {
        Assert.Equal(RefusalCode.ApprovalDuplicate, Check(Policy(), Touch(First), Sign(Own[0])).Refusal?.Code);
        Assert.Equal(RefusalCode.ApprovalDuplicate, Check(Policy(), Sign(Own[0]), Touch(First)).Refusal?.Code);
        Assert.Equal(RefusalCode.ApprovalDuplicate, Check(Policy(beside: 0), Touch(First), Touch(Spare)).Refusal?.Code);
    }

    [Fact]
    public void A_policy_takes_no_passkey_that_it_does_not_list_as_one()
    {
        Assert.Equal(RefusalCode.ApprovalStranger, With(Touch(First), Policy() with { Passkeys = null }));
        Assert.Equal(RefusalCode.ApprovalStranger, With(Touch(Admin(1))));
        Assert.Equal(RefusalCode.ApprovalInvalid, With(Touch(Own[0])));
        Assert.Equal(RefusalCode.ApprovalInvalid, With(Sign(First)));
    }

    [Fact]
    public void A_passkey_approves_nothing_but_signatures()
    {
        foreach (var request in RequestSamples.All.Values.Select(RequestDocument.Of))
        {
            var outcome = ApprovalCheck.Count(
                request,
                [Touch(First, ClientData(request))],
                Policy(beside: 0),
                new CertificateCache(),
                certificate => certificate
            );
            Assert.Equal(request.Request is SignRequest ? null : RefusalCode.ApprovalStranger, outcome.Refusal?.Code);
        }
    }

    [Theory]
    [InlineData(",\"crossOrigin\":false", "", true)]
    [InlineData("false", "false,\"later\":[1]", true)]
    [InlineData("//", "\\/\\/", true)]
    [InlineData("{", "\uFEFF{", true)]
    [InlineData("webauthn.get", "webauthn.create", false)]
    [InlineData("\"challenge", "\"other", false)]
    [InlineData("\"origin", "\"other", false)]
    [InlineData("\",\"origin", "A\",\"origin", false)]
    [InlineData("8443", "8444", false)]
    [InlineData("//", "//other.", false)]
    [InlineData("false", "true", false)]
    [InlineData("false", "0", false)]
    [InlineData("false", "false,\"topOrigin\":\"https://other.example\"", false)]
    [InlineData("{", "{\"origin\":\"https://other.example\",", false)]
    [InlineData("webauthn.get", "webauthn.get\\ud800", false)]
    [InlineData("}", "", false)]
    public void Client_data_names_this_request_and_this_site(string usual, string other, bool counts) =>
        Assert.Equal(
            counts ? null : RefusalCode.ApprovalInvalid,
            With(Touch(First, ClientData(Request).Replace(usual, other, StringComparison.Ordinal)))
        );

    [Fact]
    public void The_device_verified_its_user_for_this_host_and_is_of_the_kind_that_is_asked_for()
    {
        Assert.Equal(RefusalCode.ApprovalInvalid, With(Touch(First, flags: 0x01)));
        Assert.Equal(RefusalCode.ApprovalInvalid, With(Touch(First, flags: 0x04)));
        Assert.Equal(RefusalCode.ApprovalInvalid, With(Touch(First, host: "example")));
        Assert.Null(With(Touch(First, flags: Synced)));
        Assert.Null(With(Touch(First), Policy(isDeviceBound: true)));
        Assert.Equal(RefusalCode.ApprovalInvalid, With(Touch(First, flags: Synced), Policy(isDeviceBound: true)));
    }

    [Theory]
    [InlineData(0x0d, true)]
    [InlineData(0x15, false)]
    public void A_backup_is_believed_only_of_a_credential_that_can_have_one(byte flags, bool counts) =>
        Assert.Equal(counts ? null : RefusalCode.ApprovalInvalid, With(Touch(First, flags: flags)));

    [Fact]
    public void Extension_outputs_are_ignored() => Assert.Null(With(Touch(First, flags: 0x85, extensions: [0xa1, 0x61, 0x78, 0xf5])));

    [Fact]
    public void No_byte_of_an_assertion_can_be_changed_cut_off_or_added()
    {
        var (whole, rules, key) = (Touch(First).Signature.ToArray(), Policy().Passkeys!, First.Parsed.Key);
        var passkey = rules.Find(PolicyAdmin.Of(First.Parsed))!;
        bool Counts(byte[] assertion) => rules.Check(Request, passkey, key, assertion).Refusal is null;

        Assert.True(Counts(whole));
        Assert.False(Counts([.. whole, 0]));
        for (var at = 0; at < whole.Length; at++)
            Assert.False(Counts(whole[..at]) || Counts([.. whole[..at], (byte)(whole[at] ^ 1), .. whole[(at + 1)..]]), $"byte {at}");
    }

    [Fact]
    public void The_bytes_of_a_policy_with_passkeys_are_frozen() =>
        Assert.Equal(Frozen, Encoding.UTF8.GetString(KeyPolicy.Parse(Encoding.UTF8.GetBytes(Frozen)).Value.ToUtf8()));

    [Fact]
    public void A_policy_with_passkeys_keeps_its_rules()
    {
        var ruled = Frozen
            .Replace("{", "{\"addresses\":[],", StringComparison.Ordinal)
            .Replace("\"keyId", "\"groups\":[],\"keyId", StringComparison.Ordinal)
            .Replace("\"v\"", "\"rules\":[\"permit transfer\"],\"tokens\":[],\"v\"", StringComparison.Ordinal);
        Assert.Equal(ruled, Encoding.UTF8.GetString(KeyPolicy.Parse(Encoding.UTF8.GetBytes(ruled)).Value.ToUtf8()));
    }

    [Theory]
    [InlineData("\"v\":4", "\"v\":2")]
    [InlineData("1 0xb", "2 0xb")]
    [InlineData("bb", "aa")]
    [InlineData("\"0\"", "\"1\"")]
    [InlineData("device-bound", "some")]
    [InlineData("treasury", "provisioning")]
    [InlineData("https", "http")]
    [InlineData("vault.example", "192.0.2.1")]
    [InlineData("8443", "443")]
    [InlineData("8443", "8443/")]
    public void A_policy_whose_passkeys_do_not_fit_is_refused(string written, string other) =>
        Assert.Equal(
            RefusalCode.PolicyMalformed,
            KeyPolicy.Parse(Encoding.UTF8.GetBytes(Frozen.Replace(written, other, StringComparison.Ordinal))).Refusal?.Code
        );

    private static ForgedCertificate Admin(uint number) =>
        new(CertificateIdentity.Admin(number), ForgedGrid.Shared.AdminCa, ForgedGrid.Start);

    private static byte[] Signed(ForgedCertificate by, byte[] data) =>
        ((ECDsa)by.Key).SignData(data, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);

    private static Approval Sign(ForgedCertificate admin) => new(admin.Der, Signed(admin, ApprovalStatement.For(Request.Hash)));

    private static string ClientData(RequestDocument request) =>
        $$"""{"type":"webauthn.get","challenge":"{{Base64Url.EncodeToString(ApprovalStatement.For(request.Hash))}}","origin":"{{Origin}}","crossOrigin":false}""";

    private static Approval Touch(
        ForgedCertificate passkey,
        string? clientData = null,
        byte flags = Verified,
        string host = "vault.example",
        byte[]? extensions = null
    )
    {
        var client = Encoding.UTF8.GetBytes(clientData ?? ClientData(Request));
        byte[] data = [.. SHA256.HashData(Encoding.ASCII.GetBytes(host)), flags, 0, 0, 0, 1, .. extensions ?? []];
        return new Approval(
            passkey.Der,
            new WireWriter()
                .Fixed("VaultGrid/v1/webauthn\0"u8)
                .Bytes(data)
                .Bytes(client)
                .Bytes(Signed(passkey, [.. data, .. SHA256.HashData(client)]))
                .ToArray()
        );
    }

    private static RefusalCode? With(Approval approval, KeyPolicy? policy = null) =>
        Check(policy ?? Policy(), approval, Sign(Own[2])).Refusal?.Code;

    private static Outcome<ImmutableArray<PolicyAdmin>> Check(KeyPolicy policy, params Approval[] approvals) =>
        ApprovalCheck.Check(Request, approvals, KeyPolicy.Parse(policy.ToUtf8()).Value, new CertificateCache(), certificate => certificate);

    private static KeyPolicy Policy(int beside = 1, bool isDeviceBound = false) =>
        new()
        {
            KeyId = KeyId.Parse("treasury"),
            Number = 1,
            Predecessor = null,
            Quorum = 2,
            Admins = [.. Own.Select(admin => PolicyAdmin.Of(admin.Parsed))],
            Algorithms = [],
            Paths = [],
            Passkeys = new PasskeyRules([], beside, isDeviceBound).For(
                new[] { First, Spare, Second }.Select(passkey => new Passkey(PolicyAdmin.Of(passkey.Parsed), Origin))
            ),
        };
}
