using VaultGrid.Protocols;
using VaultGrid.Protocols.Frost;

namespace VaultGrid.Client.Device;

/// <summary>A key of the user's.</summary>
/// <param name="View">Its public side.</param>
/// <param name="Nodes">The nodes that say the same of it.</param>
public sealed record RemoteKey(KeyView View, IReadOnlyList<NodeCard> Nodes)
{
    /// <summary>How many nodes it takes to sign; 0 while its shares are unfinished.</summary>
    public int Signers =>
        !View.IsShared ? 1
        : Shares.Is(out var shared, out _) ? shared.Parameters.Signers
        : 0;

    internal Outcome<SharedKey> Shares =>
        View.IsReady
            ? SharedKey.Parse(Suite.Group, View.Public)
            : new Refusal(RefusalCode.KeyBroken, $"the shares of '{View.Name}' were never finished: destroy it and make it anew");

    private FrostSuite Suite => View.Algorithm == SigningAlgorithm.Ed25519 ? FrostSuite.Ed25519 : FrostSuite.Taproot;

    /// <summary>The keys that these nodes last told a device of.</summary>
    public static IEnumerable<RemoteKey> All(DeviceHome home, IEnumerable<NodeCard> nodes) =>
        nodes
            .SelectMany(node => (home.ViewOf(node.Identity.Id)?.Keys ?? []).Select(key => (Key: key, Node: node)))
            .GroupBy(
                held => Hash256.Sha256(held.Key.ToBytes()),
                (_, same) => new RemoteKey(same.First().Key, [.. same.Select(held => held.Node)])
            );

    // A holder that missed a repair, or was replaced by it, names other holders than most of them do.
    internal static List<RemoteKey> WithoutOutdated(List<RemoteKey> keys) =>
        keys.OrderByDescending(key => key.Nodes.Count).ToList() is [{ View.IsShared: true } most, var next, ..]
        && most.Nodes.Count > next.Nodes.Count
        && keys.All(key => (key.View with { Holders = most.View.Holders }).ToBytes().SequenceEqual(most.View.ToBytes()))
            ? [most]
            : keys;

    /// <summary>Of a taproot or ed25519 key in shares: the key that signs at a path, which has no hardened steps.</summary>
    public Outcome<SigningKey> AccountAt(DerivationPath path, TaprootTweak? tweak = null) =>
        (
            View.IsSharedEcdsa()
                ? new Refusal(RefusalCode.PolicyAlgorithm, $"'{View.Name}' signs with ECDSA: derive its extended key")
                : Shares
        )
            .Then(shared => SigningKey.Of(Suite, shared).Derive(path.Steps))
            .Then(account => tweak is { IsOutput: true } output ? account.TaprootOutput(output.MerkleRoot) : account);
}
