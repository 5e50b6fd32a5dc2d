using VaultGrid.Cli.Approvers;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Keys;

/// <summary>A key as far as it can be verified now. A freeze gives nothing away, so no silent holder or expired list prevents it.</summary>
internal sealed record KeyToFreeze(Hash256 Key, KeyPolicy Policy, IReadOnlyList<ClusterId> Clusters)
{
    /// <summary>Those of a shared key's certified version; none where that isn't verified.</summary>
    public IReadOnlyList<NodeId> Holders { get; private init; } = [];

    /// <summary>True where no member states its policy. Name and round may be false, so nothing is pinned or said to hold.</summary>
    public bool IsHearsay { get; private init; }

    /// <summary>A draft in a round that no earlier lift names.</summary>
    public KeyFreeze Date(Invocation run, KeyFreeze draft) => draft.Dated(Policy, run.Now, KnownFreezes.Pinned(run).All);

    /// <summary>The verified key, or else the only one that is meant among those that the grid lists for the signer.</summary>
    public static async Task<KeyToFreeze> FindAsync(
        Invocation run,
        RoleCertificate signer,
        Func<Task<NamedKey>> verify,
        Predicate<ClaimedKey> isMeant
    )
    {
        try
        {
            var key = await verify();
            return new KeyToFreeze(key.Key, key.Policy, [.. (key.Clusters?.All ?? []).Prepend(key.Cluster).Distinct()])
            {
                Holders = [.. key.Shared?.Certified.Version.Holders.Select(holder => holder.Node) ?? []],
            };
        }
        catch (CommandEndedException failure) when (failure.Exit != ExitCode.Usage)
        {
            var own = await run.Sites.AnyAsync(() => AdministeredKeys.ClaimedAsync(run, policy => policy.Lists(PolicyAdmin.Of(signer))));
            if (own.FindAll(isMeant) is not [var claimed])
                throw;
            run.Screen.Progress($"warning: {failure.Message}; going on with the key {claimed.Key}");
            return await OfAsync(run, claimed);
        }
    }

    private static async Task<KeyToFreeze> OfAsync(Invocation run, ClaimedKey claimed)
    {
        var key = new KeyToFreeze(claimed.Key, KeyPolicy.Parse(claimed.PolicyDocument.Span).OrEnd(), claimed.Clusters);
        if (key.Policy.KeyId != claimed.Name)
            throw CommandEndedException.Unverified($"the grid answered for another key than '{claimed.Name}'");
        if (run.Verifier is not { } verifier)
            return key;
        var stated = await verifier.VerifyPolicyAsync(key.Key, key.Clusters, key.Policy, run.Cancellation);
        return key with { IsHearsay = stated.Refusal is not null };
    }
}
