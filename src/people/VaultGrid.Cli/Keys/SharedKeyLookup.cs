using VaultGrid.Client;
using VaultGrid.Client.Secrets;

namespace VaultGrid.Cli.Keys;

/// <summary>Finds shared keys as the grid reports them. Commands go on with the report's hash and name, so both are checked here.</summary>
internal static class SharedKeyLookup
{
    public static async Task<Outcome<SharedKeyStatus>> GetAsync(
        this ISharedKeyGrid grid,
        KeyReference.Shared key,
        CancellationToken cancellationToken
    )
    {
        var answer = await grid.GetAsync(key.Hash, cancellationToken);
        return answer.Is(out var status, out _) && status.Key != key.Hash
            ? new Refusal(RefusalCode.KeyUnknown, $"the grid answered for another key than {key}")
            : answer;
    }

    /// <summary>The report of a key by its hash; among several sites, one that enough of them give.</summary>
    public static Task<SharedKeyStatus> ReadAsync(Invocation run, KeyReference.Shared key) =>
        run.Sites.AgreedAsync(() => run.Grid.SharedKeys.GetAsync(key, run.Cancellation).OrEnd(), Gist);

    /// <summary>The key that a name means among several sites; null where the home site is to say.</summary>
    public static async Task<SharedKeyStatus?> AmongSitesAsync(Invocation run, KeyReference.Named named)
    {
        if (!run.Sites.AreSeveral)
            return null;
        if (await SiteNames.ResolveAsync(run.Grid, named, run.Pins, run.Cancellation).OrEnd() is not KeyReference.Shared shared)
            return null;
        var key = await ReadAsync(run, shared);
        return key.KeyId == named.Name && key.State == "in-use"
            ? key
            : throw CommandEndedException.Refused(new Refusal(RefusalCode.KeyUnknown, $"there is no key '{named}' in use"));
    }

    /// <summary>With pins, checks that the key which the grid found has the name. A name that is pinned costs no statement.</summary>
    public static async Task VerifyNameAsync(Invocation run, KeyReference.Named named, SharedKeyStatus key, KeyCustody? only)
    {
        if (run.Verifier is not { } verifier)
            return;
        _ = verifier.CheckName(named, key.Key, only).OrEnd();
        var pinned = verifier.Pins.Current.Clusters.Where(pins => named.Cluster is null || pins.Cluster == named.Cluster);
        if (!pinned.Any(pins => pins.Keys.Any(pin => pin.Key == key.Key && pin.Name == named.Name)))
            _ = await run.Sites.AnyAsync(() => verifier.VerifyKeyAsync(key, named.Cluster, run.Cancellation).OrEnd());
    }

    /// <summary>Has a member state the key and its policy: holders' certificates alone may all come from one stolen CA.</summary>
    public static async Task VerifyPolicyAsync(Invocation run, VerifiedKey key, ClusterId? named = null)
    {
        IReadOnlyList<ClusterId> clusters = [named ?? key.Cluster, .. key.Clusters?.All ?? [key.Cluster]];
        if (run.VerifierOrWarn() is { } verifier)
            _ = await run.Sites.AnyAsync(() => verifier.VerifyPolicyAsync(key.Key, clusters, key.Policy, run.Cancellation).OrEnd());
    }

    /// <summary>The report of a key that will be shown, verified if there are pins.</summary>
    public static async Task<SharedKeyStatus> VerifiedAsync(Invocation run, SharedKeyStatus key)
    {
        if (run.VerifierOrWarn() is { } verifier)
            _ = await run.Sites.AnyAsync(() => verifier.VerifyKeyAsync(key, null, run.Cancellation).OrEnd());
        return key;
    }

    public static CommandEndedException Ambiguous(KeyReference.Named named, IEnumerable<KeyReference> choices) =>
        CommandEndedException.Refused(
            new Refusal(RefusalCode.InputMalformed, $"several keys are named '{named}': give one of {string.Join(", ", choices)}")
            {
                Reason = ReasonKind.AmbiguousKeyName,
            }
        );

    // All that commands rely on. History, times and the states of shares are each site's own view.
    private static string Gist(SharedKeyStatus key) =>
        $"{key.KeyId} {key.Kind} {key.State} {key.Version} {key.VersionHash} {key.Faulty} {key.Imported} {key.Policy} "
        + $"{Hex.Encode(key.PublicKey.Span)} {Hex.Encode(key.PolicyDocument.Span)} {string.Join(',', key.Clusters)} "
        + string.Join(',', key.Holders.Select(holder => (holder.Node, holder.Share)));
}
