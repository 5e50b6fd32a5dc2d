using System.Collections.Immutable;
using System.Formats.Asn1;

namespace VaultGrid.Model.Certificates;

/// <content>The roots: pinned by who trusts them, never taken from a bundle that merely arrives.</content>
public sealed partial class TrustedAuthorities
{
    private static readonly TrustedAuthorities None = new(
        [],
        ImmutableDictionary.Create<string, ImmutableArray<RoleCertificate>>(StringComparer.Ordinal),
        ImmutableDictionary<CertificateKey, ImmutableArray<RoleCertificate>>.Empty,
        ImmutableDictionary<CertificateKey, RevocationList>.Empty
    );

    /// <summary>The set that knows a root and nothing else: nothing verifies until lists are added.</summary>
    public static Outcome<TrustedAuthorities> Pin(ReadOnlySpan<byte> rootDer) => None.PinNext(rootDer);

    /// <summary>The set that knows the roots of a bundle, in the bundle's order, and nothing else.</summary>
    public static Outcome<TrustedAuthorities> PinRoots(AuthorityBundle bundle)
    {
        ArgumentNullException.ThrowIfNull(bundle);
        return None.PinLaterRoots(bundle)
            .Then<TrustedAuthorities>(set =>
                set.Roots.IsEmpty ? new Refusal(RefusalCode.CertificateUntrusted, "the bundle has no root") : set
            );
    }

    /// <summary>Reads what <see cref="RootsToBytes"/> wrote.</summary>
    public static Outcome<TrustedAuthorities> PinRoots(ReadOnlySpan<byte> roots)
    {
        var set = None;
        do
        {
            var length = AsnDecoder.TryReadEncodedValue(roots, AsnEncodingRules.DER, out _, out _, out _, out var read)
                ? read
                : roots.Length;
            if (!set.PinNext(roots[..length]).Is(out set, out var refusal))
                return refusal;
            roots = roots[length..];
        } while (!roots.IsEmpty);

        return set;
    }

    /// <summary>The roots' certificates, oldest first, one DER value after the other: what a node is provisioned with.</summary>
    public byte[] RootsToBytes() => [.. Roots.SelectMany(root => root.Der.ToArray())];

    /// <summary>
    /// Pins the successor of <see cref="Root"/>. The caller answers for it: administrators approved it, or it came by a trusted way.
    /// <c>certificate.role</c>: it is no root; <c>certificate.key</c>: an earlier root has its key.
    /// </summary>
    public Outcome<TrustedAuthorities> PinNext(ReadOnlySpan<byte> rootDer)
    {
        if (!RoleCertificate.Parse(rootDer).Is(out var root, out var refusal))
            return refusal;
        if (root.Role != CertificateRole.Root)
            return new Refusal(RefusalCode.CertificateRole, $"{root} is no root");
        if (IssuingRules.Check(root, root) is { } broken)
            return broken;

        return Roots.Any(earlier => earlier.Key.Equals(root.Key))
            ? new Refusal(RefusalCode.CertificateKey, $"{root} has the key of a root that is pinned: a successor needs a new key")
            : With(root);
    }

    /// <summary>Pins those roots of a trusted bundle that stand behind the last one that is pinned.</summary>
    public Outcome<TrustedAuthorities> PinLaterRoots(AuthorityBundle trusted)
    {
        ArgumentNullException.ThrowIfNull(trusted);
        if (!trusted.ParseCertificates().Is(out var certificates, out var refusal))
            return refusal;

        var roots = certificates.Where(certificate => certificate.Role == CertificateRole.Root).Distinct().ToList();
        var set = this;
        foreach (var root in roots.Skip(roots.FindLastIndex(Roots.Contains) + 1))
        {
            if (!set.PinNext(root.Der.Span).Is(out set, out refusal))
                return refusal;
        }

        return set;
    }

    /// <summary>
    /// A bundle without the roots that aren't pinned here and all that is under them, so that a Root that awaits its approval holds up no
    /// list. A bundle without any pinned root is returned as it is, and <see cref="TryAdd"/> says what is wrong with it.
    /// </summary>
    public AuthorityBundle WithoutOtherRoots(AuthorityBundle bundle)
    {
        ArgumentNullException.ThrowIfNull(bundle);
        if (!bundle.ParseCertificates().Is(out var certificates, out _) || !certificates.Any(Roots.Contains))
            return bundle;

        var others = certificates.Where(certificate => certificate.Role == CertificateRole.Root && !Roots.Contains(certificate)).ToList();
        if (others.Count == 0)
            return bundle;
        foreach (var certificate in certificates.OrderBy(certificate => certificate.Role))
        {
            if (certificate.Role != CertificateRole.Root && others.Exists(certificate.NamesAsIssuer))
                others.Add(certificate);
        }

        return new AuthorityBundle(
            [.. certificates.Except(others).Select(certificate => certificate.Der)],
            bundle.Lists.RemoveAll(der => RevocationList.Parse(der.Span).Is(out var list, out _) && others.Exists(list.Names))
        );
    }

    // Only a later root ends one: whoever has an old root's key can't touch its successor.
    private DateTimeOffset? RootEndedSince(RoleCertificate root)
    {
        DateTimeOffset? earliest = null;
        for (var place = Roots.Length - 1; place > 0 && !Roots[place].Equals(root); place--)
        {
            if (RevokedBy(Roots[place], root) is not { } listed)
                continue;
            var since = RootEndedSince(Roots[place]) ?? listed;
            earliest = earliest < since ? earliest : since;
        }

        return earliest;
    }
}
