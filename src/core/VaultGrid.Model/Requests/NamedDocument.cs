namespace VaultGrid.Model;

/// <summary>A document that a request names by hash.</summary>
/// <param name="Kind">What it is, which decides how <see cref="DocumentCheck"/> hashes it.</param>
/// <param name="Hash">The hash that the request has for it.</param>
public readonly record struct NamedDocument(DocumentKind Kind, Hash256 Hash);

/// <summary>The kinds of document that travel beside a request.</summary>
public enum DocumentKind
{
    /// <summary>A key's policy, or the administrators'.</summary>
    Policy,

    /// <summary>A cluster's membership record.</summary>
    Membership,

    /// <summary>The grid's rights.</summary>
    Rights,

    /// <summary>The body of a Trust.</summary>
    Trust,

    /// <summary>A Root CA's certificate.</summary>
    Root,

    /// <summary>What is signed, such as a transaction or a message.</summary>
    Subject,

    /// <summary>The items of a batch, named by their Merkle root.</summary>
    Batch,

    /// <summary>A dealer's package, named by its manifest.</summary>
    Deal,

    /// <summary>The backup of a cluster's key with its opened pieces, named by the backup.</summary>
    KeyBackup,

    /// <summary>The backup of a share with its opened pieces, named by the backup.</summary>
    ShareBackup,

    /// <summary>The backups of a shared key's shares with its evidence, named without the opened pieces.</summary>
    SharedKeyBackup,
}
