using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>The hash of a key's birth record and its policy in force: from options, which need no grid, or asked of the grid.</summary>
internal sealed class KeyInForce : OptionGroup
{
    private readonly Option<Hash256?> _hash = Inputs.Hash("--key-hash", "The key hash (else asked of the grid)");
    private readonly Option<string?> _policy = Inputs.Optional("--policy FILE", "The key's policy in force (else asked of the grid)");

    private readonly Option<string?> _clusters = Inputs.Optional(
        "--clusters LIST",
        "The clusters that hold the key, such as 1,2,3, where several do (else asked of the grid)"
    );

    /// <summary>True where options say all of it, as on a machine without a grid.</summary>
    public bool IsGiven(Invocation run) => run.Get(_hash) is not null && run.Get(_policy) is not null;

    /// <summary>A shared key that was found already isn't looked up by its name again, which another key may have too.</summary>
    public async Task<KeyTerms> ReadAsync(Invocation run, ClusterId cluster, KeyId key, SharedKeyStatus? found = null)
    {
        var (hash, policyPath) = (run.Get(_hash), run.Get(_policy));
        var policy = policyPath is null ? null : PolicyFile.Read(policyPath);
        var clusters = run.Get(_clusters) is { } list ? ClusterList.Read(list, "--clusters") : null;
        KeyKind? kind = null;
        if (hash is null || policy is null || found is not null)
        {
            if (!run.HasGrid)
                throw CommandEndedException.Usage(
                    "give --grid, or both --key-hash and --policy",
                    "a request names its key and the policy in force by hash"
                );
            var named = found is null ? await NamedKey.FindAsync(run, cluster, key) : await NamedKey.VerifyAsync(run, found);
            hash ??= named.Key;
            clusters ??= named.Clusters;
            policy ??= named.Policy;
            kind = KeyTerms.Of(named).KnownKind;
        }

        return policy.KeyId == key
            ? new KeyTerms(hash.Value, policy, clusters) { KnownKind = kind }
            : throw CommandEndedException.Refused(
                new Refusal(RefusalCode.PolicyMalformed, $"the policy is that of '{policy.KeyId}', not of '{key}'")
            );
    }
}

/// <summary>How a request names a key.</summary>
/// <param name="Key">The hash of its birth record.</param>
/// <param name="Policy">The policy in force.</param>
/// <param name="Clusters">The clusters that act together; null for a key of one cluster.</param>
internal sealed record KeyTerms(Hash256 Key, KeyPolicy Policy, ClusterSet? Clusters)
{
    /// <summary>Its kind; null where no grid was asked.</summary>
    public KeyKind? KnownKind { get; init; }

    /// <summary>Its kind, or else a guess: a key of several clusters is no copied one.</summary>
    public KeyKind Kind => KnownKind ?? (Clusters is null ? KeyKind.Bip32 : KeyKind.ThresholdEcdsa);

    public static KeyTerms Of(NamedKey key) =>
        new(key.Key, key.Policy, key.Clusters) { KnownKind = KeyKinds.TryParse(key.Kind, out var kind) ? kind : null };
}
