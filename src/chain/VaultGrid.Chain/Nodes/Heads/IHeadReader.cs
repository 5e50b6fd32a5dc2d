namespace VaultGrid.Chain;

/// <summary>Asks a node how far it has followed its chain. Each question may throw <see cref="NodeException"/>.</summary>
internal interface IHeadReader
{
    /// <summary>The node's progress in words where it says that it is syncing, else null.</summary>
    Task<string?> SyncProgressAsync(RpcNode node);

    /// <summary>The number of the node's newest block.</summary>
    Task<ulong> HeightAsync(RpcNode node);

    /// <summary>When the node's newest block was made.</summary>
    Task<DateTimeOffset> BlockTimeAsync(RpcNode node);
}
