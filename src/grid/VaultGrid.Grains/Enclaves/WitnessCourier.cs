using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Enclaves;

/// <summary>
/// Carries an enclave's request to the other members of its cluster and their words back (Enclave/SPEC.md, "Rollback"). It can't make,
/// change or keep one that counts: what they sign has the asker's nonce. A step costs one round to the others; signing takes none.
/// </summary>
internal sealed class WitnessCourier(IGrainFactory grains, TimeProvider time)
{
    private const int Rounds = 3;

    // The words that come within this time are carried in one call.
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(100);

    /// <summary>Carries until the enclave waits for nothing, or what there is to carry doesn't help.</summary>
    /// <returns>What the step that waited answered; no call where there was none. Null where one may be waiting still.</returns>
    public async Task<WitnessNeed?> RunAsync(NodeId node, CancellationToken cancellationToken)
    {
        var others = (await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken))
            .Of(node.Cluster)
            .Where(other => other != node)
            .ToList();
        var port = grains.Enclave(node);
        var need = await TellAsync(port, [], cancellationToken);
        for (var round = 0; round < Rounds && need?.Request is { } request; round++)
            need = await CarryAsync(request, port, others, cancellationToken);
        return need?.Request is null ? need : null;
    }

    private static async Task<WitnessNeed?> TellAsync(
        IEnclavePort port,
        List<SignedStatement> words,
        CancellationToken cancellationToken
    ) => (await port.AskAsync(new WitnessesCall(words), cancellationToken)).Is(out var need, out _) ? need : null;

    // An enclave serves nobody while a step waits, so a member that hangs is awaited only where the others don't suffice.
    private async Task<WitnessNeed?> CarryAsync(
        SignedStatement request,
        IEnclavePort port,
        List<NodeId> others,
        CancellationToken cancellationToken
    )
    {
        var asked = others.ConvertAll(other => grains.Enclave(other).AskAsync(new WitnessCall(request), cancellationToken));
        Task all = Task.WhenAll(asked);
        all.Ignore();
        _ = await all.EndsWithinAsync(Patience, time, cancellationToken);

        WitnessNeed? need = null;
        while (asked.Count > 0)
        {
            await Task.WhenAny(asked);
            var answered = asked.FindAll(one => one.IsCompleted);
            asked.RemoveAll(answered.Contains);
            var words = (await Task.WhenAll(answered)).Where(said => said.Refusal is null).Select(said => said.Value).ToList();
            if (words.Count == 0)
                continue;
            need = await TellAsync(port, words, cancellationToken);
            if (need?.Request is not { } still || !PublicBytes.Equal(still.Statement.Span, request.Statement.Span))
                break;
        }

        return need;
    }
}
