using static VaultGrid.Protocols.Tests.Dealing.Four;

namespace VaultGrid.Protocols.Tests.Dealing;

/// <summary>A new key's dealers are fixed by one list, which a quorum has voted for, before anybody reveals anything.</summary>
public sealed class ListGuardTests
{
    [Fact]
    public void List_that_repeats_lacks_or_forges_a_dealer_gets_no_vote_and_no_certificate()
    {
        var (first, second) = (Committed(1).Commit, Committed(2).Commit);
        var noHash = SignedMessage.Sign(DealingCeremony.CommitKind, Generation.Binding, new(3), [1], SignerOf(3));
        (CommitList List, string Words)[] wrong =
        [
            (CommitList.Parse([3, .. first.ToBytes(), .. second.ToBytes(), .. second.ToBytes()]).Value, "once each"),
            (ListOf(1, 2), "needs 3 dealers"),
            (CommitList.Of([first, second, Unsigned(Committed(3).Commit)]), "not one of its dealer"),
            (CommitList.Of([first, second, noHash]), "not one of its dealer"),
        ];

        foreach (var (list, words) in wrong)
        {
            AssertRefused(words, Committed(1).VoteFor(list, SignerOf(1)).Fault);
            AssertRefused(words, CertifiedList.Of(Generation, list, CertificateOf(list, 1, 2, 3)).Refusal);
        }
    }

    [Fact]
    public void Certificate_takes_a_quorum_of_true_votes_for_this_list()
    {
        var (list, other) = (ListOf(1, 2, 3), ListOf(1, 2, 4));
        QuorumCertificate[] wrong =
        [
            CertificateOf(list, 1, 2),
            CertificateOf(list, 1, 2, 5),
            CertificateOf(other, 1, 2, 3),
            QuorumCertificate.Of(list.Digest(Generation), [VoteFor(list, 1), VoteFor(list, 2), VoteFor(other, 3)]),
        ];

        Assert.All(wrong, certificate => AssertRefused("has not voted", CertifiedList.Of(Generation, list, certificate).Refusal));
    }

    [Fact]
    public void Dealer_votes_for_one_list_which_has_no_other_commitment_in_its_name()
    {
        using var dealer = Committed(1);
        AssertRefused("another commitment", Committed(1, draw: 1).VoteFor(ListOf(1, 2, 3), SignerOf(1)).Fault);
        Assert.Null(dealer.VoteFor(ListOf(1, 2, 3), SignerOf(1)).Fault);

        using var restarted = CommittedDealer.Restore(Generation, dealer.Save()!).Value;

        AssertRefused("another list", restarted.VoteFor(ListOf(1, 2, 4), SignerOf(1)).Fault);
    }

    [Fact]
    public void Dealer_reveals_once_and_only_under_a_list_that_has_it()
    {
        using var dealer = Committed(4);
        var (without, within) = (Certified(ListOf(1, 2, 3)), Certified(ListOf(2, 3, 4)));
        AssertRefused("deals nothing", dealer.Reveal(without, SignerOf(4)).Fault);

        using var revealed = dealer.Reveal(within, SignerOf(4)).Value;

        AssertRefused("revealed its dealing before", dealer.Reveal(within, SignerOf(4)).Fault);
        using var receiver = new DealingReceiver(Generation, new(1), without);
        AssertRefused("no dealer of the certified list", receiver.Take(revealed.Dealing).Fault);
    }
}
