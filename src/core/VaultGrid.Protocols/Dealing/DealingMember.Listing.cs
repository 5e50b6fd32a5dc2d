namespace VaultGrid.Protocols;

/// <content>Steps 1 and 2 of a new key: commitments, and the vote on their list (SPEC.md, "Steps").</content>
public sealed partial class DealingMember
{
    private void AddCommit(SignedMessage commit)
    {
        if (_commits.TryGetValue(commit.From, out var known) && known.SaysTheSameAs(commit))
            return;
        if (commit.Body.Length != Hash256.Length || !commit.IsSigned(DealingCeremony.CommitKind, _ceremony.Binding, _ceremony.Dealers))
            return;
        if (!_commits.TryAdd(commit.From, commit))
            Blame(new ProtocolFault.Equivocated(commit.From, _commits[commit.From], commit));
    }

    // The lists that a quorum may have voted for: the own one, the proposed one, that of everybody.
    private List<CommitList> Candidates(DealingProposal? proposal)
    {
        var lists = new List<CommitList>();
        if (_list is not null)
            lists.Add(_list);
        if (
            proposal is DealingProposal.List { Dealers: var dealers }
            && dealers.Distinct().Count() >= _ceremony.DealerQuorum
            && dealers.All(_commits.ContainsKey)
        )
            lists.Add(CommitList.Of(dealers.Select(dealer => _commits[dealer])));
        if (_commits.Count == _ceremony.Dealers.Parameters.Parties && _faults.Count == 0)
            lists.Add(CommitList.Of(_commits.Values));
        return lists;
    }

    private void VoteFor(CommitList list)
    {
        if (_committed is not { } dealer || !dealer.VoteFor(list, _signer).Is(out var vote, out _))
            return;
        (_list, _progress) = (list, DealingProgress.Decided);
        Keep(_listVotes, vote.From, vote);
        Say(DealingOutputKind.ListVote, vote.ToBytes());
    }

    private void Certify(List<CommitList> candidates)
    {
        foreach (var list in candidates.Where(_ => _listVotes.Count >= _ceremony.Receivers.Parameters.CertificateQuorum))
        {
            var votes = _listVotes
                .Values.SelectMany(votes => votes)
                .Where(vote => vote.IsFor(DealingCeremony.ListKind, _ceremony.Binding, list.Digest(_ceremony), _ceremony.Receivers));
            if (!CertifiedList.Of(_ceremony, list, QuorumCertificate.Of(list.Digest(_ceremony), votes)).Is(out var certified, out _))
                continue;
            _certified = certified;
            if (Receiver is { } me)
                _receiver = new DealingReceiver(_ceremony, me, certified);
            if (_committed is { } dealer && dealer.Reveal(certified, _signer).Is(out var revealed, out _))
                _revealed = revealed;
            if (_revealed is not null)
                Deal();
            foreach (var dealing in _early.Values.SelectMany(dealings => dealings))
                AddDealing(dealing);
            _early.Clear();
            return;
        }
    }
}
