using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Files;

/// <summary>
/// Adds a bundle that people carried to what is known, list by list. Its lists may be outdated: a site's directory has old copies of the
/// others' lists. A list that is neither outdated nor a successor is a fork, signed by another copy of its CA.
/// </summary>
internal static class BundleMerge
{
    /// <summary>What is known with the bundle. Neither an outdated list nor a fork takes the place of a known one.</summary>
    /// <param name="bundle">What was carried.</param>
    /// <param name="known">What is known.</param>
    /// <param name="now">Now.</param>
    /// <param name="mayFork">True for the CAs whose forks hold up no other list. Any other fork is <c>revocations.stale</c>.</param>
    /// <param name="tell">Hears of each fork that is passed over.</param>
    public static Outcome<TrustedAuthorities> Of(
        AuthorityBundle bundle,
        TrustedAuthorities known,
        DateTimeOffset now,
        Func<RoleCertificate, bool> mayFork,
        Action<Refusal> tell
    )
    {
        var current = bundle.Lists;
        foreach (var der in bundle.Lists)
        {
            if (!RevocationList.Parse(der.Span).Is(out var list, out var refusal))
                return refusal;
            if (known.Authorities.FirstOrDefault(list.IsIssuedBy) is not { } issuer || known.ListOf(issuer) is not { } held)
                continue;
            if (list.Supersedes(held, issuer.Role.LongestIssued()) || PublicBytes.Equal(der.Span, held.Der.Span))
                continue;

            current = current.Remove(der);
            var isOutdated = list.Number < held.Number && list.ThisUpdate <= held.ThisUpdate;
            if (isOutdated || known.EndedSince(issuer) is not null)
                continue;
            var fork = new Refusal(
                RefusalCode.RevocationsStale,
                $"list {list.Number} of {issuer.Identity} doesn't follow its list {held.Number}: another copy of that CA has signed"
            );
            if (!mayFork(issuer))
                return fork;
            tell(fork);
        }

        return known.TryAdd(bundle with { Lists = current }, now);
    }
}
