namespace VaultGrid.Enclave;

/// <summary>
/// The key version that a ceremony replaces, or the name of the key that it creates. An enclave is active in one dealing ceremony per
/// subject at a time, so that two competing versions can't both get its vote.
/// </summary>
/// <param name="Key">The hash of the key's birth record; zeros for a new key.</param>
/// <param name="Version">The hash of the version in force; zeros for a new key and for a restore.</param>
/// <param name="Name">The name that a new key will have; null for a key that there is.</param>
/// <param name="Restored">The number that a restore gives its version, which replaces any lower one; null for other ceremonies.</param>
internal readonly record struct CeremonySubject(Hash256 Key, Hash256 Version, KeyId? Name, uint? Restored = null)
{
    /// <summary>
    /// True once the key was deleted, has its next version, or is there under that name: no ceremony can bring anything more. A key that a
    /// new holder does not know yet says nothing.
    /// </summary>
    public bool IsOver(VaultState state) =>
        Name is { } name
            ? state.IsTaken(name)
            : state.Keys.Find(Key).Is(out var key, out _)
                && (key.Material is not Share { State: not ShareState.Deleted } part || IsPassed(part));

    private bool IsPassed(Share part) => Restored is { } number ? part.Version >= number : part.VersionHash != Version;
}
