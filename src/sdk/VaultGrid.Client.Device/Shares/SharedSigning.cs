using VaultGrid.Protocols;
using VaultGrid.Protocols.Frost;

namespace VaultGrid.Client.Device;

/// <summary>Coordinates FROST among the holders that answer first. One that falls silent or gives a bad share is left out, and the others begin anew.</summary>
internal sealed class SharedSigning(DevicePlatforms platforms, Proposal proposal, RemoteKey key)
{
    private readonly List<NodeCard> _holders = [.. key.Nodes.Where(node => key.View.Holders.Contains(node.Identity.Id))];
    private readonly HashSet<NodeCard> _excused = [];
    private Refusal _failure = new(RefusalCode.SessionAborted, $"'{key.View.Name}' signs with {key.Signers} of its nodes, and fewer are at hand");

    public async Task<Outcome<Several<PartSignature>>> RunAsync(Signable subject, CancellationToken cancellationToken)
    {
        if (!key.AccountAt(subject.Path, subject.Tweak).Is(out var account, out var refusal)) return refusal;
        while (_holders.Count >= key.Signers)
        {
            var signers = await CommitAsync(account, cancellationToken);
            if (signers.Count < key.Signers) break;
            var package = SigningPackage.Of(subject.Content, signers.Values);
            if (!SigningSession.Of(account, package).Is(out var session, out refusal)) return refusal;

            var shares = new List<SignatureShare>();
            foreach (var (node, answer) in await Task.WhenAll(signers.Keys.Select(node => AskAsync(node, package.ToBytes(), cancellationToken))))
            {
                if (answer.Then(bytes => SignatureShare.Parse(account.Suite.Group, bytes)).Is(out var share, out refusal) && share.Party == PartyOf(node) && session.Check(share) is null)
                    shares.Add(share);
                else
                    LeaveOut(node, refusal);
            }

            if (shares.Count == signers.Count) return new Several<PartSignature>([new(account.Encoded, session.Aggregate(shares).Value)]);
        }

        return _failure;
    }

    private async Task<Dictionary<NodeCard, NonceCommitment>> CommitAsync(SigningKey account, CancellationToken cancellationToken)
    {
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var signers = new Dictionary<NodeCard, NonceCommitment>();
        await foreach (var asked in Task.WhenEach([.. _holders.Select(node => AskAsync(node, [], enough.Token))]))
        {
            var (node, answer) = await asked;
            if (answer.Then(bytes => NonceCommitment.Parse(account.Suite.Group, bytes)).Is(out var commitment, out var refusal) && commitment.Party == PartyOf(node)) signers[node] = commitment;
            else LeaveOut(node, refusal);
            if (signers.Count == key.Signers) break;
        }

        await enough.CancelAsync();
        return signers;
    }

    private async Task<(NodeCard Node, Outcome<byte[]> Answer)> AskAsync(NodeCard node, byte[] round, CancellationToken cancellationToken) =>
        (node, await platforms.SendAsync(node, proposal, round, cancellationToken));

    private PartyIndex PartyOf(NodeCard node) => new(key.View.Holders.ToList().IndexOf(node.Identity.Id) + 1);

    private void LeaveOut(NodeCard node, Refusal? why)
    {
        why ??= new Refusal(RefusalCode.SessionMismatch, "its part of the signature is wrong");

        // Nonces that were spent on an answer that got lost are nobody's fault, once.
        if (why.Code != RefusalCode.SessionUnknown || !_excused.Add(node)) _holders.Remove(node);
        _failure = why with { Detail = $"{node.Name}: {why.Detail}" };
    }
}
