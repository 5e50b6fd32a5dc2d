using System.Globalization;
using Microsoft.AspNetCore.Http;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Approvers;

/// <summary>Admits people by their passkeys, and has those sign. The pages' side is <c>Site/phones/passkey.js</c>.</summary>
/// <remarks>A call that signs comes twice. The first is answered with the statement, and the second brings the assertion.</remarks>
internal sealed class PhoneGate(PhoneRoster roster, TimeProvider time)
{
    public const string AssertionHeader = "Passkey-Assertion",
        TimeHeader = "Passkey-Time";

    private readonly PhoneSessions _sessions = new(time);

    public byte[] NewChallenge() => _sessions.NewChallenge();

    public async Task<(string Token, OwnPasskey Passkey)> SignInAsync(byte[] challenge, byte[] assertion)
    {
        var phone = await roster.FindAsync(one => one.Passkey.Verifies(challenge, assertion))
            ?? throw Refused(
                RefusalCode.CallerRefused,
                "this passkey doesn't count here: its request still waits for the quorum, or it was removed; otherwise the host's log says why"
            );
        var token = _sessions.Open(phone.Passkey, challenge) ?? throw Refused(RefusalCode.CallExpired, "that took too long: sign in again");
        return (token, phone.Passkey);
    }

    public async Task<RoleCertificate> AdmitAsync(HttpContext http)
    {
        if (
            http.Request.Headers.Authorization.ToString().Split(' ') is not ["Bearer", var token]
            || _sessions.Find(token) is not { } passkey
            || await roster.FindAsync(one => one.Passkey == passkey) is not { } phone
        )
            throw new ApproverAnswerException(
                StatusCodes.Status401Unauthorized,
                Need("sign-in", "load this page again, and sign in with your passkey")
            );
        http.Features.Set(new Admitted(passkey, TimeOf(http.Request)));
        return phone.Person;
    }

    /// <summary>Refuses a request unless one of its policies lists the person. The grid's word will do for that.</summary>
    public static void CheckConcerns(RoleCertificate person, IEnumerable<ReadOnlyMemory<byte>> inForce)
    {
        if (!inForce.Any(utf8 => KeyPolicy.Parse(utf8.Span).Is(out var policy, out _) && policy.Admins.Contains(PolicyAdmin.Of(person))))
            throw Refused(RefusalCode.RequestUnknown, $"the grid shows no policy by which {person.Identity} decides on this request");
    }

    public static DateTimeOffset Now(HttpContext http) => http.Features.Get<Admitted>()!.Time;

    public static byte[] Sign(HttpContext http, byte[] statement)
    {
        var admitted = http.Features.Get<Admitted>()!;
        if (!Hex.TryDecode(http.Request.Headers[AssertionHeader], out var assertion))
        {
            var asked = Need("touch", "this takes a touch of your passkey") with
            {
                Challenge = Hex.Encode(statement),
                Time = admitted.Time.ToUnixTimeSeconds(),
            };
            throw new ApproverAnswerException(StatusCodes.Status428PreconditionRequired, asked);
        }

        return admitted.Passkey.Verifies(statement, assertion)
            ? assertion
            : throw Refused(RefusalCode.ApprovalInvalid, "nothing was sent: try again, with the passkey that you signed in with");
    }

    private static CommandEndedException Refused(RefusalCode code, string detail) =>
        CommandEndedException.Refused(new Refusal(code, detail));

    private static PageProblem Need(string need, string detail) => new(RefusalCode.CallerUnauthenticated.Name(), detail, need);

    // The second call must build the statement of the first, but may not choose its date.
    private DateTimeOffset TimeOf(HttpRequest request)
    {
        var now = time.GetUtcNow().ToUnixTimeSeconds();
        var isRepeated =
            long.TryParse(request.Headers[TimeHeader], NumberStyles.None, CultureInfo.InvariantCulture, out var first)
            && first <= now
            && now - first <= PhoneSessions.ChallengeLife.TotalSeconds;
        return DateTimeOffset.FromUnixTimeSeconds(isRepeated ? first : now);
    }

    private sealed record Admitted(OwnPasskey Passkey, DateTimeOffset Time);
}
