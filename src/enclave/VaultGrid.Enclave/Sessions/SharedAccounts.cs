using VaultGrid.Protocols;
using VaultGrid.Protocols.Frost;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Enclave;

/// <summary>The keys that a shared key signs with: itself, children, outputs.</summary>
internal static class SharedAccounts
{
    /// <summary>The key at a path, tweaked as the message says.</summary>
    /// <param name="suite">How it signs.</param>
    /// <param name="key">The shared key.</param>
    /// <param name="approved">Path, and for taproot the tweak.</param>
    public static Outcome<SigningKey> Derive(FrostSuite suite, SharedKey key, ApprovedMessage approved)
    {
        if (!SigningKey.Of(suite, key).Derive([.. approved.Path.Steps]).Is(out var account, out var refusal))
            return refusal;
        if (approved.Variant.Length == 0)
            return account;
        if (!TaprootTweak.TryParse(approved.Variant, out var tweak))
            return new Refusal(RefusalCode.InputMalformed, "the tweak is none");
        return tweak.IsOutput ? account.TaprootOutput(tweak.MerkleRoot) : account;
    }
}
