namespace VaultGrid.Chain;

/// <summary>Hands a transaction to all nodes. One node's acceptance counts; a refusal takes a quorum.</summary>
internal static class Broadcast
{
    public static async Task<SendAnswer> SendAsync(
        NodeSet nodes,
        string method,
        string hex,
        string id,
        Func<RpcError, SendVerdict> classify,
        CancellationToken cancellationToken,
        Func<SendVerdict, bool>? dependsOnPool = null
    )
    {
        var poll = await nodes.PollAsync(OfferAsync, (heard, _) => heard.Values.Any(answer => answer.IsAccepted), cancellationToken);
        return poll.Values.FirstOrDefault(answer => answer.IsAccepted)
            ?? poll.Agreed(answer => answer.Verdict)?.Value
            ?? RefusalOfPools()
            ?? new SendAnswer(
                SendVerdict.Unknown,
                string.Join("; ", poll.Values.Select(answer => answer.Detail).Prepend(poll.Failure(answer => answer.Verdict).Detail))
            );

        // Pools that differ refuse for different reasons. That is no silence, which would hold up the sender's other transactions.
        SendAnswer? RefusalOfPools() =>
            dependsOnPool is not null && poll.Values.Count(answer => answer.Verdict != SendVerdict.Unknown) >= nodes.Quorum
                ? poll.Values.Where(answer => dependsOnPool(answer.Verdict)).MinBy(answer => answer.Detail, StringComparer.Ordinal)
                : null;

        async Task<SendAnswer> OfferAsync(RpcNode node)
        {
            try
            {
                return id.Equals((await node.CallAsync(method, hex)).Text(), StringComparison.OrdinalIgnoreCase)
                    ? new(SendVerdict.Accepted, $"{node.Name}: accepted")
                    : new(SendVerdict.Unknown, $"{node.Name}: it names another transaction");
            }
            catch (NodeException failure) when (failure.Error is { } error)
            {
                return new(classify(error), $"{node.Name}: {error.Message}");
            }
        }
    }
}
