namespace VaultGrid.Pkcs11;

/// <summary>CK_OBJECT_CLASS: the CKO_ constants of the objects that the tokens have.</summary>
public enum ObjectClass : ulong
{
    Certificate = 0x1,
    PublicKey = 0x2,
    PrivateKey = 0x3,
}
