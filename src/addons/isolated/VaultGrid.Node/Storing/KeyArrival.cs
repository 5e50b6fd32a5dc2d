namespace VaultGrid.Node;

/// <summary>
/// How an account takes a key from outside: a copy, an import or a repaired share. The key keeps the approvers that its instruction names,
/// so an account that was never used adopts them, and any other must have just those.
/// </summary>
internal sealed class KeyArrival(NodeVault vault, AdmittedOrder order, Hash256 id, DeviceSet devices)
{
    private readonly Account _account = order.Account;

    public Refusal? Obstacle => order.NoChange ?? vault.Accounts.Full(_account) ?? order.NoRoom ?? Twin ?? OtherApprovers;

    // Totals are counted by the key's id.
    private Refusal? Twin =>
        _account.Keys.Find(key => key.View.Id == id) is { } twin
            ? new Refusal(RefusalCode.KeyExists, $"this node has that key already, as '{twin.View.Name}'")
            : null;

    private Refusal? OtherApprovers =>
        _account.Revision > 0 && !devices.IsSameAs(_account.Devices with { Quorum = _account.WantedQuorum })
            ? new Refusal(
                RefusalCode.PolicyMalformed,
                "your devices or their quorum on this node are not the key's: set the same on all nodes first"
            )
        : order.Proposal.Approvers(devices).Count < devices.Quorum
            ? new Refusal(RefusalCode.ApprovalQuorum, $"{devices.Quorum} of the key's devices have to approve that it comes to this node")
        : null;

    public static Refusal? WrongSeed(SecretBytes seed, byte[] publicKey)
    {
        using var root = seed.Length == Seed.Length && ExtendedPrivateKey.FromSeed(seed).Is(out var made, out _) ? made : null;
        return root is not null && PublicBytes.Equal(root.PublicKey.Compressed, publicKey)
            ? null
            : new Refusal(RefusalCode.KeyBroken, "the seed that came is not that of the key's public key");
    }

    /// <summary>Rules that travel with a key may name a device that was removed since, but must fit into an answer.</summary>
    public static Refusal? TooLong(KeyRules? rules) =>
        rules?.ToBytes().Length > KeyRules.Limit
            ? new Refusal(RefusalCode.PolicyMalformed, $"the rules of a user's key have at most {KeyRules.Limit} bytes")
            : null;

    public void Take(UserKey key, KeyRules? rules, KeyStorage storage)
    {
        (key.Rules, key.View, key.Storage) = (rules, key.View with { HasRules = rules is not null }, storage);
        _account.Devices = devices;
        _account.Add(key);
        order.Revise();
    }
}
