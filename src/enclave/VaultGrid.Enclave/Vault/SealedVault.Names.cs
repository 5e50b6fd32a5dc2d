namespace VaultGrid.Enclave;

/// <content>Names that new shared keys wait for. In memory: the ceremonies claim them again after a start.</content>
internal sealed partial class SealedVault
{
    private readonly Dictionary<KeyId, Hash256> _claimed = [];

    /// <summary>
    /// Reserves a name for a new shared key before this enclave seals its share. If another key took the name, this enclave could not store
    /// the share, although the other holders have put the key in force.
    /// </summary>
    /// <param name="name">The name.</param>
    /// <param name="key">The hash of the key's birth record.</param>
    /// <returns>False where another key has the name, or waits for it.</returns>
    public bool TryClaim(KeyId name, Hash256 key)
    {
        lock (_gate)
        {
            if ((Coming.Keys.Find(name)?.Hash ?? key) != key || Coming.Deleted.Has(name))
                return false;
            return _claimed.TryAdd(name, key) || _claimed[name] == key;
        }
    }

    /// <summary>The key is there, or its ceremony is over.</summary>
    public void Unclaim(KeyId name, Hash256 key)
    {
        lock (_gate)
        {
            if (_claimed.GetValueOrDefault(name) == key)
                _claimed.Remove(name);
        }
    }

    // SealedVault.Change checks every new key against the reserved names, whether the key was created, copied, imported or restored.
    private bool IsClaimed(VaultKey added) => _claimed.TryGetValue(added.Birth.KeyId, out var key) && key != added.Hash;
}
