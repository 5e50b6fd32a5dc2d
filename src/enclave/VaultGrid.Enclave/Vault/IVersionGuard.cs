namespace VaultGrid.Enclave;

/// <summary>
/// Remembers outside of the store the highest version that took effect, so that an older store is noticed: a file on another volume, or a
/// TPM counter.
/// </summary>
internal interface IVersionGuard
{
    /// <summary>The version it remembers; 0, with <paramref name="exists"/> false, where it was never raised.</summary>
    /// <returns>The version, or <c>store.tampered</c> where what it remembers can't be read.</returns>
    Outcome<ulong> Read(out bool exists);

    /// <summary>
    /// Raises the guard's version durably. Must precede the step's answer, or an answered step could be rolled back unnoticed.
    /// </summary>
    void Raise(ulong version);
}
