using VaultGrid.Protocols;
using VaultGrid.Protocols.Refresh;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// All that the three other holders can say to the first in one ceremony. They have held it once without the first, and made the version of
/// two of their own dealings: so their words fit whatever the first deals, each time it begins anew.
/// </summary>
internal sealed class OtherHolders : IDisposable
{
    private readonly SharedGrid _grid;
    private readonly List<CeremonyMessage> _said = [];
    private readonly SecretBytes[] _shares;

    private OtherHolders(SharedGrid grid, OpenCeremonyCall opening, CeremonyPlan plan)
    {
        (_grid, Opening, Plan) = (grid, opening, plan);
        _shares =
        [
            .. plan
                .Members.Skip(1)
                .Select(member =>
                    CorePort.Field<DealingMember>(grid[member.Node].Inside.Ceremony(plan.Id), "_member").ShareFor(new PartyIndex(1))
                ),
        ];
        Over = Words(new(default, SettlementStep.Committed, 1, default));
        Against = Words(new(default, SettlementStep.Sealed, 0, Hash256.Sha256("another version"u8)));
    }

    public static CeremonyProposal Version { get; } = new(CeremonyProposalKind.Version, [1, 2]);

    public OpenCeremonyCall Opening { get; }

    public CeremonyPlan Plan { get; }

    public CertifiedVersion Certified { get; private set; } = null!;

    /// <summary>By place: the last word of a settlement in which the request makes no version.</summary>
    public SignedStatement[] Over { get; }

    /// <summary>By place: the word that it has sealed another version.</summary>
    public SignedStatement[] Against { get; }

    public static async Task<OtherHolders> RecordAsync(SharedGrid grid, TestCeremony ceremony)
    {
        var first = ceremony.Plan.Members[0];
        ceremony.Silent.Add(first.Node.ToString());
        await ceremony.OpenAsync();
        var others = new OtherHolders(grid, await ceremony.OpeningAsync(), ceremony.Plan);
        ceremony.Propose = proposal => proposal.Kind == CeremonyProposalKind.Version ? Version : proposal;
        ceremony.Listen = message =>
        {
            others._said.Add(message);
            return [];
        };
        others.Certified = (await ceremony.CarryAsync()).Certified;
        return others;
    }

    /// <summary>What so many of them have said of a kind.</summary>
    public IEnumerable<CeremonyMessage> Said(Deeds what, int others) =>
        _said.Where(message => message.From <= others && DeedOf(message) == what);

    /// <summary>Their dealings, with shares for the session key that the first has now.</summary>
    public IEnumerable<CeremonyMessage> Dealings(int others, CeremonyDirectory.Member first) =>
        Said(Deeds.Dealt, others)
            .Concat(
                Enumerable
                    .Range(1, others)
                    .Select(place =>
                        CeremonyMail.Pack(
                            Plan.Hash(),
                            CeremonyMessageKind.Share,
                            (byte)place,
                            0,
                            first,
                            _shares[place - 1],
                            State(place).Identity!.Key!
                        )
                    )
            );

    /// <summary>So many tell the ceremony that they have sealed another version.</summary>
    public IEnumerable<CeremonyMessage> SealedAnother(int others) =>
        Enumerable
            .Range(1, others)
            .Select(place =>
            {
                var writer = new WireWriter();
                VersionVote.Write(
                    writer,
                    new VersionVote((byte)((place + 1) | VersionVote.SealedOnly), Against[place].Certificate, Against[place].Signature)
                );
                return new CeremonyMessage(CeremonyMessageKind.Vote, (byte)place, CeremonyMessage.All, writer.ToArray());
            });

    public static Deeds DeedOf(CeremonyMessage message) =>
        message.Kind switch
        {
            CeremonyMessageKind.Dealing => Deeds.Dealt,
            CeremonyMessageKind.Share => Deeds.None,
            CeremonyMessageKind.Acknowledgement => Deeds.Acknowledged,
            CeremonyMessageKind.Vote => TestCeremony.IsVote(message) ? Deeds.Voted : Deeds.Sealed,
            _ => throw new InvalidOperationException($"Where all shares fit nobody says {message.Kind}."),
        };

    public void Dispose()
    {
        foreach (var share in _shares)
            share.Dispose();
    }

    private VaultState State(int place) => _grid[Plan.Members[place].Node].Inside.State;

    private SignedStatement[] Words(SettlementWord word) =>
        [.. Enumerable.Range(0, Plan.Members.Count).Select(place => SignedWords.Sign(Plan, word, State(place)))];
}
