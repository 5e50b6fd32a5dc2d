using System.Collections.Immutable;

namespace VaultGrid.Model.Certificates;

/// <summary>
/// What is believed about the CAs: the pinned roots, the CAs known under them and the newest revocation list of each. An immutable
/// snapshot, so an answer computed from it stays true for it; <see cref="TryAdd"/> gives the next one, which never knows less.
/// </summary>
public sealed partial class TrustedAuthorities
{
    // A key identifier or key has several certificates where a stolen CA has certified another CA's key.
    private readonly ImmutableDictionary<string, ImmutableArray<RoleCertificate>> _byKeyId;
    private readonly ImmutableDictionary<CertificateKey, ImmutableArray<RoleCertificate>> _byKey;
    private readonly ImmutableDictionary<CertificateKey, RevocationList> _lists;
    private readonly Lazy<ImmutableArray<RoleCertificate>> _authorities;
    private readonly Lazy<DateTimeOffset> _highestSignedTime;

    private TrustedAuthorities(
        ImmutableArray<RoleCertificate> roots,
        ImmutableDictionary<string, ImmutableArray<RoleCertificate>> byKeyId,
        ImmutableDictionary<CertificateKey, ImmutableArray<RoleCertificate>> byKey,
        ImmutableDictionary<CertificateKey, RevocationList> lists
    )
    {
        (Roots, _byKeyId, _byKey, _lists) = (roots, byKeyId, byKey, lists);
        _authorities = new(InOrder);
        _highestSignedTime = new(() => Authorities.SelectMany(authority => SignedTimes(authority, withList: true)).Max());
    }

    /// <summary>The newest of the pinned roots.</summary>
    public RoleCertificate Root => Roots[^1];

    /// <summary>The pinned roots, oldest first. Each counts until the list of a later one revokes it.</summary>
    public ImmutableArray<RoleCertificate> Roots { get; }

    /// <summary>Every CA known, also those that have ended: the roots first, then by role, cluster and age.</summary>
    public ImmutableArray<RoleCertificate> Authorities => _authorities.Value;

    /// <summary>
    /// The latest time that a CA signed while it and all above it counted: the starts of CA certificates and lists. Enclave time never
    /// falls below it.
    /// </summary>
    public DateTimeOffset HighestSignedTime => _highestSignedTime.Value;

    internal IEnumerable<RoleCertificate> Unordered => _byKey.Values.SelectMany(same => same);

    /// <summary>Takes a bundle that is trusted as a whole: its roots are pinned, and everything else verified under them.</summary>
    /// <param name="bundle">The roots, oldest first, CAs and lists.</param>
    /// <param name="time">Now.</param>
    public static Outcome<TrustedAuthorities> Of(AuthorityBundle bundle, DateTimeOffset time) =>
        PinRoots(bundle).Then(pinned => pinned.TryAdd(bundle, time));

    /// <summary>Reads what <see cref="ToBytes"/> wrote, and verifies every signature in it again.</summary>
    public static Outcome<TrustedAuthorities> Restore(ReadOnlySpan<byte> stored)
    {
        if (!AuthorityBundle.ParseOwn(stored).Is(out var bundle, out var refusal))
            return refusal;
        if (bundle.Certificates.IsEmpty)
            return new Refusal(RefusalCode.InputMalformed, "a stored set of authorities starts with its root");

        return PinRoots(bundle).Then(pinned => AuthorityMerge.Merge(pinned, bundle, time: null));
    }

    /// <summary>
    /// Takes CA certificates and lists, in any order, all or nothing. What is known already is skipped; a set that brings nothing new is
    /// returned as it is. Refused: <c>certificate.untrusted</c> (not under a pinned root), <c>certificate.role</c> (no CA, or issued by
    /// the wrong one), <c>certificate.key</c> (a CA's key under a second certificate), <c>state.conflict</c> (a third CA in force for the
    /// same role, cluster and issuer), <c>revocations.malformed</c> (not signed by a CA of the set), <c>revocations.stale</c> (forgets a
    /// revocation, reuses a number, or a bundle of older lists that brings nothing new).
    /// </summary>
    /// <param name="bundle">The certificates and lists.</param>
    /// <param name="time">Now: a CA that has expired isn't in force.</param>
    public Outcome<TrustedAuthorities> TryAdd(AuthorityBundle bundle, DateTimeOffset time)
    {
        ArgumentNullException.ThrowIfNull(bundle);
        return AuthorityMerge.Merge(this, bundle, time);
    }

