namespace VaultGrid.Grains.Approvals;

internal static class RequestGrains
{
    /// <summary>The grain that keeps order among a request's commands.</summary>
    public static IApprovalRequestGrain Request(this IGrainFactory grains, RequestId request) =>
        grains.GetGrain<IApprovalRequestGrain>(request.ToString());

    /// <summary>The grain that lists the changes of a key's policy.</summary>
    public static IKeyChangesGrain ChangesOf(this IGrainFactory grains, Hash256 key) => grains.GetGrain<IKeyChangesGrain>(key.ToString());
}
