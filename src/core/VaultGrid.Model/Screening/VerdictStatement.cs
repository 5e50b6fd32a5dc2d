using System.Text;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>What a verdict's signature is over.</summary>
/// <param name="Sheet">The hash of the sheet.</param>
/// <param name="Clears">False for a refusal.</param>
/// <param name="Time">When it was given, in whole seconds.</param>
/// <param name="Reason">SHA-256 of the reason in UTF-8, or what <see cref="Qualified"/> has made of that.</param>
public sealed record VerdictStatement(Hash256 Sheet, bool Clears, DateTimeOffset Time, Hash256 Reason)
{
    /// <summary>How long enclaves take a verdict for a payment's first signature.</summary>
    public static readonly TimeSpan Life = TimeSpan.FromHours(1);

    /// <summary>How far a signer's clock may be ahead.</summary>
    public static readonly TimeSpan Skew = TimeSpan.FromMinutes(5);

    private static ReadOnlySpan<byte> ClearanceTag => "VaultGrid/v1/clearance\0"u8;

    /// <summary>The statement of a verdict with this reason, which may be empty.</summary>
    public static VerdictStatement For(Hash256 sheet, bool clears, DateTimeOffset time, string reason) =>
        new(sheet, clears, time, Hash256.Sha256(Encoding.UTF8.GetBytes(reason)));

    /// <summary>True for a clearance among a request's approvals (<see cref="ToApproval"/>).</summary>
    public static bool IsClearance(Approval approval)
    {
        ArgumentNullException.ThrowIfNull(approval);
        return approval.Signature.Span.StartsWith(ClearanceTag);
    }

    /// <summary>Reads such a clearance as one of this sheet. Nothing is verified.</summary>
    public static Outcome<(VerdictStatement Statement, ReadOnlyMemory<byte> Signature)> FromApproval(Approval approval, Hash256 sheet)
    {
        ArgumentNullException.ThrowIfNull(approval);
        var reader = new WireReader(approval.Signature.Span);
        _ = reader.Fixed(ClearanceTag.Length);
        var clearance = (new VerdictStatement(sheet, Clears: true, reader.Time(), reader.Hash()), reader.Rest());
        return reader.End("a clearance", out var refusal) ? clearance : refusal;
    }

    /// <summary>The statement that also orders a measure, or names a freeze. With neither it stays as it is.</summary>
    /// <param name="measure">What is ordered.</param>
    /// <param name="freeze">The <see cref="Hash"/> of the deposit's last freeze. No verdict from before that freeze can name it.</param>
    public VerdictStatement Qualified(DepositMeasure measure, Hash256? freeze) =>
        measure == DepositMeasure.None && freeze is null
            ? this
            : this with
            {
                Reason = Hash256.Of("verdict-terms", new WireWriter().U8((byte)measure).Hash(freeze ?? default).Hash(Reason).Written),
            };

    /// <summary>The name by which a later verdict refers to it.</summary>
    public Hash256 Hash() => Hash256.Sha256(ToBytes());

    /// <summary>The bytes that are signed.</summary>
    public byte[] ToBytes() => Tagged.Statement("verdict", new WireWriter().Hash(Sheet).Flag(Clears).Time(Time).Hash(Reason).Written);

    /// <summary>True while enclaves take it for a first signature.</summary>
    public bool IsFresh(DateTimeOffset now) => Time <= now + Skew && now - Time <= Life;

    /// <summary>A clearance as it travels to enclaves: among the approvals, so that the audit log names its certificate.</summary>
    public Approval ToApproval(ReadOnlyMemory<byte> certificate, ReadOnlySpan<byte> signature) =>
        new(certificate, new WireWriter().Fixed(ClearanceTag).Time(Time).Hash(Reason).Fixed(signature).ToArray());
}
