using System.Security.Cryptography;

namespace VaultGrid.Testing;

/// <summary>Freezes by a test's administrators.</summary>
public static class Freezes
{
    public const string Reason = "the backend has leaked";

    public static KeyFreeze Freeze(this ForgedCertificate admin, Hash256 key, string? client = null, ulong round = 0)
    {
        var draft = new KeyFreeze(key, new FreezeMark(client, round), Reason);
        var signature = ((ECDsa)admin.Key).SignData(draft.Statement(), HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
        return draft with { Certificate = admin.Der, Signature = signature };
    }

    /// <summary>The next policy, as <c>key unfreeze</c> writes it.</summary>
    public static KeyPolicy Lifting(this KeyPolicy policy, KeyFreeze freeze) =>
        (policy with { Lifts = policy.Lifts.Lifting(freeze.Mark.Client, freeze.Mark.Round) }).Following(policy, keepsRequests: true).Value;
}
