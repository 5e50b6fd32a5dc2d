using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols;

/// <content>
/// The dealer of an import (SPEC.md, "Import"). Its polynomial is the whole key, so it is never saved, and no share of it is ever opened.
/// </content>
public sealed partial class DealingMember
{
    /// <summary>True once this party has sent a dealing. It stays true after a restart, and after <see cref="ForgetKey"/>.</summary>
    public bool HasEverDealt => _said.Exists(said => said.Kind == DealingOutputKind.Dealing);

    private bool IsImport => _ceremony.Kind == DealingKind.Import;

    /// <summary>Deals the key of an import, which this party began as no dealer. Once.</summary>
    /// <param name="key">The private key; it stays the caller's.</param>
    public void DealKey(SecretScalar key)
    {
        ArgumentNullException.ThrowIfNull(key);
        if (HasEverDealt)
            throw new InvalidOperationException("A party deals once.");
        (_revealed, _progress) = (RevealedDealer.Import(_ceremony, key, _signer), DealingProgress.Decided);
        Deal();
    }

    /// <summary>Wipes the polynomial of an import. This party goes on as a receiver, and gives out no more shares.</summary>
    public void ForgetKey()
    {
        if (IsImport)
            Interlocked.Exchange(ref _revealed, null)?.Dispose();
    }
}
