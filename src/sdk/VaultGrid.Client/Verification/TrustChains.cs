using System.Collections.Concurrent;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>Follows lineages of Trusts back to a client's pins, and remembers the Trusts that it has verified.</summary>
/// <param name="grid">The grid, which only carries documents.</param>
/// <param name="verifier">Has the pins, and finds the administrators who approve a Bootstrap Trust.</param>
/// <param name="authorities">The client's CAs and lists.</param>
internal sealed class TrustChains(IVaultGrid grid, GridVerifier verifier, KnownAuthorities authorities)
{
    private readonly ConcurrentDictionary<(Hash256 Trust, Hash256 First), bool> _verified = new();
    private readonly CertificateCache _certificates = new();

    /// <summary>A Bootstrap Trust needs no pin if the caller may see the administrators who approved it.</summary>
    public async Task<Outcome<Done>> VerifyAsync(Trust trust, Hash256 first, CancellationToken cancellationToken)
    {
        var id = trust.Body.Id;
        var pinned = verifier.Pins.Current.Chains.FirstOrDefault(pin => pin.Chain == id);
        if (pinned is not null && pinned.First != first)
            return Unverified.Because($"the grid's lineage {id} begins with Trust {first}, not with the pinned {pinned.First}");
        if (pinned is not null && _verified.ContainsKey((trust.Hash, first)))
            return default(Done);

        if (!(await FetchAsync(trust, cancellationToken).ConfigureAwait(false)).Is(out var trusts, out var refusal))
            return refusal;
        if (trusts[0].Hash != first)
            return Unverified.Because($"the grid's lineage {id} begins with Trust {trusts[0].Hash}, not with {first}");
        if (pinned is null && await CheckUnpinnedAsync(trusts[0], cancellationToken).ConfigureAwait(false) is { } unpinned)
            return unpinned;
        if (trusts.Zip(trusts.Skip(1), CheckSuccessor).FirstOrDefault(fault => fault is not null) is { } broken)
            return Unverified.Because($"Trust {trust.Body.Number} of lineage {id} doesn't descend from Trust {first}: {broken.Detail}");

        if (pinned is null)
            verifier.Pins.Update(pins => pins.WithChain(id, first));
        _verified[(trust.Hash, first)] = true;
        return default(Done);
    }

    // The chain from its first Trust.
    private async Task<Outcome<List<Trust>>> FetchAsync(Trust newest, CancellationToken cancellationToken)
    {
        List<Trust> trusts = [newest];
        while (trusts[0].Body.Predecessor is { } hash)
        {
            var fetched = await grid.Trusts.GetTrustAsync(hash, cancellationToken).ConfigureAwait(false);
            if (!fetched.Then(status => Trust.Parse((status.Document ?? default).Span, _certificates)).Is(out var before, out var refusal))
                return refusal;
            if (before.Hash != hash)
                return Unverified.Because($"the grid answered with another Trust than {hash}");
            trusts.Insert(0, before);
        }

        return trusts;
    }

    private async Task<Refusal?> CheckUnpinnedAsync(Trust first, CancellationToken cancellationToken)
    {
        if (first is { Body.IsBootstrap: true, Approval.Request.Request.Cluster: var cluster })
        {
            var stated = await verifier.GetClusterAsync(cluster, cancellationToken).ConfigureAwait(false);
            if (stated.Is(out var verified, out _) && Rules(verified.Policies).Check(first, predecessor: null).Refusal is null)
                return null;
        }

        return Unverified.Because($"lineage {first.Body.Id} is not pinned: pin the file of its first Trust ('vaultgrid pins add --trust')");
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

    private TrustVerifier Rules(IReadOnlyList<KeyPolicy> admins) =>
        new(authorities.Current, hash => admins.FirstOrDefault(policy => policy.Hash() == hash), _certificates);
}
