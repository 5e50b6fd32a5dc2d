namespace VaultGrid.Node;

/// <summary>Opens a cycle's envelopes and seals their answers. Orders that wait for a commit share one.</summary>
internal sealed class CycleAnswers(NodeVault vault) : IDisposable
{
    private readonly OrderDesk _desk = new(vault);
    private readonly List<Deferred> _deferred = [];

    /// <summary>Adds an envelope's answer to its platform's, at once or in <see cref="Finish"/>.</summary>
    /// <returns>The most bytes that the answer takes.</returns>
    public int Add(Hash256 platform, Envelope envelope, List<SealedAnswer> answers)
    {
        answers.Add(new SealedAnswer(envelope.Nonce, []));

        // Taken first: whatever becomes of the envelope, its nonce opens no other.
        using var nonce = vault.State.Nonces.Take(platform, envelope.Nonce);
        var tunnel = nonce is not null && envelope.Accept(vault.Identity, nonce).Is(out var agreed, out _) ? agreed : null;
        try
        {
            if (tunnel is null || !tunnel.Open(envelope.Packet).Is(out var content, out _) || !tunnel.HasEnded)
                return answers[^1].Size;
            var outcome = _desk.Handle(envelope.Device, content, isCommitted: false);
            if (!outcome.Is(out var served, out _) || !served.IsDeferred)
                return (answers[^1] = Seal(envelope, tunnel, outcome)).Size;
            _deferred.Add(new Deferred(envelope, tunnel, content, answers, answers.Count - 1));
            tunnel = null;
            return SealedAnswer.Limit;
        }
        finally
        {
            tunnel?.Dispose();
        }
    }

    /// <summary>Answers the orders that wait for a commit. A commit that fails ends the cycle.</summary>
    public void Finish()
    {
        if (_deferred.Count > 0)
            vault.Commit();
        foreach (var (envelope, tunnel, content, answers, place) in _deferred)
            answers[place] = Seal(envelope, tunnel, _desk.Handle(envelope.Device, content, isCommitted: true));
    }

    public void Dispose() => _deferred.ForEach(order => order.Tunnel.Dispose());

    private SealedAnswer Seal(Envelope envelope, Tunnel tunnel, Outcome<Served> outcome)
    {
        var meter = outcome.Is(out var served, out _) ? served.Meter : new Meter(IsRefused: true);
        var reply = new Reply(outcome.Then<byte[]>(done => done.Answer));
        return new SealedAnswer(envelope.Nonce, tunnel.Seal(reply.ToBytes(), isLast: true), vault.State.IsMetered ? meter : default);
    }

    private sealed record Deferred(Envelope Envelope, Tunnel Tunnel, byte[] Content, List<SealedAnswer> Answers, int Place);
}
