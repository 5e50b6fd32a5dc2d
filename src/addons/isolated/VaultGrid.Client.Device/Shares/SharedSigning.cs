using VaultGrid.Protocols.Frost;

namespace VaultGrid.Client.Device;

/// <summary>
/// Coordinates FROST among the holders that answer first. One that falls silent or gives a bad share is left out, and the others begin
/// anew.
/// </summary>
internal sealed class SharedSigning(DevicePlatforms platforms, Proposal proposal, RemoteKey key)
{
    private readonly HolderPool _pool = new(platforms, proposal, key);

    public async Task<Outcome<Several<PartSignature>>> RunAsync(Signable subject, CancellationToken cancellationToken)
    {
        if (!subject.Explain().Then(reading => FrostPart.Of(key.View, subject, reading)).Is(out var parts, out var refusal))
            return refusal;
        var accounts = new List<SigningKey>();
        foreach (var part in parts)
        {
            if (!key.AccountAt(part.Path, part.Tweak).Is(out var account, out refusal))
                return refusal;
            accounts.Add(account);
        }

        while (_pool.Holders.Count >= key.Signers)
        {
            var signers = await CommitAsync(accounts, cancellationToken);
            if (signers.Count < key.Signers)
                break;
            var sessions = new List<SigningSession>();
            foreach (var (place, part) in parts.Index())
            {
                if (
                    !SigningSession
                        .Of(accounts[place], SigningPackage.Of(part.Message, signers.Values.Select(own => own[place])))
                        .Is(out var session, out refusal)
                )
                    return refusal;
                sessions.Add(session);
            }

            var shares = await SignAsync(signers.Keys, accounts, sessions, cancellationToken);
            if (shares.Count == signers.Count)
                return new Several<PartSignature>([
                    .. sessions.Select(
                        (session, place) =>
                            new PartSignature(accounts[place].Encoded, session.Aggregate([.. shares.Select(own => own[place])]).Value)
                    ),
                ]);
        }

        return _pool.Failure;
    }

    private async Task<Dictionary<NodeCard, NonceCommitment[]>> CommitAsync(List<SigningKey> accounts, CancellationToken cancellationToken)
    {
        var signers = new Dictionary<NodeCard, NonceCommitment[]>();
        await foreach (var (node, answer) in _pool.OpenAsync(_pool.Holders, cancellationToken))
        {
            var read = answer.Then(round =>
                RoundPart.Split(round, accounts.Count, (bytes, place) => NonceCommitment.Parse(accounts[place].Suite.Group, bytes))
            );
            if (read.Is(out var own, out var refusal) && own.All(commitment => commitment.Party == _pool.PartyOf(node)))
                signers[node] = own;
            else
                _pool.LeaveOut(node, refusal);
            if (signers.Count == key.Signers)
                break;
        }

        return signers;
    }

    private async Task<List<SignatureShare[]>> SignAsync(
        IEnumerable<NodeCard> signers,
        List<SigningKey> accounts,
        List<SigningSession> sessions,
        CancellationToken cancellationToken
    )
    {
        var (packages, shares) = (RoundPart.Join(sessions.Select(session => session.Package.ToBytes())), new List<SignatureShare[]>());
        foreach (var (node, answer) in await Task.WhenAll(signers.Select(node => _pool.AskAsync(node, packages, cancellationToken))))
        {
            var read = answer.Then(round =>
                RoundPart.Split(round, accounts.Count, (bytes, place) => SignatureShare.Parse(accounts[place].Suite.Group, bytes))
            );
            if (
                read.Is(out var own, out var refusal)
                && own.Zip(sessions, (share, session) => share.Party == _pool.PartyOf(node) && session.Check(share) is null)
                    .All(holds => holds)
            )
                shares.Add(own);
            else
                _pool.LeaveOut(node, refusal);
        }

        return shares;
    }
}
