using System.Diagnostics;

namespace VaultGrid.Enclave;

/// <summary>
/// A key that was checked outside the vault's gate. Disposing wipes its secret unless the state has taken ownership, so that a refused key
/// doesn't stay in memory.
/// </summary>
[DebuggerDisplay("CheckedKey({Value}, redacted)")]
internal sealed class CheckedKey(VaultKey value) : IDisposable
{
    private bool _taken;

    public VaultKey Value => value;

    /// <summary>The state owns it from now on.</summary>
    public VaultKey Take()
    {
        _taken = true;
        return value;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        if (!_taken)
            value.Close();
    }

    /// <summary>Name only.</summary>
    public override string ToString() => $"CheckedKey({value.Birth.KeyId}, redacted)";
}
