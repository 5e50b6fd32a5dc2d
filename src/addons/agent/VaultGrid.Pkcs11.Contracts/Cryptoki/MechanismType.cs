namespace VaultGrid.Pkcs11;

/// <summary>CK_MECHANISM_TYPE: the CKM_ constants that the tokens offer.</summary>
public enum MechanismType : ulong
{
    RsaPkcs = 0x1,
    RsaPkcsOaep = 0x9,
    RsaPkcsPss = 0xD,
    Sha256RsaPkcs = 0x40,
    Sha256RsaPkcsPss = 0x43,
    Sha384RsaPkcsPss = 0x44,
    Sha512RsaPkcsPss = 0x45,
    Sha256 = 0x250,
    Sha384 = 0x260,
    Sha512 = 0x270,
    Ecdsa = 0x1041,
    EcdsaSha256 = 0x1044,
    Eddsa = 0x1057,
}
