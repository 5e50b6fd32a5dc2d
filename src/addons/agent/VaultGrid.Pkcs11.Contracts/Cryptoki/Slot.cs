namespace VaultGrid.Pkcs11;

/// <summary>CK_SLOT_ID. Curves that break some clients have tokens of their own (docs/more/agent.md, "Tokens").</summary>
public enum Slot : ulong
{
    /// <summary>The token <c>vaultgrid</c>: P-256 and RSA.</summary>
    Common = 0,

    /// <summary>The token <c>vaultgrid-ed25519</c>.</summary>
    Ed25519 = 1,

    /// <summary>The token <c>vaultgrid-secp256k1</c>.</summary>
    Secp256k1 = 2,
}
