namespace VaultGrid.Model;

/// <summary>Which key, node and document a request concerns.</summary>
public static class RequestSubjects
{
    /// <summary>The hash of the birth record of the key that it uses or changes; null where there is none.</summary>
    public static Hash256? ExistingKey(this Request request) => request?.Row.Key;

    /// <summary>The name of the key that it makes; null where it makes none.</summary>
    public static KeyId? NewKey(this Request request) => request?.Row.NewKey;

    /// <summary>The holders that it gives a shared key, by creation, resharing or restore; null for any other request.</summary>
    public static HolderSet? NewHolders(this Request request) => request?.Row.NewHolders;

    /// <summary>True if it gives an existing shared key new holders: a resharing, or a restore, which deals a backup to them.</summary>
    public static bool IsResharing(this Request? request) => request is ReshareKeyRequest or RestoreSharedKeyRequest;

    /// <summary>The one node that it changes, or that gets a key or a share; null if it singles out none.</summary>
    public static NodeId? NamedNode(this Request request) => request?.Row.Node;

    /// <summary>The document that travels beside it; null if it comes alone.</summary>
    public static NamedDocument? NamedDocument(this Request request) => request?.Row.Document;
}
