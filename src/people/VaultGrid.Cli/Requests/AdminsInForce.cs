using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Requests;

/// <summary>The administrators' policy in force, which approves everything but what a key's own policy approves.</summary>
internal static class AdminsInForce
{
    public static Option<string?> Option() =>
        Inputs.Optional("--admins FILE", "The administrators' policy in force (else the hash is asked of the grid)");

    /// <summary>From the option, else from the first of the acting clusters that the caller sees.</summary>
    public static async Task<Hash256> HashAsync(Invocation run, Option<string?> option, params IReadOnlyList<ClusterId> clusters)
    {
        if (run.Get(option) is { } path)
            return Read(path).Hash();
        if (!run.HasGrid)
            throw CommandEndedException.Usage(
                "neither --admins nor --grid is given",
                "a request names the policy under which it is approved"
            );

        var cluster = clusters[0];
        var told = await run.Grid.GetClusterAsync(cluster, run.Cancellation);
        if (told.Refusal?.Code == RefusalCode.CallerRefused && clusters.Count > 1)
            return await HashAsync(run, option, [.. clusters.Skip(1)]);
        var known = told.OrEnd().Nodes.Select(node => node.Admins).OfType<Hash256>().Distinct().ToList();
        return known switch
        {
            [var one] => await VerifyAsync(run, cluster, one),
            [] => throw CommandEndedException.Refused(
                new Refusal(RefusalCode.PhaseRefused, $"no node of cluster {cluster} is provisioned")
            ),
            _ => throw CommandEndedException.Refused(
                new Refusal(
                    RefusalCode.StateConflict,
                    $"the nodes of cluster {cluster} have different administrators' policies in force; give --admins"
                )
            ),
        };
    }

    // No statement is asked for: a cluster that is being formed, pinned or repaired has no member that could give one. A policy that
    // descends from the pins is enough, since enclaves refuse a request under any but the one in force.
    private static async Task<Hash256> VerifyAsync(Invocation run, ClusterId cluster, Hash256 policy)
    {
        if (run.VerifierOrWarn() is { } verifier)
            _ = await verifier.VerifyRecordsAsync(cluster, policy, null, run.Cancellation).OrEnd();
        return policy;
    }

    public static KeyPolicy Read(string path)
    {
        var policy = KeyPolicy.Parse(InputFile.Utf8(path)).OrEnd(path);
        return policy.KeyId == KeyId.Provisioning
            ? policy
            : throw CommandEndedException.Refused(
                new Refusal(RefusalCode.PolicyMalformed, $"{path} is the policy of '{policy.KeyId}', not of the administrators")
            );
    }
}
