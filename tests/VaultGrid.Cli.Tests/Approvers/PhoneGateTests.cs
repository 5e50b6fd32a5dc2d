using System.Globalization;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Http;
using VaultGrid.Cli.Approvers;
using VaultGrid.Cli.Running;
using VaultGrid.Crypto;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests;

/// <summary>Who gets into the host for phones, and what they can do there. The way through a browser is in tests/browser.</summary>
public sealed class PhoneGateTests
{
    private const string Origin = TestPhone.UsualOrigin;

    private static readonly DateTimeOffset Start = new(2027, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly IReadOnlyList<ForgedCertificate> Admins = new TestGrid(Start).Admins;

    private readonly ManualTime _time = new(Start);
    private readonly TestPhone _phone = new(Admins[0]);
    private readonly List<EnrolledPhone> _listed = [];
    private readonly PhoneGate _gate;

    public PhoneGateTests()
    {
        _listed.Add(new EnrolledPhone(Admins[0].Parsed, _phone.Passkey));
        _gate = new PhoneGate(new PhoneRoster(() => Task.FromResult(_listed.ToList()), _time) { Pause = TimeSpan.Zero }, _time);
    }

    [Fact]
    public async Task Only_a_listed_passkey_at_this_origin_signs_in()
    {
        var challenge = _gate.NewChallenge();
        var newcomer = new TestPhone(Admins[1]);

        await RefusesAsync("caller.refused", challenge, newcomer.Touch(challenge));
        await RefusesAsync("caller.refused", challenge, _phone.Touch(challenge, at: "https://approve.example.net"));
        await AsksToSignInAsync("guessed");

        _listed.Add(new EnrolledPhone(Admins[1].Parsed, newcomer.Passkey));
        Assert.Equal(Admins[1].Identity, (await _gate.AdmitAsync(Call(await SignInAsync(newcomer)))).Identity);
    }

    [Fact]
    public async Task Neither_an_earlier_sign_in_nor_an_approval_lets_anybody_in()
    {
        var (used, late) = (_gate.NewChallenge(), _gate.NewChallenge());
        _ = await _gate.SignInAsync(used, _phone.Touch(used));

        foreach (var challenge in new[] { used, ApprovalStatement.For(default), new PhoneSessions(_time).NewChallenge(), [] })
            await RefusesAsync("call.expired", challenge, _phone.Touch(challenge));
        _time.Advance(PhoneSessions.ChallengeLife + Second);
        await RefusesAsync("call.expired", late, _phone.Touch(late));
    }

    [Fact]
    public async Task Session_signs_nothing_without_a_touch_for_that_statement()
    {
        var call = Call(await SignInAsync(_phone));
        var statement = ApprovalStatement.For(Hash256.Sha256("shown"u8));
        _ = await _gate.AdmitAsync(call);

        var asked = Assert.Throws<ApproverAnswerException>(() => PhoneGate.Sign(call, statement));
        var touch = _phone.Touch(Hex.Decode(asked.Answer.Challenge!));
        call.Request.Headers[PhoneGate.AssertionHeader] = Hex.Encode(touch);

        Assert.Equal(touch, PhoneGate.Sign(call, statement));
        Assert.Throws<CommandEndedException>(() => PhoneGate.Sign(call, ApprovalStatement.For(Hash256.Sha256("another"u8))));
    }

    [Theory]
    [InlineData(-20, -20)]
    [InlineData(-301, 0)]
    [InlineData(1, 0)]
    public async Task Repeated_call_keeps_its_time_if_that_is_recent(int claimed, int taken)
    {
        var call = Call(await SignInAsync(_phone));
        call.Request.Headers[PhoneGate.TimeHeader] = (Start.ToUnixTimeSeconds() + claimed).ToString(CultureInfo.InvariantCulture);
        _ = await _gate.AdmitAsync(call);

        Assert.Equal(Start.AddSeconds(taken), PhoneGate.Now(call));
    }

    [Fact]
    public async Task Session_ends_with_its_time_or_its_passkey()
    {
        var old = await SignInAsync(_phone);
        _time.Advance(PhoneSessions.Life);
        await AsksToSignInAsync(old);

        var lost = await SignInAsync(_phone);
        _listed.Clear();
        _time.Advance(PhoneRoster.MaxAge);
        await AsksToSignInAsync(lost);
    }

    [Fact]
    public async Task Strangers_cause_one_reading_of_the_grid_at_a_time_with_pauses()
    {
        var answer = new TaskCompletionSource<List<EnrolledPhone>>();
        var readings = 0;
        var roster = new PhoneRoster(ReadAsync, _time);

        var calls = Enumerable.Range(0, 20).Select(_ => roster.FindAsync(_ => false)).ToList();
        answer.SetResult(_listed);

        Assert.All(await Task.WhenAll(calls), Assert.Null);
        var next = roster.FindAsync(_ => false);
        Assert.NotNull(await roster.FindAsync(_ => true));
        Assert.Equal(1, readings);

        _time.Advance(roster.Pause);
        Assert.Null(await next);
        Assert.Equal(2, readings);

        Task<List<EnrolledPhone>> ReadAsync()
        {
            readings++;
            return answer.Task;
        }
    }

    [Fact]
    public void Session_reads_only_requests_whose_policy_lists_its_person()
    {
        var policy = new KeyPolicy
        {
            KeyId = KeyId.Parse("treasury"),
            Number = 1,
            Predecessor = null,
            Quorum = 1,
            Admins = [PolicyAdmin.Of(Admins[0].Parsed)],
            Algorithms = [],
            Paths = [],
        };

        PhoneGate.CheckConcerns(Admins[0].Parsed, [policy.ToUtf8()]);
        Assert.Throws<CommandEndedException>(() => PhoneGate.CheckConcerns(Admins[1].Parsed, [policy.ToUtf8()]));
        Assert.Throws<CommandEndedException>(() => PhoneGate.CheckConcerns(Admins[0].Parsed, []));
    }

    [Fact]
    public void Link_holds_for_its_signer_at_one_origin_for_an_hour()
    {
        var invitation = Invitation.For(Hash256.Sha256("key"u8), Start);
        var token = invitation.Link(Origin, Sign).Split('/')[^1];
        var people = Admins.Select(admin => admin.Parsed).ToList();

        Assert.Equal((invitation, people[1]), Invitation.Open(token, Origin, people, Start + Invitation.Life).Value);
        Assert.Equal(RefusalCode.CallExpired, Invitation.Open(token, Origin, people, Start + Invitation.Life + Second).Refusal?.Code);
        Assert.Equal(RefusalCode.CallerRefused, Invitation.Open(token, "https://other.example", people, Start).Refusal?.Code);
        Assert.Equal(RefusalCode.CallerRefused, Invitation.Open(token, Origin, [people[0]], Start).Refusal?.Code);
        for (var at = 0; at < token.Length; at++)
        {
            var changed = token.Remove(at, 1).Insert(at, token[at] == 'A' ? "w" : "A");
            Assert.All([changed, token[..at]], damaged => Assert.NotNull(Invitation.Open(damaged, Origin, [people[1]], Start).Refusal));
        }

        static byte[] Sign(byte[] statement) =>
            ((ECDsa)Admins[1].Key).SignData(statement, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
    }

    private static DefaultHttpContext Call(string token) => new() { Request = { Headers = { Authorization = $"Bearer {token}" } } };

    private async Task<string> SignInAsync(TestPhone phone)
    {
        var challenge = _gate.NewChallenge();
        return (await _gate.SignInAsync(challenge, phone.Touch(challenge))).Token;
    }

    private async Task RefusesAsync(string code, byte[] challenge, byte[] assertion) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<CommandEndedException>(() => _gate.SignInAsync(challenge, assertion))).Code);

    private async Task AsksToSignInAsync(string token) =>
        Assert.Equal(401, (await Assert.ThrowsAsync<ApproverAnswerException>(() => _gate.AdmitAsync(Call(token)))).Status);
}
