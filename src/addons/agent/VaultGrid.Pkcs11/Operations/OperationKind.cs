namespace VaultGrid.Pkcs11;

internal enum OperationKind
{
    Sign,
    Verify,
    Encrypt,
    Decrypt,
    Digest,
}
