using static VaultGrid.Protocols.Tests.Dealing.Four;

namespace VaultGrid.Protocols.Tests.Dealing;

/// <summary>What a receiver asks of dealings, openings and acknowledgements before it has a share of a new version.</summary>
public sealed class ReceiverGuardTests
{
    private static readonly Acknowledgement[] OfAll = [.. Enumerable.Range(2, 3).Select(party => AcknowledgementOf(party, 1, 2, 3, 4))];

    [Fact]
    public void Dealing_without_its_dealers_signature_is_not_taken_and_convicts_nobody()
    {
        var (signed, forged) = (Revealed(2).Dealing, Unsigned(Revealed(2, draw: 1).Dealing));

        AssertRefused("not signed by its dealer", Receiver(1).Take(forged).Fault);
        Assert.Null(DealingEvidence.OfTwo(Refreshing, signed, forged));
        Assert.Null(DealingEvidence.OfTwo(Refreshing, forged, signed));
    }

    [Fact]
    public void Version_takes_an_honest_dealer_and_a_quorum_that_has_dealt()
    {
        AssertRefused("needs 2 dealings", Receiver(1, 1, 2, 3).Conclude(Parties(2, 2), OfAll).Fault);
        AssertRefused("needs 2 dealings", Receiver(1, 1, 2, 3).Conclude(Parties(2, 4), OfAll).Fault);
        AssertRefused("2 old holders have dealt", Receiver(1, 1, 2).Conclude(Parties(1, 2), OfAll).Fault);
    }

    [Fact]
    public void Version_takes_a_quorum_that_has_acknowledged_these_very_dealings()
    {
        using var receiver = Receiver(1, 1, 2, 3);
        using var misled = Receiver(4, 1);
        using var twoFaced = Revealed(2, draw: 1);
        Assert.Null(misled.Take(twoFaced.Dealing).Fault);
        Assert.True(misled.TakeShare(twoFaced.Index, twoFaced.ShareFor(misled.Index)));

        foreach (var third in new[] { OfAll[1], AcknowledgementOf(4, 1, 3), misled.Acknowledge(SignerOf(4)) })
        {
            Acknowledgement[] said = [OfAll[0], OfAll[1], third];
            AssertRefused("no quorum", receiver.Conclude(Parties(1, 2), said).Fault);
            Assert.False(receiver.IsAcknowledged(new(2), said, receivers: 3));
        }
    }

    [Fact]
    public void Receiver_concludes_one_version_and_only_with_all_its_shares()
    {
        using var receiver = Receiver(1, 1, 2, 3);
        Assert.Null(receiver.Take(Revealed(4).Dealing).Fault);
        Assert.Equal(Parties(4), Assert.IsType<ProtocolFault.Missing>(receiver.Conclude(Parties(1, 4), OfAll).Fault).Parties);

        using var share = receiver.Conclude(Parties(1, 2), OfAll).Value;

        AssertRefused("another version", receiver.Conclude(Parties(1, 3), OfAll).Fault);
        Assert.False(receiver.Decide(default));
    }

    [Fact]
    public void Receiver_whose_old_share_was_damaged_in_memory_gets_no_new_one()
    {
        using var old = Shares[new(1)].Clone();
        old.Secret.Bytes.Span[^1] ^= 1;
        using var receiver = DealingReceiver.Restore(Refreshing, Receiver(1, 1, 2, 3).Save(), null, old).Value;

        AssertRefused("is not share 1", receiver.Conclude(Parties(1, 2), OfAll).Fault);
    }

    [Fact]
    public void Opening_counts_only_if_its_dealer_signed_it_for_this_receiver_and_this_dealing()
    {
        using var receiver = Receiver(1);
        Assert.IsType<ProtocolFault.Missing>(receiver.ReceiveOpening(OpeningOf(2, receiver: 1), SignerOf(1)).Fault);
        Assert.Null(receiver.Take(Revealed(2).Dealing).Fault);
        var ofAnotherDealing = SignedOpening(2, new ShareOpening(new(1), default, Group.One).ToBytes());

        foreach (var opening in new[] { Unsigned(FalseOpeningOf(2, receiver: 1)), OpeningOf(2, receiver: 3), ofAnotherDealing })
            AssertRefused("does not open", receiver.ReceiveOpening(opening, SignerOf(1)).Fault);
        Assert.False(receiver.Holds(new(2)));
    }

    [Fact]
    public void Opening_that_is_unreadable_or_for_no_receiver_convicts_its_dealer()
    {
        foreach (var body in new[] { [1], new ShareOpening(new(5), default, Group.One).ToBytes() })
        {
            var fault = Receiver(1, 2).ReceiveOpening(SignedOpening(2, body), SignerOf(1)).Fault;
            Assert.Equal(new ProtocolFault.Cheated(new(2), ProtocolCheck.Encoding), fault);
        }
    }
}
