namespace VaultGrid.Client.Operations;

/// <summary>Sends each method of <see cref="IEventFeed"/> as its operation.</summary>
internal sealed class EventClient(IOperationTransport transport) : IEventFeed
{
    public Task<Outcome<EventPage>> ListAsync(EventQuery query, CancellationToken cancellationToken) =>
        transport.SendAsync(EventOperations.ListEvents, query, cancellationToken);

    public Task<Outcome<GridEvent>> GetAsync(string cursor, CancellationToken cancellationToken) =>
        transport.SendAsync(EventOperations.GetEvent, cursor, cancellationToken);
}
