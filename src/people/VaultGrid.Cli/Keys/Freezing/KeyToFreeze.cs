using VaultGrid.Client;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Keys;

/// <summary>A key as far as it can be verified now. A freeze gives nothing away, so no silent holder or expired list prevents it.</summary>
internal sealed record KeyToFreeze(Hash256 Key, KeyPolicy Policy, IReadOnlyList<ClusterId> Clusters)
{
    /// <summary>Those of a shared key's certified version; none where that isn't verified.</summary>
    public IReadOnlyList<NodeId> Holders { get; private init; } = [];

    /// <summary>True where no member states its policy. Name and round may be false, so nothing is pinned or said to hold.</summary>
    public bool IsHearsay { get; private init; }

    private IEnumerable<KeyFreeze> Standing { get; init; } = [];

    public static KeyToFreeze Of(NamedKey key) =>
        new(key.Key, key.Policy, [.. (key.Clusters?.All ?? []).Prepend(key.Cluster).Distinct()])
        {
            Holders = [.. key.Shared?.Certified.Version.Holders.Select(holder => holder.Node) ?? []],
        };

    /// <summary>
    /// The signer's only key that the grid knows by this reference, without a word of its holders; null where there is none.
    /// </summary>
    public static async Task<KeyToFreeze?> ClaimedAsync(Invocation run, KeyReference? reference, RoleCertificate signer)
    {
        var text = reference switch
        {
            KeyReference.Shared shared => shared.Hash.ToString(),
            KeyReference.Named named => named.Name.ToString(),
            _ => null,
        };
        try
        {
            var told = text is null
                ? null
                : await run.Sites.AnyAsync(() => run.Grid.FindFreezableKeysAsync(text, run.Cancellation).OrEnd());
            var meant = (told?.Items ?? []).Where(key => IsMeant(run, reference!, key)).Select(OfHearsay);
            return meant.Where(key => key.Policy.Lists(PolicyAdmin.Of(signer))).ToList() is [var only] ? only : null;
        }
        catch (CommandEndedException failure) when (failure.Exit != ExitCode.Usage)
        {
            return null;
        }
    }

    /// <summary>The key that <paramref name="verify"/> finds, or else this one as far as a member states its policy.</summary>
    public async Task<KeyToFreeze> VerifyAsync(Invocation run, Func<Task<NamedKey>> verify)
    {
        try
        {
            return Of(await verify());
        }
        catch (CommandEndedException failure) when (failure.Exit != ExitCode.Usage)
        {
            run.Screen.Progress($"warning: {failure.Message}; going on with the key {Key}");
            var isHearsay =
                run.Verifier is { } verifier
                && (await verifier.VerifyPolicyAsync(Key, Clusters, Policy, run.Cancellation)).Refusal is not null;
            return this with { IsHearsay = isHearsay };
        }
    }

    /// <summary>A draft in a round that no earlier lift names.</summary>
    public KeyFreeze Date(Invocation run, KeyFreeze draft, DateTimeOffset now) =>
        draft.Dated(Policy, now, Standing.Concat(KnownFreezes.Pinned(run).All));

    private static bool IsMeant(Invocation run, KeyReference reference, FreezableKeyStatus key) =>
        reference is KeyReference.Named named
            ? named.Name == key.KeyId
                && (named.Cluster is not { } cluster || key.Clusters.Contains(cluster))
                && run.Verifier?.CheckName(named, key.Key, null).Refusal is null
            : reference == new KeyReference.Shared(key.Key);

    private static KeyToFreeze OfHearsay(FreezableKeyStatus key)
    {
        var policy = KeyPolicy.Parse(key.PolicyDocument.Span).OrEnd();
        return policy.KeyId == key.KeyId && key.Clusters is not []
            ? new(key.Key, policy, key.Clusters)
            {
                IsHearsay = true,
                Standing = [.. key.Freezes.Select(freeze => freeze.ToFreeze(key.Key))],
            }
            : throw CommandEndedException.Unverified($"the grid answered for another key than '{key.KeyId}'");
    }
}
