using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols.Tests.Dealing;

/// <summary>Shares 5, 2 and 7 of a key with f = 2 are dealt to four receivers with f = 1, of which no dealer is one.</summary>
public sealed class RestoreTests
{
    private static readonly PartyIndex One = new(1);
    private static readonly PartyIndex[] Opened = [new(5), new(2), new(7)];

    private readonly IReadOnlyDictionary<PartyIndex, KeyShare> _old = Ceremonies.Shares(PrimeGroup.Secp256k1, 7, 2);
    private readonly NamedKeys _names = new();

    [Fact]
    public void New_shares_are_those_of_the_same_key()
    {
        var ceremony = Ceremony(Opened);
        var dealers = Dealers(ceremony);
        var receivers = ceremony.Receivers.Parameters.Indices.ToDictionary(
            index => index,
            index => Receiver(ceremony, index, dealers, index)
        );
        foreach (var (from, said) in receivers.Select(pair => (pair.Key, pair.Value.Advance(null).Single())).ToList())
        {
            foreach (var receiver in receivers.Values)
                receiver.Receive(from, said.Kind, said.Body);
        }

        Assert.All(receivers.Values, receiver => Assert.Empty(receiver.Advance(null)));
        var shares = receivers.ToDictionary(pair => pair.Key, pair => pair.Value.Result!);
        Ceremonies.AssertOneKey(shares, 4, "");
        var (before, after) = (_old[One].Key, shares[One].Key);
        Assert.Equal((before.PublicKey, before.ChainCode, 100u), (after.PublicKey, after.ChainCode, after.Version));
    }

    [Fact]
    public void Dealer_of_another_share_is_convicted()
    {
        var ceremony = Ceremony(Opened);
        using var polynomial = SecretPolynomial.WithConstant(_old[One].Secret, 1);

        var read = DealingBody.Read(ceremony, One, DealingBody.Write(ceremony, One, polynomial, SystemRandom.Generator));

        Assert.False(read.Is(out _, out var fault));
        Assert.Equal(ProtocolCheck.ConstantTerm, Assert.IsType<ProtocolFault.Cheated>(fault).Check);
    }

    [Fact]
    public void Complaint_opens_no_share()
    {
        var ceremony = Ceremony(Opened);
        var dealers = Dealers(ceremony);
        using var receiver = Receiver(ceremony, One, dealers, given: new PartyIndex(2));
        var complaints = receiver.Advance(null).Where(said => said.Kind == DealingOutputKind.Complaint).ToList();

        Assert.Equal(dealers.Count, complaints.Count);
        Assert.All(dealers, dealer =>
        {
            complaints.ForEach(complaint => dealer.Receive(One, complaint.Kind, complaint.Body));
            Assert.DoesNotContain(dealer.Advance(null), said => said.Kind == DealingOutputKind.Opening);
        });
    }

    [Fact]
    public void It_takes_f_plus_one_different_shares()
    {
        Assert.Throws<ArgumentException>(() => Ceremony(Opened[..2]));
        Assert.Throws<ArgumentException>(() => Ceremony([One, One, Opened[0]]));
        Assert.NotEqual(Ceremony(Opened).Binding, Ceremony([One, .. Opened[1..]]).Binding);
    }

    private DealingCeremony Ceremony(PartyIndex[] shares) =>
        DealingCeremony.Restore(
            _old[One].Key,
            Hash256.Sha256("session"u8),
            shares,
            _names,
            new(ThresholdParameters.Of(4, 1).Value, _names),
            100
        );

    private List<DealingMember> Dealers(DealingCeremony ceremony)
    {
        var dealers = ceremony
            .Dealers.Parameters.Indices.Select(me => DealingMember.Start(ceremony, null, null, null, _names.Of(me)))
            .ToList();
        foreach (var (dealer, share) in dealers.Zip(Opened))
            dealer.DealShare(_old[share]);
        return dealers;
    }

    private DealingMember Receiver(DealingCeremony ceremony, PartyIndex index, List<DealingMember> dealers, PartyIndex given)
    {
        var receiver = DealingMember.Start(ceremony, null, index, null, _names.Of(index));
        foreach (var (from, dealer) in ceremony.Dealers.Parameters.Indices.Zip(dealers))
        {
            receiver.Receive(from, DealingOutputKind.Dealing, dealer.Said[0].Body);
            receiver.ReceiveShare(from, dealer.ShareFor(given));
        }

        return receiver;
    }
}
