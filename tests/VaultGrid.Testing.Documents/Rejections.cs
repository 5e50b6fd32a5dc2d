using System.Security.Cryptography;

namespace VaultGrid.Testing;

/// <summary>Rejections by a test's administrators.</summary>
public static class Rejections
{
    public const string Reason = "nobody knows this payee";

    public static Rejection Reject(this ForgedCertificate admin, Hash256 request, string reason = Reason)
    {
        var statement = RejectionStatement.For(request, reason);
        var signature = ((ECDsa)admin.Key).SignData(statement, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
        return new Rejection(admin.Der, signature, reason);
    }

    /// <summary>The call that rejects a request, by administrators counted from 0.</summary>
    public static RejectCall Rejected(this TestGrid grid, ReadOnlyMemory<byte> request, params int[] admins) =>
        new(request, [.. admins.Select(admin => grid.Admins[admin].Reject(Hash256.Sha256(request.Span)))]);
}
