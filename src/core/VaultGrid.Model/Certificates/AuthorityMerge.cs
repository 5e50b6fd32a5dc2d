namespace VaultGrid.Model.Certificates;

/// <summary>
/// Works out the next <see cref="TrustedAuthorities"/>: first the certificates from the root downwards, then the lists likewise.
/// </summary>
/// <remarks>
/// Nothing that a stolen CA has put into a set may keep out the bundle that replaces it. So limits hold for each issuer alone, and a CA
/// that has ended conflicts with nothing. What it signed is still needed as evidence, but gets little room once its end is known.
/// </remarks>
internal sealed class AuthorityMerge
{
    private const int MostPerIssuer = 4096;
    private const int MostInForce = 2;
    private const int MostBytesOfEnded = 256 << 10;

    private readonly bool _isStored;
    private readonly List<RoleCertificate> _added = [];
    private readonly HashSet<string> _leftOut = new(StringComparer.Ordinal);
    private TrustedAuthorities _set;
    private long? _roomForEnded;
    private bool _brings;
    private bool _older;

    private AuthorityMerge(TrustedAuthorities set, bool isStored) => (_set, _isStored) = (set, isStored);

    /// <param name="set">What is known.</param>
    /// <param name="bundle">What is offered.</param>
    /// <param name="time">Now; null when a stored set is read again, whose successions were decided when they were stored.</param>
    public static Outcome<TrustedAuthorities> Merge(TrustedAuthorities set, AuthorityBundle bundle, DateTimeOffset? time)
    {
        var merge = new AuthorityMerge(set, isStored: time is null);
        var refusal = merge.TakeCertificates(bundle) ?? merge.TakeLists(bundle);
        if (refusal is not null)
            return refusal;
        if (merge is { _brings: false, _older: true })
            return new Refusal(RefusalCode.RevocationsStale, "the revocation lists are older than those that are known");
        if (time is { } now && merge.Conflict(now) is { } conflict)
            return conflict;

        return merge._brings ? merge._set : set;
    }

    private Refusal? TakeCertificates(AuthorityBundle bundle)
    {
        if (!bundle.ParseCertificates().Is(out var parsed, out var malformed))
            return malformed;

        // The roles are numbered from the root downwards, so an issuer is always taken before what it issued.
        return parsed.OrderBy(certificate => certificate.Role).Select(Take).FirstOrDefault(refusal => refusal is not null);
    }

    private Refusal? Take(RoleCertificate certificate)
    {
        if (!certificate.Role.IsAuthority())
            return new(RefusalCode.CertificateRole, $"{certificate} is no CA");
        if (_set.Knows(certificate))
            return null;
        if (certificate.Role == CertificateRole.Root)
            return new(RefusalCode.CertificateUntrusted, $"{certificate} is not the pinned root");
        if (_set.IssuerOf(certificate) is not { } issuer)
            return _leftOut.Contains(certificate.Fields.IssuerName)
                ? LeaveOut(certificate)
                : new(RefusalCode.CertificateUntrusted, $"{certificate} has no certificate path to the pinned root");
        if (IssuingRules.Check(certificate, issuer) is { } broken)
            return broken;

        if (!TryMakeRoom(issuer, certificate.Der.Length, _set))
            return LeaveOut(certificate);
        if (!_isStored && _set.Unordered.Count(other => other.NamesAsIssuer(issuer)) >= MostPerIssuer)
            return new(RefusalCode.InputTooLarge, $"at most {MostPerIssuer} CAs are kept under {issuer}");

        _set = _set.With(certificate);
        _added.Add(certificate);
        _brings = true;
        return null;
    }

    private Refusal? LeaveOut(RoleCertificate authority)
    {
        _leftOut.Add(TrustedAuthorities.KeyId(authority.Fields.SubjectKeyId));
        return null;
    }

