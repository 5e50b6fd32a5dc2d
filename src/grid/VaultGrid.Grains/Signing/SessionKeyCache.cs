using System.Collections.Concurrent;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Signing;

/// <summary>
/// The session keys that nodes told, so that not every session asks for them. Enclaves check them; a wrong or old one costs a try.
/// </summary>
internal sealed class SessionKeyCache(TimeProvider time)
{
    private static readonly TimeSpan Margin = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<NodeId, (SignedStatement Statement, DateTimeOffset Until)> _known = new();

    /// <summary>A node's session key of this hour.</summary>
    public async ValueTask<Outcome<SignedStatement>> GetAsync(NodeId node, IEnclavePort port, CancellationToken cancellationToken)
    {
        if (_known.TryGetValue(node, out var known) && time.GetUtcNow() < known.Until)
            return known.Statement;
        if (!(await port.AskAsync(new SessionKeyCall(), cancellationToken)).Is(out var said, out var refusal))
            return refusal;

        // The other signers would refuse a malformed one, or another node's, as if the caller's input were at fault.
        if (
            !SessionKeyStatement.Parse(said.Statement.Span, said.Signature).Is(out var statement, out refusal)
            || !P256PublicKey.Parse(statement.PublicKey.Span).Is(out _, out refusal)
        )
            return new Refusal(RefusalCode.EnclaveFault, $"node {node} told a session key that can't be read: {refusal.Detail}");
        if (statement.Node != node)
            return new Refusal(RefusalCode.EnclaveFault, $"node {node} told the session key of {statement.Node}");
        _known[node] = (said, statement.To - Margin);
        return said;
    }

    /// <summary>Asks anew next time: the enclave has started again, or nobody takes what it told.</summary>
    public void Forget(NodeId node) => _known.TryRemove(node, out _);
}
