using VaultGrid.Node;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

/// <summary>An ECDSA signature whose letters the test carries. It watches the first signer, and may have the second lie.</summary>
internal sealed class CarriedSession(Proposal proposal, Workbench watched, Workbench peer)
{
    private readonly List<RoundPart> _fromWatched = [];

    public EcdsaOpening[] Signers { get; } = [Open(proposal, watched), Open(proposal, peer)];

    /// <summary>What the peer has said.</summary>
    public List<RoundPart> Letters { get; } = [];

    public IReadOnlyList<RoundPart> OwnLetters => _fromWatched;

    private int Said { get; set; }

    /// <summary>Goes on until each signer has said so many letters.</summary>
    public CarriedSession Until(int letters)
    {
        for (; Said < letters; Said++)
        {
            var (own, other) = (Fetch(watched, Letters), Fetch(peer, _fromWatched));
            _fromWatched.AddRange(own);
            Letters.AddRange(other);
        }

        return this;
    }

    public byte[] Round(IEnumerable<RoundPart> letters, int piece = 0) => new EcdsaExchange(Signers, [.. letters], (byte)piece).ToBytes();

    public Outcome<byte[]> Bring(IEnumerable<RoundPart> letters) => watched.Ask(proposal, round: Round(letters));

    /// <summary>The peer's letters, with the last one changed and sealed as the peer itself would.</summary>
    public List<RoundPart> Resealed(Func<byte[], byte[]> change)
    {
        var letter = change(AsSigner(watched, 0, pair => pair.OpenLetters().Value[^1]));
        var pieces = EcdsaExchange.Pieces[Said - 1];
        var sealedAnew = Enumerable.Range(0, pieces).Select(piece => AsSigner(peer, piece, pair => pair.Seal(Said - 1, letter).Value));
        return [.. Letters.SkipLast(pieces), .. sealedAnew.Select(box => new RoundPart(box))];
    }

    private static EcdsaOpening Open(Proposal proposal, Workbench node) => new(node.Card.Identity, new Hash256(node.Ask(proposal).Value));

    private List<RoundPart> Fetch(Workbench node, List<RoundPart> heard) =>
        [
            .. from piece in Enumerable.Range(0, EcdsaExchange.Pieces[Said])
            select new RoundPart(node.Ask(proposal, round: Round(heard, piece)).Value),
        ];

    private T AsSigner<T>(Workbench node, int piece, Func<EcdsaPair, T> use)
    {
        using var vault = NodeVault.Open(node.Settings).Value;
        var key = vault.Accounts.Open(node.Owner.Public.Id, new DeviceCard("laptop", node.Owner.Public)).Value.Keys[0];
        return use(EcdsaPair.Of(vault, key, proposal.Instruction.Hash, new EcdsaExchange(Signers, Letters, (byte)piece)).Value);
    }
}
