namespace VaultGrid.Grains.Approvals;

internal static class RequestGrains
{
    /// <summary>The grain that keeps order among a request's commands.</summary>
    public static IApprovalRequestGrain Request(this IGrainFactory grains, RequestId request) =>
        grains.GetGrain<IApprovalRequestGrain>(request.ToString());
}
