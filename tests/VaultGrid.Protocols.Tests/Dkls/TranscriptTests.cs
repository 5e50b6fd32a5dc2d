using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;
using VaultGrid.Protocols.Tests.Dealing;

namespace VaultGrid.Protocols.Tests.Dkls;

/// <summary>Three signers link and sign through the entry points that an enclave calls. Only the generator is the test's.</summary>
public sealed class TranscriptTests
{
    private static readonly int[] Signers = [2, 4, 5];

    [Theory]
    [InlineData("secp256k1", "m/3/7", "c43be9ce6e5d020c")]
    [InlineData("P-256", "m", "bf5b750fc0849903")]
    public async Task Second_implementation_sends_the_same_bytes(string curve, string path, string known)
    {
        var generators = Signers.ToDictionary(holder => holder, holder => new SeededGenerator($"holder {holder}"));
        using var holders = new Holders(Ceremonies.SeededShares(Ceremonies.Group(curve), 7, 2)) { RandomOf = holder => generators[holder] };
        var (transcript, links) = (new Transcript(), new List<object>());
        foreach (var (place, peer) in Session.PairsOfThree.Where(pair => pair.Place < pair.Peer))
        {
            var sent = holders.MakeLink(Signers[place], Signers[peer], Tagged.Hash("test-link", [(byte)place, (byte)peer]));
            links.Add(new { places = (int[])[place, peer], sid = sent[0].Header.Hash.ToString() });
            transcript.Add($"link from {place} to {peer}", sent[0].Body);
            transcript.Add($"link from {peer} to {place}", sent[1].Body);
        }

        var request = new ApprovedMessage(
            Tagged.Hash("test-request", []),
            Tagged.Hash("test-digest", []).AsSpan(),
            DerivationPath.Parse(path).Value
        );
        using var session = new Session(holders, Signers, request, Tagged.Hash("test-session", [])).RunUpTo(DklsRound.Part);
        foreach (var message in session.Sent)
            transcript.Add($"round {message.Round} from {message.Sender} to {message.Receiver}", message.Body);

        var given = new
        {
            curve,
            signers = Signers,
            links,
            sid = session.Header.Hash.ToString(),
            approved = request.Hash.ToString(),
            digest = new Hash256(request.Message).ToString(),
            path = request.Path.Steps.ToArray(),
            chainCode = holders.Key.ChainCode.ToString(),
        };
        await transcript.AssertAsync("dkls.mjs", given, known);
    }
}
