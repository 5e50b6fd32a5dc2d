using VaultGrid.Model.Effects;

namespace VaultGrid.Client.Device;

/// <summary>
/// Carries the letters of an ECDSA signature between two holders. Nobody can tell which of the two has spoilt a session, so the
/// other pairs are tried then, beginning with those whose holders have failed least.
/// </summary>
internal sealed class SharedEcdsaSigning(DevicePlatforms platforms, Proposal proposal, RemoteKey key)
{
    private readonly HolderPool _pool = new(platforms, proposal, key);
    private readonly List<(NodeCard[] Pair, RefusalCode Code)> _failures = [];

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
            _failures.Add(([first.Node, second.Node], refusal.Code));
            _pool.Failure = refusal;
        }

        return _pool.Failure;
    }

    private static Outcome<PartSignature> Sum(List<ReadOnlyMemory<byte>> parts, SigningPart part, PublicKey account, Signer[] signers) =>
        EcdsaParts.Sum(parts, part.Digest).Is(out var sum, out _) && PublicBytes.Equal(sum.Key.Compressed, account.Compressed)
            ? new PartSignature(account.Compressed.ToArray(), [.. sum.Signature.Compact, (byte)sum.Signature.RecoveryId!.Value])
            : new Refusal(RefusalCode.SessionMismatch, $"the part of {signers[0].Node.Name} or of {signers[1].Node.Name} is wrong");

    // The first of the best pairs to open its sessions; or none.
    private async Task<Signer[]> OpenAsync(CancellationToken cancellationToken)
    {
        var opened = new Dictionary<NodeCard, Signer>();
        await foreach (var (node, answer) in _pool.OpenAsync(Pairs().SelectMany(pair => pair).Distinct(), cancellationToken))
        {
            if (answer.Is(out var value, out var refusal) && value.Length == Hash256.Length)
                opened[node] = new Signer(node, new Hash256(value));
            else
                _pool.LeaveOut(node, refusal, isExcusable: false);

            // A holder that spoils sessions slowly would otherwise use up the instruction's life, by always opening first.
            var best = Pairs().GroupBy(pair => pair.Sum(FailuresOf)).MinBy(same => same.Key);
            if (best?.FirstOrDefault(pair => pair.All(opened.ContainsKey)) is { } ready)
                return [.. ready.Select(signer => opened[signer])];
        }

        return [];

        int FailuresOf(NodeCard node) => _failures.Count(failure => failure.Pair.Contains(node));
    }

    // Those that may still try, each in the order of its shares. A session that ended with a lost answer is nobody's fault, once.
    private IEnumerable<NodeCard[]> Pairs() =>
        from first in _pool.Holders
        from second in _pool.Holders
        where _pool.PartyOf(first).Value < _pool.PartyOf(second).Value
        let pair = new[] { first, second }
        where _failures.FindAll(failure => failure.Pair.SequenceEqual(pair)) is [] or [{ Code: RefusalCode.SessionUnknown }]
        select pair;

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

            // Only silence shows whose fault it is.
            var refused = answers
                .Where(asked => asked.Answer.Refusal is not null)
                .Select(asked => (asked.Node, Why: asked.Answer.Refusal!))
                .ToList();
            foreach (var (node, why) in refused.Where(one => one.Why.Code is RefusalCode.GridUnavailable or RefusalCode.ChannelWaiting))
                _pool.LeaveOut(node, why);
            if (refused is [var first, ..])
                return HolderPool.Of(first.Node, first.Why);
            foreach (var (node, answer) in answers)
                signers.Single(signer => signer.Node == node).Said.Add(new RoundPart(answer.Value));
        }

        return signers.Select(signer => new ReadOnlyMemory<byte>(signer.Said[^1].Bytes)).ToList();
    }

    private sealed record Signer(NodeCard Node, Hash256 Value)
    {
        public List<RoundPart> Said { get; } = [];
    }
}
