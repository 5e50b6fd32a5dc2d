using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Authorities;

/// <summary>What the grid knows of the CAs after another bundle; pure.</summary>
internal static class AuthorityMergeStep
{
    /// <param name="stored">What is known, as stored; empty for nothing.</param>
    /// <param name="bundle">What is offered, DER.</param>
    /// <param name="now">Now.</param>
    /// <param name="rootChanges">
    /// The nodes' records of changes of the Root, in order. A later Root of the bundle is taken only by one.
    /// </param>
    public static Outcome<TrustedAuthorities> Add(
        ReadOnlySpan<byte> stored,
        ReadOnlySpan<byte> bundle,
        DateTimeOffset now,
        params IReadOnlyList<ApprovedRecord> rootChanges
    )
    {
        if (!AuthorityBundle.Parse(bundle).Is(out var offered, out var refusal))
            return refusal;
        if (!(stored.IsEmpty ? TrustedAuthorities.PinRoots(offered) : TrustedAuthorities.Restore(stored)).Is(out var known, out refusal))
            return refusal;

        var latest = now + AuthorityBundle.LargestLead;
        if (!stored.IsEmpty && latest < known.HighestSignedTime)
            latest = known.HighestSignedTime;
        foreach (
            var record in rootChanges.Where(record => offered.Certificates.Any(der => PublicBytes.Equal(der.Span, record.Document.Span)))
        )
        {
            var request = (ChangeRootRequest)RequestDocument.Parse(record.Request.Span).Value.Request;
            if (RootChange.Apply(request, record.Document.Span, known).Is(out var next, out _))
                known = next;
        }

        return known.WithoutOtherRoots(offered).CheckDates(latest).Then(taken => known.TryAdd(taken, now));
    }

    /// <summary>How many Roots a bundle has; 0 where it can't be read.</summary>
    public static int RootsIn(ReadOnlySpan<byte> bundle) =>
        AuthorityBundle.Parse(bundle).Then(TrustedAuthorities.PinRoots).Is(out var pinned, out _) ? pinned.Roots.Length : 0;
}
