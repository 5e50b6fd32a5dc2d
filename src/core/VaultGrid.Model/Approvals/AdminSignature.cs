using VaultGrid.Model.Certificates;

namespace VaultGrid.Model;

/// <summary>Decides whether an administrator has signed: with the key of their certificate, or with an <see cref="OwnPasskey"/>.</summary>
/// <remarks>Whether the certificate counts, and whether the policy lists it, is the caller's to check.</remarks>
public static class AdminSignature
{
    /// <summary>True where they have signed a tagged statement.</summary>
    public static bool Verifies(KeyPolicy policy, RoleCertificate admin, ReadOnlySpan<byte> statement, ReadOnlySpan<byte> signature)
    {
        ArgumentNullException.ThrowIfNull(policy);
        ArgumentNullException.ThrowIfNull(admin);
        return admin.Key.VerifiesStatement(statement, signature) || IsOfPasskey(policy, admin, statement, signature);
    }

    /// <summary>True where they have approved a request.</summary>
    /// <param name="policy">The policy that judges the request; without it no passkey counts.</param>
    /// <param name="admin">The certificate in the approval.</param>
    /// <param name="request">What was approved.</param>
    /// <param name="signature">The signature in the approval.</param>
    /// <param name="signatures">Verifies a signature of the certificate's key; null for who remembers none.</param>
    public static bool Approves(
        KeyPolicy? policy,
        RoleCertificate admin,
        RequestDocument request,
        ReadOnlySpan<byte> signature,
        StatementVerifier? signatures = null
    )
    {
        ArgumentNullException.ThrowIfNull(admin);
        ArgumentNullException.ThrowIfNull(request);
        var statement = ApprovalStatement.For(request.Hash);
        if (signatures?.Invoke(admin.Key, statement, signature) ?? admin.Key.VerifiesStatement(statement, signature))
            return true;
        return policy is not null && TakesPasskeys(request.Request) && IsOfPasskey(policy, admin, statement, signature);
    }

    /// <summary>False for the requests that take a key out of its enclaves, which nothing can undo.</summary>
    public static bool TakesPasskeys(Request request) => request is not (BackupKeyRequest or ImportKeyRequest);

    /// <summary>True where a signature has the form of a passkey's. Nothing is verified.</summary>
    public static bool IsAssertion(ReadOnlySpan<byte> signature) => signature.StartsWith(PasskeyAssertion.Tag);

    private static bool IsOfPasskey(KeyPolicy policy, RoleCertificate admin, ReadOnlySpan<byte> statement, ReadOnlySpan<byte> assertion)
    {
        foreach (var passkey in policy.OwnPasskeysOf(PolicyAdmin.Of(admin)))
        {
            if (passkey.Verifies(statement, assertion))
                return true;
        }

        return false;
    }
}
