namespace VaultGrid.Grains.Custodies;

/// <summary>Stores which node is about to make a change. After a crash that node is asked first, because it may have made it.</summary>
internal interface ITriedNode
{
    NodeId? Node { get; }

    Task SaveAsync(NodeId node);
}