    // The thief of an ended CA could otherwise fill every store, and make the bundle too long to be sent.
    private bool TryMakeRoom(RoleCertificate signer, int bytes, TrustedAuthorities beforeLists)
    {
        if (_isStored || beforeLists.EndedSince(signer) is null)
            return true;

        _roomForEnded ??=
            MostBytesOfEnded
            - beforeLists
                .Unordered.Where(authority => beforeLists.EndedSince(authority) is not null)
                .Sum(authority => (long)authority.Der.Length + (beforeLists.ListOf(authority)?.Der.Length ?? 0));
        if (bytes > _roomForEnded)
            return false;
        _roomForEnded -= bytes;
        return true;
    }

    private Refusal? TakeLists(AuthorityBundle bundle)
    {
        var parsed = new List<(List<RoleCertificate> Issuers, RevocationList List)>();
        foreach (var der in bundle.Lists)
        {
            if (!RevocationList.Parse(der.Span).Is(out var list, out var refusal))
                return refusal;
            var keyId = TrustedAuthorities.KeyId(list.Fields.AuthorityKeyId);
            var issuers = _set.WithKeyId(keyId).Where(list.IsIssuedBy).ToList();
            if (issuers.Count > 0)
                parsed.Add((issuers, list));
            else if (!_leftOut.Contains(keyId))
                return new(RefusalCode.RevocationsMalformed, "a revocation list isn't signed by any CA that is known");
        }

        var beforeLists = _set;

        // A list is taken after those that could end its issuer: of later roots, and of the CAs above.
        return parsed
            .OrderBy(each => each.Issuers.Min(issuer => issuer.Role))
            .ThenByDescending(each => each.Issuers.Max(_set.Roots.IndexOf))
            .ThenBy(each => each.List.Number)
            .Select(each => Take(each.Issuers.MinBy(issuer => _set.EndedSince(issuer) is not null)!, each.List, beforeLists))
            .FirstOrDefault(refusal => refusal is not null);
    }

    private Refusal? Take(RoleCertificate issuer, RevocationList list, TrustedAuthorities beforeLists)
    {
        var held = _set.ListOf(issuer);
        if (held is not null && held.Der.Span.SequenceEqual(list.Der.Span))
            return null;

        // Whoever holds an ended CA's key may sign anything, with any date: news from nobody.
        if (!_isStored && _set.EndedSince(issuer) is { } ended && (held is not null || ended < list.ThisUpdate))
            return null;
        if (!TryMakeRoom(issuer, list.Der.Length, beforeLists))
            return null;
        if (list.Number < held?.Number)
        {
            _older = true;
            return null;
        }

        if (held is not null && !list.Supersedes(held, issuer.Role.LongestIssued()))
            return new(
                RefusalCode.RevocationsStale,
                $"list {list.Number} of {issuer} reuses a number or forgets a revocation of list {held.Number}"
            );

        _set = _set.With(issuer, list);
        _brings = true;
        return null;
    }

    private Refusal? Conflict(DateTimeOffset time)
    {
        foreach (var added in _added.Where(HasNotEnded))
        {
            if (_set.Namesakes(added).Any(other => HasNotEnded(other) && RootOf(other).Equals(RootOf(added))))
                return new(RefusalCode.CertificateKey, $"the key of {added} belongs to another CA certificate");

            var inForce = _set.Unordered.Count(other =>
                other.Identity == added.Identity
                && other.Fields.IssuerName == added.Fields.IssuerName
                && time <= other.NotAfter
                && HasNotEnded(other)
            );
            if (time <= added.NotAfter && inForce > MostInForce)
                return new(RefusalCode.StateConflict, $"{added} would be a third CA in force: one must have expired or be revoked");
        }

        return null;
    }

    private bool HasNotEnded(RoleCertificate authority) => _set.EndedSince(authority) is null;

    private RoleCertificate RootOf(RoleCertificate authority) =>
        authority.Role == CertificateRole.Root ? authority : RootOf(_set.IssuerOf(authority)!);
}
