namespace VaultGrid.Enclave;

/// <content>The names and versions of shared keys that are yet to come. In memory: ceremonies claim them again after a start.</content>
internal sealed partial class SealedVault
{
    // By ceremony: a restore and a resharing may wait for the same name.
    private readonly Dictionary<Hash256, (KeyId Name, Hash256 Key)> _claimed = [];
    private readonly Dictionary<Hash256, uint> _expected = [];

    /// <summary>
    /// Reserves a name for a shared key before this enclave seals its share. If another key took the name, this enclave could not store
    /// the share, although the other holders have put the key in force.
    /// </summary>
    /// <param name="ceremony">The hash of the ceremony's plan.</param>
    /// <param name="name">The name.</param>
    /// <param name="key">The hash of the key's birth record.</param>
    /// <returns>False where another key has the name, or waits for it.</returns>
    public bool TryClaim(Hash256 ceremony, KeyId name, Hash256 key)
    {
        lock (_gate)
        {
            if (Coming.Keys.Find(name) is { } held)
                return held.Hash == key;
            if (Coming.Deleted.Has(name) || IsClaimedByAnother(name, key))
                return false;
            _claimed[ceremony] = (name, key);
            return true;
        }
    }

    /// <summary>The key is there, or its ceremony is over.</summary>
    public void Unclaim(Hash256 ceremony)
    {
        lock (_gate)
            _claimed.Remove(ceremony);
    }

    /// <summary>
    /// Keeps out the versions before a certified one. Any other version than the one that a resharing replaces ends that resharing, and
    /// erases what this enclave has sealed or promised in it.
    /// </summary>
    /// <param name="key">The hash of the birth record of a key that isn't here.</param>
    /// <param name="version">The number of the certified version.</param>
    public void Expect(Hash256 key, uint version)
    {
        lock (_gate)
            _expected[key] = Math.Max(version, _expected.GetValueOrDefault(key));
    }

    // SealedVault.Change asks this of every new key, whether it was created, copied, learned, imported or restored.
    private Refusal? CheckClaims(VaultKey added)
    {
        var name = added.Birth.KeyId;
        if (IsClaimedByAnother(name, added.Hash))
            return new Refusal(RefusalCode.KeyExists, $"the name '{name}' is that of a shared key whose ceremony has yet to end");
        return _expected.TryGetValue(added.Hash, out var least) && added.Material.Version < least
            ? new Refusal(RefusalCode.StateConflict, $"this enclave knows of version {least} of '{name}', and takes no earlier one")
            : null;
    }

    private bool IsClaimedByAnother(KeyId name, Hash256 key) => _claimed.Values.Any(claim => claim.Name == name && claim.Key != key);
}
