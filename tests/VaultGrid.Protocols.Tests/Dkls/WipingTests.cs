using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;
using VaultGrid.Protocols.Tests.Dealing;

namespace VaultGrid.Protocols.Tests.Dkls;

/// <summary>No secret outlives its session. <see cref="LieTableTests"/> shows it for sessions that fail.</summary>
public sealed class WipingTests
{
    private static readonly int[] Signers = [2, 4, 5];

    [Theory, MemberData(nameof(LieTableTests.Curves), MemberType = typeof(LieTableTests))]
    public void Session_that_has_signed_or_was_given_up_leaves_no_secret(string curve)
    {
        using var holders = new Holders(7, 2, Ceremonies.Group(curve)).Linked(Signers);
        using var watch = new SecretWatch();
        using var signed = new Session(holders, Signers, Session.NewRequest()).RunUpTo(DklsRound.Part);
        watch.AssertAllWiped();

        foreach (var round in (byte[])[DklsRound.Extension, DklsRound.Answer, DklsRound.Inputs])
        {
            new Session(holders, Signers, null).RunUpTo(round).Dispose();
            new Session(holders, Signers, Session.NewRequest()).RunUpTo(round).Dispose();
            watch.AssertAllWiped();
        }
    }

    [Fact]
    public void Link_leaves_no_secret_once_it_is_burnt_refused_or_given_up()
    {
        using var holders = new Holders();
        using var watch = new SecretWatch();
        var header = Holders.Header(LinkProtocol.Name, [1, 2]);
        holders.OpenLink(header, 0).Dispose();
        using var refused = holders.OpenLink(header, 0);
        Assert.NotNull(refused.Receive(SessionInput.Of(new(header, LinkProtocol.Round, 1, 0, header.Hash, []), Holders.Random)).Fault);
        holders.MakeLink(1, 2);
        holders.Links[1].Burn(Holders.KeyHash);
        holders.Links[2].Burn(Holders.KeyHash);
        watch.AssertAllWiped();
    }
}
