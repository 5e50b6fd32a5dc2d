using VaultGrid.Model.Effects;

namespace VaultGrid.Client.Device;

/// <summary>
/// Carries the letters of an ECDSA signature between the two holders that answer first. Nobody can tell which of the two has spoilt a
/// session, so each other pair is tried then.
/// </summary>
internal sealed class SharedEcdsaSigning(DevicePlatforms platforms, Proposal proposal, RemoteKey key)
{
    private readonly HolderPool _pool = new(platforms, proposal, key);
    private readonly HashSet<(NodeCard, NodeCard)> _spoilt = [];
    private readonly HashSet<(NodeCard, NodeCard)> _excused = [];

    public async Task<Outcome<Several<PartSignature>>> RunAsync(Signable subject, CancellationToken cancellationToken)
    {
        if (
            !subject.Explain().Then(reading => EcdsaExchange.PartOf(key.View, subject, reading)).Is(out var part, out var refusal)
            || !key.Shares.Then(shared => shared.ExtendedPublicKey!.Derive(part.Path.Steps)).Is(out var account, out refusal)
        )
            return refusal;

        while (await OpenAsync(cancellationToken) is [var first, var second] signers)
        {
            var parts = await ExchangeAsync(signers, cancellationToken);
            if (parts.Then(both => Sum(both, part, account.PublicKey, signers)).Is(out var signature, out refusal))
                return new Several<PartSignature>([signature]);

            // A session that has ended with an answer that got lost is nobody's fault, once.
            if (refusal.Code != RefusalCode.SessionUnknown || !_excused.Add((first.Node, second.Node)))
                _spoilt.Add((first.Node, second.Node));
            _pool.Failure = refusal;
        }

        return _pool.Failure;
    }

    private static Outcome<PartSignature> Sum(List<ReadOnlyMemory<byte>> parts, SigningPart part, PublicKey account, Signer[] signers) =>
        EcdsaParts.Sum(parts, part.Digest).Is(out var sum, out _) && PublicBytes.Equal(sum.Key.Compressed, account.Compressed)
            ? new PartSignature(account.Compressed.ToArray(), [.. sum.Signature.Compact, (byte)sum.Signature.RecoveryId!.Value])
            : new Refusal(RefusalCode.SessionMismatch, $"the part of {signers[0].Node.Name} or of {signers[1].Node.Name} is wrong");

    // The first two that open a session and have not failed together, in the order of their shares; or none.
    private async Task<Signer[]> OpenAsync(CancellationToken cancellationToken)
    {
        var opened = new List<Signer>();
        var wanted = _pool.Holders.Where(node => _pool.Holders.Any(other => CanSign(node, other) || CanSign(other, node)));
        await foreach (var (node, answer) in _pool.OpenAsync(wanted, cancellationToken))
        {
            if (!answer.Is(out var value, out var refusal) || value.Length != Hash256.Length)
            {
                _pool.LeaveOut(node, refusal);
                continue;
            }

            opened.Add(new Signer(node, new Hash256(value)));
            Signer[]? pair = (
                from first in opened
                from second in opened
                where CanSign(first.Node, second.Node)
                select new[] { first, second }
            ).FirstOrDefault();
            if (pair is not null)
                return pair;
        }

        return [];

        bool CanSign(NodeCard first, NodeCard second) =>
            _pool.PartyOf(first).Value < _pool.PartyOf(second).Value && !_spoilt.Contains((first, second));
    }

    // Each round, both say their next letter to all that the other has said. After the last they say their parts.
    private async Task<Outcome<List<ReadOnlyMemory<byte>>>> ExchangeAsync(Signer[] signers, CancellationToken cancellationToken)
    {
        EcdsaOpening[] openings = [.. signers.Select(signer => new EcdsaOpening(signer.Node.Identity, signer.Value))];
        foreach (var pieces in EcdsaExchange.Pieces.Append(1))
        {
            var answers = await Task.WhenAll(
                from place in Enumerable.Range(0, signers.Length)
                from piece in Enumerable.Range(0, pieces)
                let round = new EcdsaExchange(openings, signers[1 - place].Said, (byte)piece)
                select _pool.AskAsync(signers[place].Node, round.ToBytes(), cancellationToken)
            );
            foreach (var (node, answer) in answers)
            {
                if (answer.Is(out var said, out var refusal))
                {
                    signers.Single(signer => signer.Node == node).Said.Add(new RoundPart(said));
                    continue;
                }

                // Any other refusal may be the doing of the other signer.
                if (refusal.Code is RefusalCode.GridUnavailable or RefusalCode.ChannelWaiting)
                    _pool.LeaveOut(node, refusal);
                return HolderPool.Of(node, refusal);
            }
        }

        return signers.Select(signer => new ReadOnlyMemory<byte>(signer.Said[^1].Bytes)).ToList();
    }

    private sealed record Signer(NodeCard Node, Hash256 Value)
    {
        public List<RoundPart> Said { get; } = [];
    }
}
