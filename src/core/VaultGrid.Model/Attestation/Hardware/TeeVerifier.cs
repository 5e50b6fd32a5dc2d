using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Model.Tee;

/// <summary>
/// Decides whether evidence is genuine, current and not of a debug machine. It asks no network and no clock, and believes nothing in the
/// collateral that doesn't lead to a pinned root. Whether measurement and data are the expected ones is for the caller to compare.
/// </summary>
/// <param name="Collateral">Certificates, lists and Intel's documents, from anyone.</param>
/// <param name="At">The time at which all must be valid.</param>
public sealed record TeeVerifier(TeeCollateral Collateral, DateTimeOffset At)
{
    /// <summary>AMD's and Intel's roots, unless a test brings its own.</summary>
    public TeeRoots Roots { get; init; } = TeeRoots.OfMakers;

    /// <summary>Intel's advisories that are accepted where firmware is current but needs configuration or hardened software.</summary>
    public IReadOnlyCollection<string> AcceptedAdvisories { get; init; } = [];

    /// <summary>Is told each period that a verification checks.</summary>
    internal Action<ValidityPeriod>? OnPeriod { get; init; }

    /// <summary>The collateral's certificates, the valid ones first: an expired one must not hide its renewal.</summary>
    internal IEnumerable<MakerCertificate> CertificatesValidFirst =>
        Collateral.Certificates.OrderBy(certificate => At < certificate.NotBefore || certificate.NotAfter < At);

    /// <summary>Verifies evidence.</summary>
    public TeeVerdict Verify(TeeEvidence evidence)
    {
        ArgumentNullException.ThrowIfNull(evidence);
        return evidence.Verify(this);
    }

    /// <summary>The fault of something that isn't valid now; else null.</summary>
    internal TeeVerdict? CheckPeriod(string what, DateTimeOffset from, DateTimeOffset until)
    {
        OnPeriod?.Invoke(new ValidityPeriod(from, until));
        return from <= At && At <= until
            ? null
            : new(TeeFault.Expired, $"{what} is valid from {UtcTime.Format(from)} to {UtcTime.Format(until)}, not at {UtcTime.Format(At)}");
    }

    /// <summary>The fault of a certificate that has expired or that its issuer has revoked; else null.</summary>
    /// <param name="what">Its name in messages.</param>
    /// <param name="certificate">A certificate that <paramref name="issuer"/> has signed.</param>
    /// <param name="issuer">Its issuer's key.</param>
    /// <param name="needsList">False if the maker's list is checked only where it was given.</param>
    internal TeeVerdict? CheckStanding(string what, MakerCertificate certificate, MakerKey issuer, bool needsList)
    {
        if (CheckPeriod(what, certificate.NotBefore, certificate.NotAfter) is { } expired)
            return expired;
        var lists = Collateral.Lists.Where(list => list.Issuer.Span.SequenceEqual(certificate.Issuer.Span)).ToList();
        if (lists.Count == 0)
            return needsList ? new(TeeFault.Missing, $"the collateral has no revocation list for {what}") : null;
        if (!lists.All(list => issuer.Signed(list.Frame)))
            return new(TeeFault.Forged, $"the revocation list for {what} isn't signed by its issuer");
        if (lists.Any(list => list.Revokes(certificate)))
            return new(TeeFault.Revoked, $"{what} is revoked");
        var newest = Newest(lists, list => list.ThisUpdate);
        return CheckPeriod($"the revocation list for {what}", newest.ThisUpdate, newest.NextUpdate);
    }

    /// <summary>Of several editions the newest that is out by now, or else the first to come.</summary>
    internal T Newest<T>(IReadOnlyList<T> editions, Func<T, DateTimeOffset> issued)
        where T : class => editions.Where(edition => issued(edition) <= At).MaxBy(issued) ?? editions.MinBy(issued)!;
}
