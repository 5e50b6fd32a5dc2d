using VaultGrid.Model.Json;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>An administrator's no to a request: their certificate, and their signature over <see cref="RejectionStatement"/>.</summary>
/// <param name="Certificate">The administrator's certificate, DER.</param>
/// <param name="Signature">In the forms of <see cref="Approval.Signature"/>.</param>
/// <param name="Reason">Why, in the administrator's words.</param>
public sealed record Rejection(ReadOnlyMemory<byte> Certificate, ReadOnlyMemory<byte> Signature, string Reason)
{
    /// <summary>The longest reason, in characters.</summary>
    public const int ReasonLimit = 200;

    /// <summary>Checks that there is a reason, and that whoever reads it sees all of it; <c>approval.malformed</c>.</summary>
    public static Outcome<Done> CheckReason(string reason)
    {
        ArgumentNullException.ThrowIfNull(reason);
        if (string.IsNullOrWhiteSpace(reason) || reason.Length > ReasonLimit)
            return new Refusal(RefusalCode.ApprovalMalformed, $"a rejection's reason must have 1 to {ReasonLimit} characters");
        return PlainText.FirstUnseen(reason) is { } unseen
            ? new Refusal(RefusalCode.ApprovalMalformed, $"a rejection's reason must be one line of visible text: {unseen}")
            : default(Done);
    }

    /// <summary>Writes it in VaultGrid's binary encoding.</summary>
    public static void Write(WireWriter writer, Rejection rejection)
    {
        ArgumentNullException.ThrowIfNull(writer);
        ArgumentNullException.ThrowIfNull(rejection);
        writer.Bytes(rejection.Certificate.Span).Bytes(rejection.Signature.Span).Text(rejection.Reason);
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public static Rejection Read(ref WireReader reader) =>
        new(
            reader.Bytes(Approval.CertificateLimit).ToArray(),
            reader.Bytes(Approval.SignatureLimit).ToArray(),
            reader.Text(3 * ReasonLimit)
        );
}
