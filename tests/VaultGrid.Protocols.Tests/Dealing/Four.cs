using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols.Tests.Dealing;

/// <summary>Four holders of whom one may lie, and what each would say, for tests that get one thing wrong at a time.</summary>
internal static class Four
{
    public static readonly PrimeGroup Group = PrimeGroup.Secp256k1;
    public static readonly NamedKeys Keys = new();
    public static readonly Roster Roster = new(ThresholdParameters.Of(4, 1).Value, Keys);
    public static readonly IReadOnlyDictionary<PartyIndex, KeyShare> Shares = Ceremonies.SeededShares(Group, 4, 1);
    public static readonly SharedKey Key = Shares[new(1)].Key;
    public static readonly DealingCeremony Generation = DealingCeremony.Generate(Group, default, Roster);
    public static readonly DealingCeremony Refreshing = DealingCeremony.Refresh(Key, default, Roster);

    public static IStatementSigner SignerOf(int party) => Keys.Of(new(party));

    public static PartyIndex[] Parties(params int[] parties) => [.. parties.Select(party => new PartyIndex(party))];

    /// <summary>A dealer of the generation. The same draw gives the same polynomial.</summary>
    public static CommittedDealer Committed(int party, int draw = 0) =>
        CommittedDealer.Start(Generation, new(party), SignerOf(party), new SeededGenerator($"{party} {draw}"));

    /// <summary>The same of the refresh.</summary>
    public static RevealedDealer Revealed(int party, int draw = 0) =>
        RevealedDealer.Refresh(Refreshing, new(party), SignerOf(party), new SeededGenerator($"{party} {draw}"));

    public static CommitList ListOf(params int[] dealers) => CommitList.Of(dealers.Select(dealer => Committed(dealer).Commit));

    public static Vote VoteFor(CommitList list, int voter) =>
        Vote.Sign(DealingCeremony.ListKind, Generation.Binding, new(voter), list.Digest(Generation), SignerOf(voter));

    public static QuorumCertificate CertificateOf(CommitList list, params int[] voters) =>
        QuorumCertificate.Of(list.Digest(Generation), voters.Select(voter => VoteFor(list, voter)));

    public static CertifiedList Certified(CommitList list) => CertifiedList.Of(Generation, list, CertificateOf(list, 1, 2, 3)).Value;

    /// <summary>A receiver of the refresh that has these dealers' dealings and shares.</summary>
    public static DealingReceiver Receiver(int party, params int[] dealers)
    {
        var receiver = new DealingReceiver(Refreshing, new(party), null, Shares[new(party)]);
        foreach (var dealer in dealers.Select(dealer => Revealed(dealer)))
        {
            Assert.Null(receiver.Take(dealer.Dealing).Fault);
            Assert.True(receiver.TakeShare(dealer.Index, dealer.ShareFor(receiver.Index)));
        }

        return receiver;
    }

    public static Acknowledgement AcknowledgementOf(int party, params int[] dealers) =>
        Receiver(party, dealers).Acknowledge(SignerOf(party));

    public static SignedMessage ComplaintOf(int receiver, int dealer) =>
        Receiver(receiver, dealer).Complain(new(dealer), SignerOf(receiver));

    public static SignedMessage OpeningOf(int dealer, int receiver) =>
        Revealed(dealer).Open(ComplaintOf(receiver, dealer), SignerOf(dealer)).Value;

    public static SignedMessage FalseOpeningOf(int dealer, int receiver)
    {
        var honest = ShareOpening.Read(Group, OpeningOf(dealer, receiver).Body.Span)!;
        return SignedOpening(dealer, (honest with { Share = Group.One }).ToBytes());
    }

    public static SignedMessage SignedOpening(int dealer, byte[] body) =>
        SignedMessage.Sign(DealingCeremony.OpeningKind, Refreshing.Binding, new(dealer), body, SignerOf(dealer));

    public static SignedMessage Unsigned(SignedMessage message) => new(message.From, message.Body.ToArray(), new byte[32]);

    /// <summary>Bytes above the group's order.</summary>
    public static SecretBytes NoScalars(int count = 1) =>
        SecretBytes.Take([.. Enumerable.Repeat((byte)0xff, count * PrimeGroup.ScalarLength)]);

    public static void AssertRefused(string words, Refusal? refusal) => Assert.Contains(words, refusal?.Detail, StringComparison.Ordinal);

    public static void AssertRefused(string words, ProtocolFault? fault) =>
        AssertRefused(words, Assert.IsType<ProtocolFault.Refused>(fault).Refusal);
}
