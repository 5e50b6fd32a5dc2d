using System.Security.Cryptography;
using VaultGrid.Protocols;
using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Node;

/// <summary>Makes a link and signs over it, from the start and as far as the other signer's letters go. Nothing of it is stored.</summary>
internal sealed class DklsReplay(KeyShare share, EcdsaPair pair, ApprovedMessage message, EcdsaSession session) : IDisposable
{
    private readonly LinkTable _links = new();
    private readonly RandomNumberGenerator _draws = session.Draws();
    private ISessionParty? _party;

    private static Refusal Failed =>
        new(RefusalCode.SessionAborted, "a letter of the other signer fails its check: sign without that node");

    /// <summary>This node's letters, one more than it has got. The fifth is its part of the signature.</summary>
    public Outcome<List<byte[]>> Run(IReadOnlyList<byte[]> letters)
    {
        var said = new List<byte[]>();
        for (var heard = 0; heard <= letters.Count; heard++)
        {
            if (!StepAfter(heard, letters).Then(Take).Is(out var letter, out var refusal))
                return refusal;
            said.Add(letter);

            // Another release may draw in another order, and so bring one nonce together with two challenges.
            if (said.Count == session.Said.Count && !session.Said.Begins(said))
                return new Refusal(RefusalCode.SessionUnknown, "this node can't repeat what it has said in this session");
        }

        return said;
    }

    public void Dispose()
    {
        _party?.Dispose();
        _links.Dispose();
        _draws.Dispose();
    }

    private Outcome<SessionStep> StepAfter(int heard, IReadOnlyList<byte[]> letters)
    {
        if (heard == 0)
            return LinkProtocol.Open(share, _links, pair.LinkHeader, pair.Place, pair.Holders, _draws);
        if (letters[heard - 1].Length > RoundMessage.BodyLimit)
            return Failed;
        if (heard > 1)
            return Receive(pair.SigningHeader, round: (byte)(heard - 1), letters[heard - 1]);
        return Receive(pair.LinkHeader, LinkProtocol.Round, letters[0]) is SessionStep.Ends
            ? DklsProtocol.Open(share, _links, pair.SigningHeader, pair.Place, pair.Holders, message, _draws)
            : Failed;
    }

    private SessionStep Receive(SessionHeader header, byte round, byte[] letter)
    {
        using var party = _party!;
        _party = null;
        return party.Receive(SessionInput.Of(new(header, round, (byte)pair.PeerPlace, (byte)pair.Place, header.Hash, letter), _draws));
    }

    private Outcome<byte[]> Take(SessionStep step)
    {
        _party = (step as SessionStep.Continues)?.Next;
        return step switch
        {
            SessionStep.Continues next => next.Send[0].Body.ToArray(),
            SessionStep.Ends last => last.Send[0].Body.ToArray(),
            _ => Failed,
        };
    }
}