    /// <summary>
    /// The CA that a certificate names as its issuer, or null where it isn't known. Proves nothing: see <see cref="ChainVerifier"/>.
    /// </summary>
    public RoleCertificate? IssuerOf(RoleCertificate certificate)
    {
        ArgumentNullException.ThrowIfNull(certificate);
        var candidates = IssuerCandidates(certificate);
        if (candidates.Length == 1)
            return certificate.NamesAsIssuer(candidates[0]) ? candidates[0] : null;

        return candidates.Where(certificate.IsIssuedBy).MinBy(issuer => EndedSince(issuer) is not null)
            ?? candidates.FirstOrDefault(certificate.NamesAsIssuer);
    }

    /// <summary>The newest list of a CA, or null.</summary>
    public RevocationList? ListOf(RoleCertificate authority)
    {
        ArgumentNullException.ThrowIfNull(authority);
        return _lists.GetValueOrDefault(authority.Key);
    }

    /// <summary>Since when a CA of this set, or one above it, is revoked; null where none is.</summary>
    /// <remarks>
    /// The date comes from the highest revocation. What a CA that has ended says of dates is void: its thief could have backdated it, and
    /// so spoilt all evidence for good.
    /// </remarks>
    public DateTimeOffset? EndedSince(RoleCertificate authority)
    {
        ArgumentNullException.ThrowIfNull(authority);
        if (authority.Role == CertificateRole.Root)
            return RootEndedSince(authority);

        DateTimeOffset? latest = null;
        foreach (var issuer in IssuerCandidates(authority))
        {
            if (!authority.IsIssuedBy(issuer))
                continue;
            if ((EndedSince(issuer) ?? RevokedBy(issuer, authority)) is not { } since)
                return null;
            latest = latest > since ? latest : since;
        }

        return latest;
    }

    /// <summary>The newest CA in force at a time for a role (and cluster): valid then and not ended by then. Null where none is.</summary>
    public RoleCertificate? InForce(CertificateRole role, ClusterId? cluster, DateTimeOffset time) =>
        AllInForce(role, cluster, time).LastOrDefault();

    /// <summary>
    /// The number of the newest list of the CA in force for a role: the Admin CA's is what requests name. Null without CA or list.
    /// </summary>
    /// <remarks>A CA and its successor number their lists alike. The lower number is given, so that neither list can be withheld.</remarks>
    public ulong? ListNumber(CertificateRole role, ClusterId? cluster, DateTimeOffset time) =>
        AllInForce(role, cluster, time).Min(authority => ListOf(authority)?.Number);

    /// <summary>Everything known, as it travels.</summary>
    public AuthorityBundle ToBundle() =>
        new(
            [.. Authorities.Select(authority => authority.Der)],
            [.. Authorities.Select(ListOf).OfType<RevocationList>().Distinct().Select(list => list.Der)]
        );

    /// <summary>
    /// Everything known, in bundles that are added one after the other: each CA behind the list that says whether the one before it still
    /// counts. A single list may be longer than <paramref name="bytes"/>.
    /// </summary>
    /// <param name="bytes">How long a bundle gets.</param>
    public IReadOnlyList<AuthorityBundle> ToBundles(int bytes)
    {
        var (bundles, length) = (new List<AuthorityBundle>(), 0);
        foreach (var authority in Authorities)
        {
            var list = ListOf(authority);
            var next = authority.Der.Length + (list?.Der.Length ?? 0);
            if (bundles.Count == 0 || length + next > bytes)
                (bundles, length) = ([.. bundles, new AuthorityBundle([], [])], 0);
            var last = bundles[^1];
            bundles[^1] = new AuthorityBundle(last.Certificates.Add(authority.Der), list is null ? last.Lists : last.Lists.Add(list.Der));
            length += next;
        }

        return bundles;
    }

