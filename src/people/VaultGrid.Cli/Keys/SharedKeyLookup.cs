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

    /// <summary>The keys in use that a name fits. Names are unique on a node only, so even one cluster can have several.</summary>
    public static async Task<Outcome<List<SharedKeyStatus>>> InUseAsync(
        this ISharedKeyGrid grid,
        KeyReference.Named named,
        CancellationToken cancellationToken
    )
    {
        var listed = await grid.ListAsync(new SharedKeyQuery { Name = named.Name }, cancellationToken);
        return listed.Then<List<SharedKeyStatus>>(page => page.Items.Where(Fits).ToList());

        bool Fits(SharedKeyStatus key) =>
            key.KeyId == named.Name
            && key.State == "in-use"
            && (named.Cluster is null || key.Holders.Any(holder => holder.Node.Cluster == named.Cluster));
    }

    /// <summary>With pins, checks that the key which the grid found has the name. A name that is pinned costs no statement.</summary>
    public static async Task VerifyNameAsync(Invocation run, KeyReference.Named named, SharedKeyStatus key, KeyCustody? only)
    {
        if (run.Verifier is not { } verifier)
            return;
        _ = verifier.CheckName(named, key.Key, only).OrEnd();
        var pinned = verifier.Pins.Current.Clusters.Where(pins => named.Cluster is null || pins.Cluster == named.Cluster);
        if (!pinned.Any(pins => pins.Keys.Any(pin => pin.Key == key.Key && pin.Name == named.Name)))
            _ = await verifier.VerifyKeyAsync(key, named.Cluster, run.Cancellation).OrEnd();
    }

    /// <summary>Has a member state the key and its policy: holders' certificates alone may all come from one stolen CA.</summary>
    public static async Task VerifyPolicyAsync(Invocation run, VerifiedKey key, ClusterId? named = null)
    {
        IReadOnlyList<ClusterId> clusters = [named ?? key.Cluster, .. key.Clusters?.All ?? [key.Cluster]];
        if (run.VerifierOrWarn() is { } verifier)
            _ = await verifier.VerifyPolicyAsync(key.Key, clusters, key.Policy, run.Cancellation).OrEnd();
    }

    /// <summary>The report of a key that will be shown, verified if there are pins.</summary>
    public static async Task<SharedKeyStatus> VerifiedAsync(Invocation run, SharedKeyStatus key)
    {
        if (run.VerifierOrWarn() is { } verifier)
            _ = await verifier.VerifyKeyAsync(key, null, run.Cancellation).OrEnd();
        return key;
    }

    public static CommandEndedException Ambiguous(KeyReference.Named named, IEnumerable<KeyReference> choices) =>
        CommandEndedException.Refused(
            new Refusal(RefusalCode.InputMalformed, $"several keys are named '{named}': give one of {string.Join(", ", choices)}")
        );
}
