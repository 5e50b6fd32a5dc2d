namespace VaultGrid.Client;

/// <summary>The grid's answer to an order, in which an <see cref="OrderVerifier"/> has found nothing else than was ordered.</summary>
/// <typeparam name="T">A payment or a batch.</typeparam>
/// <param name="Status">The answer. Its state is the grid's word.</param>
public sealed record VerifiedOrder<T>(T Status)
{
    /// <summary>
    /// The request that waits for approvals; null where none does. Give approvers these bytes or their hash: asked again, a relay may show
    /// another request under the same id.
    /// </summary>
    public RequestDocument? Request { get; init; }

    /// <summary>The document that the request names, such as a PSBT; empty where it names none.</summary>
    public ReadOnlyMemory<byte> Document { get; init; }

    /// <summary>What could not be compared, or told to approvers; for people.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];
}
