namespace VaultGrid.Client.Operations;

/// <summary>
/// Marks a partial class with a <c>Transport</c>. VaultGrid.Client.Generator writes the methods of its interfaces, each of which sends its
/// operation.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class OperationClientAttribute : Attribute;

/// <summary>A part of <see cref="VaultGridClient"/>.</summary>
internal abstract class ClientPart(IOperationTransport transport)
{
    protected IOperationTransport Transport => transport;
}

[OperationClient]
internal sealed partial class TrustClient(IOperationTransport transport) : ClientPart(transport), ITrustGrid;

[OperationClient]
internal sealed partial class WalletClient(IOperationTransport transport) : ClientPart(transport), IWallet;

[OperationClient]
internal sealed partial class EventClient(IOperationTransport transport) : ClientPart(transport), IEventFeed;

[OperationClient]
internal sealed partial class WebhookClient(IOperationTransport transport) : ClientPart(transport), IWebhooks;

[OperationClient]
internal sealed partial class SharedKeyClient(IOperationTransport transport) : ClientPart(transport), ISharedKeyGrid
{
    public GridSites Sites => Transport.Sites;
}

[OperationClient]
internal sealed partial class ClusterDoorClient(IOperationTransport transport) : ClientPart(transport), IClusterDoors
{
    public Task<Outcome<ServingNodes>> GetHoldersAsync(ClusterId cluster, Hash256 key, bool fresh, CancellationToken cancellationToken) =>
        Transport.SendAsync(fresh ? DoorOperations.GetHoldersNow : DoorOperations.GetHolders, (cluster, key), cancellationToken);
}
