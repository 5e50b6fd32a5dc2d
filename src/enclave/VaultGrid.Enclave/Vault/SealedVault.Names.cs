namespace VaultGrid.Enclave;

/// <content>Names that new shared keys wait for. In memory: the ceremonies claim them again after a start.</content>
internal sealed partial class SealedVault
{
    private readonly Dictionary<KeyId, Hash256> _claimed = [];

    /// <summary>
    /// Keeps a name for a key whose share is about to be sealed here: taken by another key it would cost that share, while others have the
    /// key in force.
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

    // Whatever brings a new key, all of them pass here.
    private bool IsClaimed(VaultKey added) => _claimed.TryGetValue(added.Birth.KeyId, out var key) && key != added.Hash;
}
