using VaultGrid.Model.Certificates;

namespace VaultGrid.Model;

/// <summary>Decides whether a deposit may be swept. The wallet and the sweeper each ask.</summary>
public static class DepositClearance
{
    /// <summary>The sheet's name for the deposit itself, among its <see cref="ScreeningSheet.Uses"/>.</summary>
    public static string UseOf(string deposit) => $"deposit/{deposit}";

    /// <summary>True where the screener of deposits or a reviewer has cleared it, or the policy's quorum has released it.</summary>
    /// <param name="policy">The key's policy, which lists their public keys.</param>
    /// <param name="verdicts">The verdicts on one sheet. Those that don't count are passed over.</param>
    public static bool Holds(
        KeyPolicy policy,
        IEnumerable<(VerdictStatement Statement, ReadOnlyMemory<byte> Certificate, ReadOnlyMemory<byte> Signature)> verdicts
    )
    {
        ArgumentNullException.ThrowIfNull(policy);
        var admins = new HashSet<string>();
        foreach (var (statement, certificate, signature) in verdicts.Where(verdict => verdict.Statement.Clears))
        {
            if (!RoleCertificate.Parse(certificate.Span).Is(out var signer, out _))
                continue;
            if (
                VerdictCheck.SpeaksFor(policy, signer, statement, signature.Span).Is(out var names, out _)
                && names.Any(name => name == policy.Rules!.DepositScreener)
            )
                return true;
            if (VerdictCheck.OfAdmin(policy, signer, statement, signature.Span).Refusal is null)
                admins.Add(signer.Identity.Uri);
        }

        return admins.Count >= policy.Quorum;
    }
}
