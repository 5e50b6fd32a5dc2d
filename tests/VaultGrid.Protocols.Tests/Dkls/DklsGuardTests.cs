using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Protocols.Tests.Dkls;

/// <summary>Each round checks for itself that its messages are there, and whole.</summary>
public sealed class DklsGuardTests
{
    [Theory, InlineData(DklsRound.Extension), InlineData(DklsRound.Answer), InlineData(DklsRound.Inputs)]
    public void Missing_message_names_nobody_and_a_cut_one_its_sender(byte round)
    {
        using var holders = new Holders().Linked(1, 2);
        using var session = new Session(holders, [1, 2], Session.NewRequest()).RunUpTo(round);
        session.Replace(round, 0, 1, body => body[..^1]);

        Faults.AssertNamesNobody(session.Step(0, new SessionInput(round, [], null, Holders.Random)), RefusalCode.SessionMismatch);
        Faults.AssertAccuses(session.Step(1, round), DklsCheck.Form, 1);
    }

    [Fact]
    public void Session_does_not_begin_without_a_link()
    {
        using var holders = new Holders();
        using var session = new Session(holders, [1, 2], Session.NewRequest());

        Faults.AssertUnlinked(session.Runs[0].Fault, 1);
    }

    [Fact]
    public void Link_is_not_made_without_the_peers_message()
    {
        using var holders = new Holders();
        using var run = holders.OpenLink(Holders.Header(LinkProtocol.Name, [1, 2]), 0);

        Faults.AssertNamesNobody(run.Receive(new(run.Opening[0].Round, [], null, Holders.Random)).Fault, RefusalCode.SessionMismatch);
    }
}
