namespace VaultGrid.Pkcs11;

/// <summary>CK_KEY_TYPE: the CKK_ constants of the keys that the tokens have.</summary>
public enum KeyFamily : ulong
{
    Rsa = 0x0,
    Ec = 0x3,
    EcEdwards = 0x40,
}
