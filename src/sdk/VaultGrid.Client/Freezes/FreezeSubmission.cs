namespace VaultGrid.Client;

/// <summary>An administrator's freeze of a key.</summary>
/// <param name="Round">The time in Unix seconds, and above the round of this subject in the policy's <c>lifts</c>.</param>
/// <param name="Reason">Why: 1 to 200 characters of visible text.</param>
/// <param name="Certificate">The administrator's certificate, DER.</param>
/// <param name="Signature">Over the statement of the <see cref="KeyFreeze"/>, in the forms that an approval's has.</param>
/// <param name="Client">The name of the client whose permits are frozen. Left out for the whole key.</param>
public sealed record FreezeSubmission(
    ulong Round,
    string Reason,
    ReadOnlyMemory<byte> Certificate,
    ReadOnlyMemory<byte> Signature,
    string? Client = null
)
{
    /// <summary>The message for a signed freeze.</summary>
    public static FreezeSubmission Of(KeyFreeze freeze)
    {
        ArgumentNullException.ThrowIfNull(freeze);
        return new(freeze.Mark.Round, freeze.Reason, freeze.Certificate, freeze.Signature, freeze.Mark.Client);
    }

    /// <summary>The freeze that it says of a key. Nothing is verified.</summary>
    public KeyFreeze ToFreeze(Hash256 key) =>
        new(key, new FreezeMark(Client, Round), Reason) { Certificate = Certificate, Signature = Signature };
}
