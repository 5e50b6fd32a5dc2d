using System.Collections.Concurrent;

namespace VaultGrid.Client;

/// <summary>Follows lineages of Trusts back to a client's pins, and remembers the Trusts that it has verified.</summary>
/// <param name="grid">The grid, which only carries documents.</param>
/// <param name="verifier">Has the pins, and finds the administrators who approve a Bootstrap Trust.</param>
/// <param name="authorities">The client's CAs and lists.</param>
internal sealed class TrustChains(IVaultGrid grid, GridVerifier verifier, KnownAuthorities authorities)
{
    private readonly ConcurrentDictionary<(Hash256 Trust, Hash256 First), bool> _verified = new();

    private TrustDescent Descent => field ??= new(grid.Trusts, authorities);

    /// <summary>A Bootstrap Trust needs no pin if the caller may see the administrators who approved it.</summary>
    public async Task<Outcome<Done>> VerifyAsync(Trust trust, Hash256 first, CancellationToken cancellationToken)
    {
        var id = trust.Body.Id;
        var pinned = verifier.Pins.Current.Chains.FirstOrDefault(pin => pin.Chain == id);
        if (pinned is not null && pinned.First != first)
            return Unverified.Because($"the grid's lineage {id} begins with Trust {first}, not with the pinned {pinned.First}");
        if (pinned is not null && _verified.ContainsKey((trust.Hash, first)))
            return default(Done);

        if (!(await Descent.FollowAsync(trust, first, cancellationToken).ConfigureAwait(false)).Is(out var trusts, out var refusal))
            return refusal;
        if (pinned is null && await CheckUnpinnedAsync(trusts[0], cancellationToken).ConfigureAwait(false) is { } unpinned)
            return unpinned;

        if (pinned is null)
            verifier.Pins.Update(pins => pins.WithChain(id, first));
        _verified[(trust.Hash, first)] = true;
        return default(Done);
    }

    private async Task<Refusal?> CheckUnpinnedAsync(Trust first, CancellationToken cancellationToken)
    {
        if (first is { Body.IsBootstrap: true, Approval.Request.Request.Cluster: var cluster })
        {
            var stated = await verifier.GetClusterAsync(cluster, cancellationToken).ConfigureAwait(false);
            if (stated.Is(out var verified, out _) && Descent.Rules(verified.Policies).Check(first, predecessor: null).Refusal is null)
                return null;
        }

        return Unverified.Because($"lineage {first.Body.Id} is not pinned: pin the file of its first Trust ('vaultgrid pins add --trust')");
    }
}
