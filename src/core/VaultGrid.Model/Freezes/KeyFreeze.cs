using System.Diagnostics.CodeAnalysis;
using System.Text;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>
/// One administrator's order that a key sign nothing, or nothing for one client, until a policy lifts it (Enclave/SPEC.md, "Freezes").
/// A <see cref="PayeeRemoval"/> travels in the same form.
/// </summary>
/// <param name="Key">The hash of the key's creation record.</param>
/// <param name="Mark">What is frozen, and for which time.</param>
/// <param name="Reason">Why, in the administrator's words.</param>
public sealed record KeyFreeze(Hash256 Key, FreezeMark Mark, string Reason)
{
    /// <summary>The certificate of the administrator or of their passkey, DER.</summary>
    public ReadOnlyMemory<byte> Certificate { get; init; }

    /// <summary>Over <see cref="Statement"/>, in the forms of <see cref="Approval.Signature"/>.</summary>
    public ReadOnlyMemory<byte> Signature { get; init; }

    /// <summary>In a removal: the quorum's approvals, in place of reason, certificate and signature.</summary>
    public IReadOnlyList<RemovalApproval> Approvals { get; init; } = [];

    /// <summary>A freeze of the lowest round, which lacks only certificate and signature. Follow it with <see cref="Dated"/>.</summary>
    /// <param name="key">The hash of the key's creation record.</param>
    /// <param name="policy">Its policy in force.</param>
    /// <param name="reason">Why: one line of up to 200 characters.</param>
    /// <param name="client">The name of a client that the policy permits; null for the whole key.</param>
    public static Outcome<KeyFreeze> Draft(Hash256 key, KeyPolicy policy, string reason, string? client = null)
    {
        ArgumentNullException.ThrowIfNull(policy);
        var draft = new KeyFreeze(key, policy.Lifts.Next(client), reason);
        return FreezeCheck.Terms(draft, policy).Then<KeyFreeze>(_ => draft);
    }

    /// <summary>This draft in a round that no earlier lift names, so that holders keep it whatever a silo does with such a lift.</summary>
    /// <param name="policy">The key's policy in force.</param>
    /// <param name="now">The time, which outdates also the lifts of a freeze that a relay hides.</param>
    /// <param name="standing">The freezes that the signer knows. Those that the policy doesn't admit don't count.</param>
    public KeyFreeze Dated(KeyPolicy policy, DateTimeOffset now, IEnumerable<KeyFreeze> standing)
    {
        ArgumentNullException.ThrowIfNull(policy);
        var round = standing
            .Where(one => one.Key == Key && one.Mark.Covers(Mark) && FreezeCheck.Under(policy, one).Refusal is null)
            .Select(one => one.Mark.Round + 1)
            .Concat([Mark.Round, (ulong)now.ToUnixTimeSeconds()])
            .Max();
        return this with { Mark = Mark with { Round = Math.Min(round, policy.Lifts.HighestRound(Mark.Client)) } };
    }

    /// <summary>The bytes that are signed: <c>"VaultGrid/v1/freeze" ‖ 0x00 ‖ key ‖ SHA-256(mark) ‖ SHA-256(reason)</c>.</summary>
    public byte[] Statement() => Tagged.Statement("freeze", new WireWriter().Hash(Key).Hash(Of(Mark.ToString())).Hash(Of(Reason)).Written);

    /// <summary>The identity in its certificate. Nothing is verified.</summary>
    public string Signer() => RoleCertificate.Parse(Certificate.Span).Is(out var signer, out _) ? signer.Identity.Uri : "nobody";

    /// <summary>Its encoding in base64, as requests and pins have it.</summary>
    public override string ToString() => Convert.ToBase64String(ToBytes());

    /// <summary>Reads what <see cref="ToString"/> wrote. No signature is verified.</summary>
    public static bool TryParse(string? text, [NotNullWhen(true)] out KeyFreeze? freeze)
    {
        freeze = null;
        if (text is null || !System.Buffers.Text.Base64.IsValid(text))
            return false;
        var reader = new WireReader(Convert.FromBase64String(text));
        freeze = Read(ref reader);
        return reader.End("a freeze", out _) && freeze.ToString() == text;
    }

    /// <summary>Writes it in VaultGrid's binary encoding.</summary>
    public static void Write(WireWriter writer, KeyFreeze freeze)
    {
        ArgumentNullException.ThrowIfNull(writer);
        ArgumentNullException.ThrowIfNull(freeze);
        FreezeMark.Write(writer.Hash(freeze.Key), freeze.Mark);
        if (freeze.Mark.Payee is null)
            writer.Text(freeze.Reason).Bytes(freeze.Certificate.Span).Bytes(freeze.Signature.Span);
        else
            writer.List(freeze.Approvals, RemovalApproval.Write);
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public static KeyFreeze Read(ref WireReader reader)
    {
        var (key, mark) = (reader.Hash(), FreezeMark.Read(ref reader));
        var freeze = mark.Payee is not null
            ? PayeeRemoval.Of(key, mark, reader.List(Approval.Limit, RemovalApproval.Read))
            : new KeyFreeze(key, mark, reader.Text(3 * Rejection.ReasonLimit))
            {
                Certificate = reader.Bytes(Approval.CertificateLimit).ToArray(),
                Signature = reader.Bytes(Approval.SignatureLimit).ToArray(),
            };
        if (FreezeCheck.Form(freeze).Refusal is { } malformed)
            reader.Fail(malformed.Detail);
        return freeze;
    }

    /// <summary>Equal by content.</summary>
    public bool Equals(KeyFreeze? other) => other is not null && PublicBytes.Equal(ToBytes(), other.ToBytes());

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Key, Mark);

    private byte[] ToBytes()
    {
        var writer = new WireWriter();
        Write(writer, this);
        return writer.ToArray();
    }

    private static Hash256 Of(string text) => Hash256.Sha256(Encoding.UTF8.GetBytes(text));
}
