using VaultGrid.Client;

namespace VaultGrid.Cli.Clusters;

/// <summary>The administrators and members of a cluster that may be another site's. Every site keeps a copy of its records.</summary>
internal static class SiteRecords
{
    /// <summary>The newest that verify against the pins, from the first site that shows such.</summary>
    public static Task<VerifiedCluster> VerifiedAsync(Invocation run, ClusterId cluster) =>
        run.Sites.AnyAsync(() => run.Verifier!.VerifyNewestRecordsAsync(cluster, run.Cancellation).OrEnd());
}
