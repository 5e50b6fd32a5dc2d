using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols.Tests.Dealing;

/// <summary>One dealer shares a key that exists among four receivers, of which it is none.</summary>
public sealed class ImportTests : IDisposable
{
    private static readonly PartyIndex One = new(1);
    private static readonly Hash256 ChainCode = Hash256.Sha256("chain code"u8);

    private readonly SecretScalar _key = PrimeGroup.Secp256k1.RandomSecret();
    private readonly NamedKeys _names = new();
    private readonly DealingCeremony _ceremony;
    private readonly DealingMember _dealer;

    public ImportTests()
    {
        var account = ExtendedPublicKey.Root(PublicKey.Parse(_key.TimesGenerator().Bytes).Value, ChainCode.AsSpan());
        _ceremony = DealingCeremony.Import(
            account,
            Hash256.Sha256("session"u8),
            _names,
            new Roster(ThresholdParameters.Of(4, 1).Value, _names)
        );
        _dealer = DealingMember.Start(_ceremony, null, null, null, _names.Of(One));
    }

    public void Dispose()
    {
        _dealer.Dispose();
        _key.Dispose();
    }

    [Fact]
    public void Shares_are_those_of_the_key_under_its_chain_code()
    {
        _dealer.DealKey(_key);
        var receivers = _ceremony.Receivers.Parameters.Indices.ToDictionary(
            index => index,
            index => Receiver(index, _dealer.ShareFor(index))
        );
        foreach (var (from, said) in receivers.Select(pair => (pair.Key, pair.Value.Advance(null).Single())).ToList())
        {
            foreach (var receiver in receivers.Values)
                receiver.Receive(from, said.Kind, said.Body);
        }

        Assert.All(receivers.Values, receiver => Assert.Empty(receiver.Advance(null)));
        var shares = receivers.ToDictionary(pair => pair.Key, pair => pair.Value.Result!);
        Ceremonies.AssertOneKey(shares, 4, "");
        Assert.Equal(
            (_key.TimesGenerator(), ChainCode, 1u),
            (shares[One].Key.PublicKey, shares[One].Key.ChainCode, shares[One].Key.Version)
        );
    }

    [Fact]
    public void Dealer_of_another_key_is_convicted()
    {
        using var other = PrimeGroup.Secp256k1.RandomSecret();
        _dealer.DealKey(other);
        using var receiver = Receiver(One, _dealer.ShareFor(One));

        Assert.Empty(receiver.Advance(null));
        Assert.Equal(ProtocolCheck.ConstantTerm, Assert.IsType<ProtocolFault.Cheated>(receiver.Faults[One]).Check);
    }

    [Fact]
    public void Complaint_opens_no_share()
    {
        _dealer.DealKey(_key);
        _ = _dealer.Advance(null);
        using var receiver = Receiver(One, _dealer.ShareFor(new PartyIndex(2)));
        var complaint = receiver.Advance(null).Single(said => said.Kind == DealingOutputKind.Complaint);

        _dealer.Receive(One, complaint.Kind, complaint.Body);
        Assert.Empty(_dealer.Advance(null));
    }

    [Fact]
    public void Restored_dealer_has_no_polynomial_and_deals_no_more()
    {
        _dealer.DealKey(_key);
        using var saved = _dealer.Save();
        using var restored = DealingMember.Restore(_ceremony, null, null, null, saved, _names.Of(One)).Value;

        Assert.Equal((1, true, false), (saved.SecretPart.Length, restored.HasEverDealt, restored.HasDealt));
        Assert.Throws<InvalidOperationException>(() => restored.DealKey(_key));
    }

    private DealingMember Receiver(PartyIndex index, SecretBytes share)
    {
        var receiver = DealingMember.Start(_ceremony, null, index, null, _names.Of(index));
        receiver.Receive(One, DealingOutputKind.Dealing, _dealer.Said[0].Body);
        receiver.ReceiveShare(One, share);
        return receiver;
    }
}
