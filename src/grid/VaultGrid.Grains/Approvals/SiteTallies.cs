using VaultGrid.Grains.SharedKeys;
using VaultGrid.Grains.Sites;

namespace VaultGrid.Grains.Approvals;

/// <summary>Fetches the holders and policies that a <see cref="SiteTally"/> counts by.</summary>
internal sealed class SiteTallies(IGrainFactory grains, PolicyView policies, OtherSites sites)
{
    /// <summary>Null for a request that the administrators of other sites have no say in, or whose key is unknown.</summary>
    public async Task<SiteTally?> OfAsync(Request request, CancellationToken cancellationToken)
    {
        if (
            request is not (GenerateKeyRequest or RefreshKeyRequest or RepairShareRequest or DeleteKeyRequest)
            && !request.IsResharing()
            && request.Policies is null
        )
            return null;
        if (request.Policies is null && !sites.HaveClusterOf(request))
            return null;
        return await HoldersAsync(request, cancellationToken) is { } holders
            ? new SiteTally(request, holders, await policies.OfSitesAsync(grains, request, cancellationToken))
            : null;
    }

    private async Task<HolderSet?> HoldersAsync(Request request, CancellationToken cancellationToken)
    {
        if (request is ISharedKeyBirth or RestoreSharedKeyRequest)
            return request.NewHolders();
        var known = await grains.GetGrain<ISharedKeyGrain>(request.ExistingKey()!.Value.ToString()).GetAsync(cancellationToken);
        if (!known.ToOutcome().Then(report => EnclaveDocuments.Certified(report.Certified.Span)).Is(out var certified, out _))
            return null;
        return HolderSet.Of(certified.Version.Holders.Select(holder => holder.Node), certified.Version.Faulty).Value;
    }
}
