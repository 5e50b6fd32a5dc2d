namespace VaultGrid.Pkcs11;

/// <summary>The things that the module asks of the agent.</summary>
public enum RequestKind : byte
{
    None = 0,

    /// <summary>
    /// The data is the revision that the module has, if any. The answer is an <see cref="ObjectList"/>, or empty if that is current.
    /// </summary>
    ListObjects = 1,
    Sign = 2,
    Verify = 3,
    Encrypt = 4,
    Decrypt = 5,
}
