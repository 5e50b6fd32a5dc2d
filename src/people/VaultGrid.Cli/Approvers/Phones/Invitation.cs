using System.Buffers.Text;
using System.Security.Cryptography;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Wire;
using VaultGrid.WebConsole;

namespace VaultGrid.Cli.Approvers;

/// <summary>An administrator's signed leave to ask for one passkey in their name. It grants nothing: the quorum decides.</summary>
/// <param name="Key">The key whose policy is to list the passkey.</param>
/// <param name="Request">The id of the request. The grid takes an id once, so the host needn't remember used links.</param>
/// <param name="Expires">When the link ends.</param>
internal sealed record Invitation(Hash256 Key, RequestId Request, DateTimeOffset Expires)
{
    public static readonly TimeSpan Life = TimeSpan.FromHours(1);

    private const int IdLength = 16;

    public static Invitation For(Hash256 key, DateTimeOffset now) =>
        new(key, RequestId.At(now, RandomNumberGenerator.GetBytes(IdLength)), now + Life);

    /// <summary>Reads the last part of a link, and finds who of a host's people has signed it.</summary>
    public static Outcome<(Invitation Invitation, RoleCertificate Person)> Open(
        string token,
        string origin,
        IEnumerable<RoleCertificate> people,
        DateTimeOffset now
    )
    {
        var reader = new WireReader(Base64Url.IsValid(token) ? Base64Url.DecodeFromChars(token) : []);
        var key = reader.Hash();
        var id = reader.Fixed(IdLength);
        var expires = reader.Time();
        var signature = reader.Bytes(Approval.SignatureLimit).ToArray();
        if (!reader.End("the link", out _))
            return new Refusal(RefusalCode.InputMalformed, "this link is damaged: copy all of it");

        var invitation = new Invitation(key, RequestId.FromRandom(id), expires);
        var statement = invitation.Statement(origin);
        if (people.FirstOrDefault(one => one.Key.VerifiesStatement(statement, signature)) is not { } person)
            return new Refusal(
                RefusalCode.CallerRefused,
                "this link is of nobody whom this host serves: ask its operator to add you with --for"
            );
        return now <= expires ? (invitation, person) : new Refusal(RefusalCode.CallExpired, "this link has expired: make a new one");
    }

    /// <summary>The link. Its secret stands behind '#', so that no preview and no log of a proxy gets it.</summary>
    public string Link(string origin, Func<byte[], byte[]> sign) =>
        $"{origin}{ConsoleSite.Root}#/enrol/{Base64Url.EncodeToString(Body().Bytes(sign(Statement(origin))).Written)}";

    private WireWriter Body() => new WireWriter().Hash(Key).Fixed(Request.Value.ToByteArray(bigEndian: true)).Time(Expires);

    private byte[] Statement(string origin) => Tagged.Statement("invitation", Body().Text(origin).Written);
}
