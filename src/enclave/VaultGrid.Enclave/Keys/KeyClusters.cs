namespace VaultGrid.Enclave;

/// <summary>Which clusters hold a key: what changes it, or destroys it, is asked of all of them in one request.</summary>
internal static class KeyClusters
{
    /// <summary>Checks that a request names exactly these; <c>request.cluster</c>.</summary>
    public static Outcome<Done> Check(Request request, VaultKey key)
    {
        var holders = key.Material.Clusters;
        return Equals(request.Clusters, holders)
            ? default(Done)
            : new Refusal(
                RefusalCode.RequestCluster,
                $"'{key.Birth.KeyId}' is held by {(holders is null ? "one cluster" : $"clusters {holders}")}, and a '{request.Action}' request is for all of them"
            );
    }
}