    /// <summary>Everything known, for a sealed store: equal sets give equal bytes.</summary>
    public byte[] ToBytes() => ToBundle().ToBytes();

    internal static string KeyId(ReadOnlyMemory<byte> id) => Convert.ToHexStringLower(id.Span);

    /// <summary>True where a CA that hasn't ended has this key.</summary>
    internal bool IsAuthorityKey(CertificateKey key) =>
        _byKey.TryGetValue(key, out var holders) && holders.Any(holder => EndedSince(holder) is null);

    internal bool Knows(RoleCertificate authority) => _byKey.TryGetValue(authority.Key, out var holders) && holders.Contains(authority);

    /// <summary>The CAs with the key identifier that a certificate names as its issuer's; nearly always one.</summary>
    internal ImmutableArray<RoleCertificate> IssuerCandidates(RoleCertificate certificate) => WithKeyId(certificate.Fields.IssuerName);

    internal ImmutableArray<RoleCertificate> WithKeyId(string keyId) => _byKeyId.GetValueOrDefault(keyId, []);

    /// <summary>The other CAs that have the key or the key identifier of one.</summary>
    internal IEnumerable<RoleCertificate> Namesakes(RoleCertificate authority) =>
        _byKey[authority.Key].Union(WithKeyId(KeyId(authority.Fields.SubjectKeyId))).Where(other => !other.Equals(authority));

    /// <summary>Since when the newest list of a CA revokes a certificate; null where it doesn't, or there is no list.</summary>
    internal DateTimeOffset? RevokedBy(RoleCertificate issuer, RoleCertificate certificate) =>
        ListOf(issuer) is { } list && list.Revoked.TryGetValue(certificate.Serial, out var since) ? since : null;

    internal TrustedAuthorities With(RoleCertificate authority)
    {
        var keyId = KeyId(authority.Fields.SubjectKeyId);
        return new(
            authority.Role == CertificateRole.Root ? Roots.Add(authority) : Roots,
            _byKeyId.SetItem(keyId, WithKeyId(keyId).Add(authority)),
            _byKey.SetItem(authority.Key, _byKey.GetValueOrDefault(authority.Key, []).Add(authority)),
            _lists
        );
    }

    internal TrustedAuthorities With(RoleCertificate issuer, RevocationList list) =>
        new(Roots, _byKeyId, _byKey, _lists.SetItem(issuer.Key, list));

    // One order, so that one set has one encoding.
    private ImmutableArray<RoleCertificate> InOrder() =>
        [
            .. Roots,
            .. Unordered
                .Where(authority => authority.Role != CertificateRole.Root)
                .OrderBy(authority => authority.Role)
                .ThenBy(authority => authority.Cluster?.Number ?? 0)
                .ThenBy(authority => authority.NotBefore)
                .ThenBy(authority => authority.ThumbprintHex, StringComparer.Ordinal),
        ];

    private IEnumerable<RoleCertificate> AllInForce(CertificateRole role, ClusterId? cluster, DateTimeOffset time) =>
        Authorities.Where(authority =>
            authority.Role == role && authority.Cluster == cluster && authority.IsValidAt(time) && !(EndedSince(authority) <= time)
        );

    private IEnumerable<DateTimeOffset> SignedTimes(RoleCertificate authority, bool withList)
    {
        if (authority.Role == CertificateRole.Root || Counts(IssuerOf(authority)!, authority.NotBefore))
            yield return authority.NotBefore;
        if (withList && ListOf(authority) is { } list && Counts(authority, list.ThisUpdate))
            yield return list.ThisUpdate;
    }

    private bool Counts(RoleCertificate authority, DateTimeOffset time) =>
        authority.IsValidAt(time)
        && !(EndedSince(authority) <= time)
        && (authority.Role == CertificateRole.Root || Counts(IssuerOf(authority)!, time));
}
