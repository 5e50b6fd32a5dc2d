using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Signing;

/// <summary>
/// Finds out whose share is bad, after the shares of a try gave no signature. Only an enclave can tell, and it is believed as little as
/// anybody: its signature has to verify, and its accusation needs f others' as well.
/// </summary>
internal sealed class ShareArbitration(SigningGroup group, SessionFailures failures, ImmutableArray<NodeId> signers)
{
    private readonly Dictionary<NodeId, HashSet<NodeId>> _accusers = [];

    /// <summary>Asks one holder after the other, the signers first, and convicts the culprits.</summary>
    /// <returns>The signature, where the shares were good after all; else null.</returns>
    public async Task<SessionSignature?> RunAsync(
        AggregateCall call,
        IExpectedAggregate expected,
        IEnumerable<NodeId> holders,
        CancellationToken deadline
    )
    {
        // An enclave would only refuse these, and not say whose they are.
        if (PacketCheck.Unsigned(call.Plan, signers, call.Packets) is { Count: > 0 } forgers)
        {
            foreach (var forger in forgers)
                failures.Convict(forger, "signature");
            return null;
        }

        foreach (var node in signers.Union(holders).Where(node => !failures.IsExcluded(node)))
        {
            var outcome = await group.Reach(node).AskAsync(call, deadline);
            if (deadline.IsCancellationRequested)
                return null;
            if (!outcome.Is(out var answer, out var refusal))
            {
                failures.Add(node, refusal);
            }
            else if (answer.Culprits.Count == 0)
            {
                var signature = new SessionSignature(answer.Signature, answer.PublicKey);
                if (expected.Accepts(signature))
                    return signature;
                failures.Convict(node, "aggregation");
            }
            else if (Accuse(node, answer.Culprits) is { Count: > 0 } proven)
            {
                Convict(proven);
                return null;
            }
        }

        // Too few holders answered to be sure, but the next try is better made without the accused.
        Convict(_accusers.Keys);
        return null;
    }

    // Gives those whom f + 1 others accuse: one of these is honest.
    private List<NodeId> Accuse(NodeId accuser, IEnumerable<NodeId> culprits)
    {
        foreach (var culprit in culprits.Where(signers.Contains))
        {
            if (!_accusers.TryGetValue(culprit, out var accusers))
                _accusers[culprit] = accusers = [];
            accusers.Add(accuser);
        }

        return [.. _accusers.Where(entry => entry.Value.Count(by => by != entry.Key) >= group.Key.Threshold).Select(entry => entry.Key)];
    }

    private void Convict(IEnumerable<NodeId> culprits)
    {
        foreach (var culprit in culprits)
        {
            foreach (var accuser in _accusers[culprit])
                failures.Convict(culprit, "share", accuser);
        }
    }
}
