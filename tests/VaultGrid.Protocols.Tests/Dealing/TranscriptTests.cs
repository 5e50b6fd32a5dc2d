namespace VaultGrid.Protocols.Tests.Dealing;

/// <summary>
/// A key is generated, refreshed and reshared through the entry point that an enclave calls. Only the generator is the test's.
/// </summary>
public sealed class TranscriptTests
{
    [Theory]
    [InlineData("secp256k1", "595973b4ecb7ad45")]
    [InlineData("P-256", "8320cbfae88aea7c")]
    [InlineData("ed25519", "cea082f20bc24bd3")]
    [InlineData("ristretto255", "d4f51aa1a3b81170")]
    public async Task Second_implementation_deals_the_same_bytes(string group, string known)
    {
        var (keys, session, transcript) = (new NodeKeys(7), Tagged.Hash("test-session", []), new Transcript());
        var (five, seven) = (keys.Roster([0, 1, 2, 3, 4], 2), keys.Roster([0, 1, 2, 3, 4, 5, 6], 3));
        using var born = Run(DealingCeremony.Generate(Ceremonies.Group(group), session, five), null);
        using var refreshed = Run(DealingCeremony.Refresh(born.Shares[new(1)].Key, session, five), born.Shares);
        using var reshared = Run(DealingCeremony.Reshare(refreshed.Shares[new(1)].Key, session, five, seven), refreshed.Shares);
        await transcript.AssertAsync("dealing.mjs", new { group, session = session.ToString() }, known);

        Members Run(DealingCeremony ceremony, Dictionary<PartyIndex, KeyShare>? old)
        {
            var members = new Members(ceremony, keys, old).Run();
            foreach (var (index, member) in members.All)
            {
                foreach (var output in member.Said.Where(output => output.Kind is DealingOutputKind.Commit or DealingOutputKind.Dealing))
                    transcript.Add($"{ceremony.Kind}: {output.Kind} of {index.Value}", SignedMessage.Parse(output.Body).Value.Body.Span);
                using var share = member.Result!.ToSecret();
                transcript.Add($"{ceremony.Kind}: share of {index.Value}", share.Span);
                transcript.Add($"{ceremony.Kind}: key at {index.Value}", member.Result.Key.ToBytes());
            }

            return members;
        }
    }
}
