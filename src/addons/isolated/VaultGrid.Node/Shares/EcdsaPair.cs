using VaultGrid.Protocols;
using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Node;

/// <summary>The two signers of an order as this node has checked them: their headers, and the letters between them.</summary>
internal sealed class EcdsaPair
{
    private readonly NodeVault _vault;
    private readonly EcdsaExchange _round;

    private EcdsaPair(NodeVault vault, UserKey key, Hash256 instruction, EcdsaExchange round, int place)
    {
        (_vault, _round, Place) = (vault, round, place);
        Holders = [.. round.Signers.Select(signer => new DklsHolder(new PartyIndex(key.View.ShareOf(signer.Holder.Id)), signer.Holder.Id))];
        Participant[] signers = [.. Holders.Zip(round.Signers, (holder, signer) => new Participant(1, holder.Index.Value, signer.Value))];
        var (id, version) = (key.View.Id, key.Shared.Version);
        LinkHeader = new(LinkProtocol.Name, LinkProtocol.Version, instruction, id, version, new SessionSubject.Presign(), signers);
        SigningHeader = new(
            DklsProtocol.Name,
            DklsProtocol.Version,
            instruction,
            id,
            version,
            new SessionSubject.Request(instruction),
            signers
        );
    }

    /// <summary>This node's place: 0 or 1.</summary>
    public int Place { get; }

    public int PeerPlace => 1 - Place;

    public IReadOnlyList<DklsHolder> Holders { get; }

    public SessionHeader LinkHeader { get; }

    public SessionHeader SigningHeader { get; }

    public Hash256 OwnValue => _round.Signers[Place].Value;

    private PublicIdentity Peer => _round.Signers[PeerPlace].Holder;

    public static Outcome<EcdsaPair> Of(NodeVault vault, UserKey key, Hash256 instruction, EcdsaExchange round)
    {
        List<int> numbers = [.. round.Signers.Select(signer => key.View.ShareOf(signer.Holder.Id))];
        var place = numbers.IndexOf(key.View.ShareOf(vault.Identity.Public.Id));
        return numbers is [> 0 and var first, var second] && first < second && place >= 0
            ? new EcdsaPair(vault, key, instruction, round, place)
            : new Refusal(RefusalCode.SessionMismatch, "the signers are not this node and another holder, in the order of their shares");
    }

    /// <summary>The other signer's letters. One counts only with all of its pieces.</summary>
    public Outcome<List<byte[]>> OpenLetters()
    {
        var (letters, boxes) = (new List<byte[]>(), new Queue<RoundPart>(_round.Letters));
        while (boxes.Count > 0)
        {
            var letter = new WireWriter();
            for (var piece = 0; piece < EcdsaExchange.Pieces[letters.Count]; piece++)
            {
                var context = Context(PeerPlace, letters.Count, piece);
                if (!boxes.TryDequeue(out var box) || !KeyBox.Open(_vault.Identity, Peer, context, box.Bytes).Is(out var opened, out _))
                    return new Refusal(RefusalCode.SessionMismatch, "a letter lacks a piece, or is not the other signer's for this round");
                using (opened)
                    letter.Fixed(opened.Span);
            }

            letters.Add(letter.ToArray());
        }

        return letters;
    }

    /// <summary>The piece of this node's letter that the order asks for.</summary>
    public Outcome<byte[]> Seal(int number, byte[] letter)
    {
        var pieces = EcdsaExchange.Pieces[number];
        if (letter.Chunk((letter.Length + pieces - 1) / pieces).ElementAtOrDefault(_round.Piece) is not { } wanted)
            return new Refusal(RefusalCode.SessionMismatch, $"this round's letter has no piece {_round.Piece}");
        using var piece = SecretBytes.Take(wanted);
        return KeyBox.Seal(_vault.Identity, Peer, Context(Place, number, _round.Piece), piece, _vault.Random);
    }

    private Hash256 Context(int sender, int letter, int piece) =>
        Hash256.Of(
            "remote-ecdsa-letter",
            new WireWriter().Hash(SigningHeader.Hash).U8((byte)sender).U8((byte)letter).U8((byte)piece).Written
        );
}
