using VaultGrid.Enclave;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Simulation;

/// <summary>Looks into the enclaves, and remembers across their deaths what must never change or come twice.</summary>
internal sealed class KeyJudge(World world) : INonceWitness
{
    private readonly HashSet<string> _nonces = [];
    private readonly Dictionary<uint, Hash256> _versions = [];
    private readonly Dictionary<Hash256, ulong> _policies = [];
    private readonly Dictionary<(Hash256 Device, Hash256 Version), byte> _opened = [];

    public HashSet<Hash256> RejectedPolicies { get; } = [];

    public void Spent(SessionHeader header, int place, ReadOnlySpan<byte> nonce, Hash256? approval)
    {
        if (!_nonces.Add(Convert.ToHexString(nonce)))
            world.Break(Promise.NonceUsedOnce, $"signer {place} of session {header.Session} uses a nonce again");
    }

    // A node that is held may have an older disk, and uses nothing on it.
    public void See(VaultState state)
    {
        if (state.Phase != EnclavePhase.Member || state.Keys.All.FirstOrDefault() is not { } key)
            return;
        var (device, policy) = (state.Identity!.KeyHash, key.Policies.Current.Number);
        if (policy < _policies.GetValueOrDefault(device))
            world.Break(Promise.PolicyNeverGoesBack, $"node {state.Node} went from policy {_policies[device]} to {policy}");
        _policies[device] = policy;
        if (RejectedPolicies.Contains(key.Policies.CurrentHash))
            world.Break(Promise.NoRejectedPolicy, $"node {state.Node} has a policy in force that the administrators rejected");
        if (key.Material is Share share && Differs(_versions, share.Version, share.VersionHash))
            world.Break(Promise.OneVersionPerNumber, $"node {state.Node} has a second version {share.Version}");
    }

    /// <summary>A device has dealt a share of a backup. With f = 1, a second one gives it the key.</summary>
    public void Opened(NodeId node, Hash256 device, ShareBackup backup)
    {
        var version = backup.Certified.Version;
        if (Differs(_opened, (device, version.Hash()), backup.Share))
            world.Break(Promise.SharesStayApart, $"node {node} has opened two shares of version {version.Number}");
    }

    private static bool Differs<TKey, TValue>(Dictionary<TKey, TValue> first, TKey key, TValue value)
        where TKey : notnull
        where TValue : IEquatable<TValue> => !first.TryAdd(key, value) && !first[key].Equals(value);
}
