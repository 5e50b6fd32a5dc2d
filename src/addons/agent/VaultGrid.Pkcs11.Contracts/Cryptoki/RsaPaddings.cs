namespace VaultGrid.Pkcs11;

/// <summary>The mechanisms that encrypt with RSA.</summary>
public static class RsaPaddings
{
    /// <summary>How much shorter than the modulus the longest plaintext is (RFC 8017, 7.1.1 and 7.2.1).</summary>
    public static int PaddingLength(this MechanismType mechanism) => mechanism == MechanismType.RsaPkcsOaep ? 66 : 11;
}
