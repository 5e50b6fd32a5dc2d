using VaultGrid.Enclave;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Simulation;

/// <summary>Looks into the enclaves, and remembers across their deaths what must never change or come twice.</summary>
internal sealed class KeyJudge(World world) : INonceWitness
{
    private readonly HashSet<string> _nonces = [];
    private readonly Dictionary<uint, Hash256> _versions = [];
    private readonly Dictionary<Hash256, ulong> _policies = [];
    private readonly Dictionary<(Hash256 Device, Hash256 Version), byte> _seen = [];
    private readonly HashSet<uint> _approvedRestores = [];

    public OrderJudge Order { get; } = new(world);

    /// <summary>How many approved restores came into force at some node, whatever their callers were told.</summary>
    public int Restores => _approvedRestores.Count(_versions.ContainsKey);

    public void Approved(RestoreSharedKeyRequest restore) => _approvedRestores.Add(restore.ShareVersion);

    /// <summary>The administrators let a device go on from an older disk, and so under an older policy.</summary>
    public void Forget(Hash256 device) => _policies.Remove(device);

    public void Spent(SessionHeader header, int place, ReadOnlySpan<byte> nonce, Hash256? approval)
    {
        if (!_nonces.Add(Convert.ToHexString(nonce)))
            world.Break(Promise.NonceUsedOnce, $"signer {place} of session {header.Session} uses a nonce again");
    }

    // A node that is held may have an older disk, and uses nothing on it.
    public void See(VaultState state)
    {
        Order.See(state);
        if (state.Phase != EnclavePhase.Member || state.Keys.All.FirstOrDefault() is not { } key)
            return;
        var (device, policy) = (state.Identity!.KeyHash, key.Policies.Current.Number);
        if (policy < _policies.GetValueOrDefault(device))
            world.Break(Promise.PolicyNeverGoesBack, $"node {state.Node} went from policy {_policies[device]} to {policy}");
        _policies[device] = policy;
        if (key.Material is Share { State: ShareState.Held } held)
            Saw(state.Self, held.Certified.Version, held.Index);
        if (key.Material is Share share && Differs(_versions, share.Version, share.VersionHash))
            world.Break(Promise.OneVersionPerNumber, $"node {state.Node} has a second version {share.Version}");
    }

    /// <summary>A quorum has opened a share for a device. It may be the liar, so that counts whatever it does with the pieces.</summary>
    public void Opened(KeyHolder device, ShareBackup backup) => Saw(device, backup.Certified.Version, backup.Share);

    /// <summary>The same in a test.</summary>
    public void Tested(KeyHolder device, ShareBackup backup, KeyVersion inForce)
    {
        Opened(device, backup);
        if (inForce.Holders.All(holder => holder.Node != device.Node))
            world.Break(Promise.SharesStayApart, $"a test gives node {device.Node}, which is no holder, its old share back");
    }

    // With f = 1, a second share is the key.
    private void Saw(KeyHolder device, KeyVersion version, byte share)
    {
        if (Differs(_seen, (device.Device, version.Hash()), share))
            world.Break(Promise.SharesStayApart, $"node {device.Node} has seen two shares of version {version.Number}");
    }

    private static bool Differs<TKey, TValue>(Dictionary<TKey, TValue> first, TKey key, TValue value)
        where TKey : notnull
        where TValue : IEquatable<TValue> => !first.TryAdd(key, value) && !first[key].Equals(value);
}
