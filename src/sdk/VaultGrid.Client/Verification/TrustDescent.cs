using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>Verifies that a Trust descends from a first Trust, each by the signatures that its predecessor demands.</summary>
/// <param name="grid">The grid, which only carries documents.</param>
/// <param name="authorities">The client's CAs and lists.</param>
internal sealed class TrustDescent(ITrustGrid grid, KnownAuthorities authorities)
{
    private readonly CertificateCache _certificates = new();

    /// <summary>The lineage from the first Trust to this one; <c>grid.unverified</c>.</summary>
    public async Task<Outcome<List<Trust>>> FollowAsync(Trust trust, Hash256 first, CancellationToken cancellationToken)
    {
        var id = trust.Body.Id;
        if (!(await FetchAsync(trust, cancellationToken).ConfigureAwait(false)).Is(out var trusts, out var refusal))
            return refusal;
        if (trusts[0].Hash != first)
            return Unverified.Because($"the grid's lineage {id} begins with Trust {trusts[0].Hash}, not with {first}");
        return trusts.Zip(trusts.Skip(1), CheckSuccessor).FirstOrDefault(fault => fault is not null) is { } broken
            ? Unverified.Because($"Trust {trust.Body.Number} of lineage {id} doesn't descend from Trust {first}: {broken.Detail}")
            : trusts;
    }

    /// <summary>The rules for Trusts, where these are the administrators' policies.</summary>
    public TrustVerifier Rules(IReadOnlyList<KeyPolicy> admins) =>
        new(authorities.Current, hash => admins.FirstOrDefault(policy => policy.Hash() == hash), _certificates);

    // The chain from its first Trust.
    private async Task<Outcome<List<Trust>>> FetchAsync(Trust newest, CancellationToken cancellationToken)
    {
        List<Trust> trusts = [newest];
        while (trusts[0].Body.Predecessor is { } hash)
        {
            var fetched = await grid.GetTrustAsync(hash, cancellationToken).ConfigureAwait(false);
            if (!fetched.Then(status => Trust.Parse((status.Document ?? default).Span, _certificates)).Is(out var before, out var refusal))
                return refusal;
            if (before.Hash != hash)
                return Unverified.Because($"the grid answered with another Trust than {hash}");
            trusts.Insert(0, before);
        }

        return trusts;
    }

    // Administrators approve a Bootstrap Trust's successor, and users of Domains may not see their policy. An HSM of the Bootstrap Trust
    // checked it before sealing, and such an HSM can open the chain's Domains anyway.
    private Refusal? CheckSuccessor(Trust before, Trust next)
    {
        if (!before.Body.IsBootstrap)
            return Rules([]).Check(next, before).Refusal;
        return next.Seal is { } seal && before.Body.IndexOf(seal.Signatory) >= 0
            ? Rules([]).CheckSeal(next).Refusal
            : new Refusal(RefusalCode.TrustStranger, "no node of the Bootstrap Trust has sealed its successor");
    }
}
