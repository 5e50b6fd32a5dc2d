using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols.Tests.Dealing;

/// <summary>
/// Every lie, by each of four dealers, to each receiver, in each kind of ceremony and group. No secret is left afterwards.
/// </summary>
[Long]
public sealed class LieTableTests
{
    private static readonly string[] Groups = ["secp256k1", "P-256", "ed25519"];
    private static readonly DealingKind[] Kinds = [DealingKind.Generate, DealingKind.Refresh, DealingKind.Reshare];
    private static readonly NodeKeys Keys = new(4);

    private static readonly Dictionary<string, Forgery> Forgeries = new()
    {
        ["a higher degree"] = new(Kinds, ProtocolCheck.CommitmentLength, liar => liar.Dealing(moreDegrees: 1)),
        ["a lower degree"] = new(Kinds, ProtocolCheck.CommitmentLength, liar => liar.Dealing(moreDegrees: -1)),
        ["no point"] = new(Kinds, ProtocolCheck.Encoding, liar =>
            liar.With(1, [.. Enumerable.Repeat((byte)0xff, liar.Group.ElementLength)])
        ),
        ["extended"] = new(Kinds, ProtocolCheck.Encoding, liar => [.. liar.Dealing(), 0]),
        ["another share as constant"] = new([DealingKind.Reshare], ProtocolCheck.ConstantTerm, liar =>
            liar.With(1, liar.Group.Generator.Bytes)
        ),
        ["a rogue constant"] = new([DealingKind.Generate], ProtocolCheck.Proof, liar => liar.With(1, liar.Group.Generator.Bytes)),
        ["another response"] = new([DealingKind.Generate], ProtocolCheck.Proof, liar => liar.With(^32, liar.Group.One.Bytes)),
        ["another's proof"] = new([DealingKind.Generate], ProtocolCheck.Proof, liar =>
            (liar with { Index = new((liar.Index.Value % 4) + 1) }).Dealing()
        ),
        ["not what it committed to"] = new([DealingKind.Generate], ProtocolCheck.CommitmentOpening, liar => liar.Dealing()),
    };

    public static MatrixTheoryData<DealingKind, string> Ceremonies => new(Kinds, Groups);

    public static TheoryData<string, DealingKind, string> Table =>
        [.. from lie in Forgeries from kind in lie.Value.Kinds from name in Groups select (lie.Key, kind, name)];

    [Theory, MemberData(nameof(Table))]
    public void False_dealing_convicts_its_dealer_at_every_receiver(string lie, DealingKind kind, string group) =>
        Each(kind, group, Indices, (members, liar) =>
        {
            var (_, check, forge) = Forgeries[lie];
            var body = forge(liar);
            var digest = DealingBody.Digest(liar.Ceremony, liar.Index, body).ToArray();
            members.Says = (from, output) =>
                output.Kind switch
                {
                    _ when from != liar.Index => output.Body,
                    DealingOutputKind.Commit when check != ProtocolCheck.CommitmentOpening => liar.Signed(
                        DealingCeremony.CommitKind,
                        digest
                    ),
                    DealingOutputKind.Dealing => null,
                    _ => output.Body,
                };
            foreach (var (_, victim) in members.Run().All.Where(member => member.Key != liar.Index))
            {
                victim.Receive(liar.Index, DealingOutputKind.Dealing, liar.Signed(DealingCeremony.DealingMessageKind, body));
                Assert.Equal([new ProtocolFault.Cheated(liar.Index, check)], victim.Faults.Values);
            }
        });

    [Theory, MemberData(nameof(Ceremonies))]
    public void False_share_is_not_taken_and_a_false_opening_convicts_its_dealer(DealingKind kind, string group)
    {
        foreach (var victim in Indices)
            Each(kind, group, Indices.Where(index => index != victim), (members, liar) =>
            {
                members.Gives = (from, to, share) =>
                {
                    if (from == liar.Index && to == victim)
                        share.Span[16] ^= 1;
                    return share;
                };
                members.Says = (_, output) => output.Kind == DealingOutputKind.Opening ? liar.FalseOpening(output.Body) : output.Body;
                Assert.Empty(members.Run().Shares);
                Assert.Equal([liar.Index], members.All[victim].Spoilers);
                Assert.All(Indices.Where(index => index != liar.Index), index =>
                    Assert.Equal([liar.Index], members.All[index].Faults.Keys)
                );
            });
    }

    [Theory, MemberData(nameof(Ceremonies))]
    public void Honest_ceremony_leaves_no_secret_but_the_shares(DealingKind kind, string group) =>
        Each(kind, group, Indices.Take(1), (members, _) => Assert.Equal(4, members.Run().Shares.Count));

    private static IReadOnlyList<PartyIndex> Indices => Keys.Roster([0, 1, 2, 3], 1).Parameters.Indices;

    private static void Each(DealingKind kind, string name, IEnumerable<PartyIndex> liars, Action<Members, Liar> run)
    {
        var (group, roster, session) = (Dealing.Ceremonies.Group(name), Keys.Roster([0, 1, 2, 3], 1), Tagged.Hash("test-session", []));
        var old = kind == DealingKind.Generate ? null : Dealing.Ceremonies.Shares(group, 4, 1);
        var ceremony = kind switch
        {
            DealingKind.Generate => DealingCeremony.Generate(group, session, roster),
            DealingKind.Refresh => DealingCeremony.Refresh(old![new(1)].Key, session, roster),
            _ => DealingCeremony.Reshare(old![new(1)].Key, session, roster, roster),
        };
        foreach (var liar in liars)
        {
            using var watch = new SecretWatch();
            using (var members = new Members(ceremony, Keys, old))
                run(members, new Liar(ceremony, liar, old?[liar]));
            watch.AssertAllWiped();
        }
    }

    private sealed record Forgery(DealingKind[] Kinds, ProtocolCheck Check, Func<Liar, byte[]> Forge);

    private sealed record Liar(DealingCeremony Ceremony, PartyIndex Index, KeyShare? Old)
    {
        public PrimeGroup Group => Ceremony.Group;

        public byte[] Dealing(int moreDegrees = 0)
        {
            var degree = Ceremony.Degree + moreDegrees;
            using var polynomial = Ceremony.Kind switch
            {
                DealingKind.Generate => SecretPolynomial.Random(Group, degree),
                DealingKind.Refresh => SecretPolynomial.OfZero(Group, degree),
                _ => SecretPolynomial.WithConstant(Old!.Secret, degree),
            };
            return DealingBody.Write(Ceremony, Index, polynomial, SystemRandom.Generator);
        }

        public byte[] With(Index at, ReadOnlySpan<byte> bytes)
        {
            var body = Dealing();
            bytes.CopyTo(body.AsSpan(at));
            return body;
        }

        public byte[] Signed(string kind, byte[] body) =>
            SignedMessage.Sign(kind, Ceremony.Binding, Index, body, Keys.Of(Index.Value - 1)).ToBytes();

        public byte[] FalseOpening(byte[] honest)
        {
            var opening = ShareOpening.Read(Group, SignedMessage.Parse(honest).Value.Body.Span)!;
            return Signed(DealingCeremony.OpeningKind, (opening with { Share = opening.Share + Group.One }).ToBytes());
        }
    }
}
