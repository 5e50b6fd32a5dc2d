using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;
using VaultGrid.Protocols.Tests.Dealing;

namespace VaultGrid.Protocols.Tests.Dkls;

/// <summary>Every lie, by each of three signers, to each of its peers, on both curves.</summary>
[Long]
public sealed class LieTableTests
{
    private static readonly int[] Signers = [2, 4, 5];

    public static TheoryData<string> Curves => ["secp256k1", "P-256"];

    public static MatrixTheoryData<string, string> Table => new(Lies.All.Keys, ["secp256k1", "P-256"]);

    [Theory, MemberData(nameof(Table))]
    public void Lie_is_found_names_the_liar_and_burns_its_link(string name, string curve) => EachPair(curve, (holders, liar, victim) =>
        {
            var lie = Lies.All[name];
            using var session = new Session(holders, Signers, Session.NewRequest()).RunUpTo(lie.Round);
            session.Replace(lie.Round, liar, victim, body => lie.Change(holders.Key.Group, body));
            AssertCaught(holders, session, lie.Round, lie.Check, liar, victim);
        });

    [Theory, MemberData(nameof(Curves))]
    public void Other_choices_in_64_columns_fail_the_extension_check(string curve) => EachPair(curve, (holders, liar, victim) =>
        {
            // With wrong seeds, Bob's own code makes a message that is consistent in all else.
            var link = Holders.CopyOfLink(Signers[liar], Signers[victim]);
            for (var c = 0; c < 64; c++)
                link.Ones.Span[c * LinkSecrets.SeedLength] ^= 1;
            holders.Keep(Signers[liar], Signers[victim], link);
            using var session = new Session(holders, Signers, Session.NewRequest());
            AssertCaught(holders, session, DklsRound.Extension, DklsCheck.Extension, liar, victim);
        });

    [Theory, MemberData(nameof(Curves))]
    public void Replayed_or_reflected_extension_fails_the_extension_check(string curve) => EachPair(curve, (holders, liar, victim) =>
        {
            using var earlier = new Session(holders, Signers, null);
            foreach (var isReflected in (bool[])[false, true])
            {
                using var session = new Session(holders.Linked(Signers), Signers, Session.NewRequest());
                var stolen = isReflected
                    ? session.Message(DklsRound.Extension, victim, liar)
                    : earlier.Message(DklsRound.Extension, liar, victim);
                session.Replace(DklsRound.Extension, liar, victim, _ => stolen.Body.ToArray());
                AssertCaught(holders, session, DklsRound.Extension, DklsCheck.Extension, liar, victim);
            }
        });

    [Theory, MemberData(nameof(Curves))]
    public void Another_link_or_view_ends_the_session_and_accuses_nobody(string curve) => EachPair(curve, (holders, liar, victim) =>
        {
            using var opened = new Session(holders, Signers, null);
            opened.Replace(DklsRound.Extension, liar, victim, body => Lies.Flip(31)(holders.Key.Group, body));
            Faults.AssertUnlinked(opened.Step(victim, DklsRound.Extension), (byte)liar);

            using var revealed = new Session(holders, Signers, Session.NewRequest()).RunUpTo(DklsRound.Inputs);
            revealed.Replace(DklsRound.Inputs, liar, victim, body => Lies.Flip(31)(holders.Key.Group, body));
            Faults.AssertNamesNobody(revealed.Step(victim, DklsRound.Inputs), RefusalCode.RequestConflict);
            Assert.Equal(2, holders.Links[Signers[victim]].Count);
        });

    [Theory, MemberData(nameof(Curves))]
    public void Link_that_is_burnt_while_a_step_runs_lets_nothing_of_it_out(string curve) =>
        EachPair(
            curve,
            (holders, peer, victim) =>
            {
                foreach (var round in (byte[])[DklsRound.Extension, DklsRound.Answer, DklsRound.Inputs])
                {
                    // A step rents its last secret after all its verdicts.
                    using var twin = new Session(holders.Linked(Signers), Signers, Session.NewRequest()).RunUpTo(round);
                    using var session = new Session(holders, Signers, Session.NewRequest()).RunUpTo(round);
                    using var link = holders.Lease(Signers[victim], Signers[peer])!;
                    var last = Rented(() => Assert.Null(twin.Step(victim, round)));
                    using var interruption = new SecretWatch(rented => _ = rented == last && link.Judge(() => false) == Verdict.Failed);
                    Faults.AssertUnlinked(session.Step(victim, round), (byte)peer);
                }
            },
            isWatched: false
        );

    private static int Rented(Action step)
    {
        using var watch = new SecretWatch();
        step();
        return watch.Count;
    }

    // Whichever way a session ends, none of its secrets is left.
    private static void EachPair(string curve, Action<Holders, int, int> run, bool isWatched = true)
    {
        var shares = Ceremonies.Shares(Ceremonies.Group(curve), 7, 2);
        new Holders(shares).Linked(Signers).Dispose();
        foreach (var (liar, victim) in Session.PairsOfThree)
        {
            using var watch = isWatched ? new SecretWatch() : null;
            using (var holders = new Holders(shares).Linked(Signers))
                run(holders, liar, victim);
            watch?.AssertAllWiped();
        }
    }

    private static void AssertCaught(Holders holders, Session session, byte round, DklsCheck check, int liar, int victim)
    {
        SessionFault? fault;
        for (; (fault = session.Step(victim, round)) is null; round++)
        {
            Assert.True(round < DklsRound.Inputs, $"place {victim} has signed after a lie of place {liar}");
            Assert.All(session.Places.Where(place => place != victim), place => Assert.Null(session.Step(place, round)));
        }

        // The key check can't tell which peer lied, and says nothing of a link.
        var peers = Signers.Where(holder => holder != Signers[victim]).ToList();
        var named = check == DklsCheck.Key ? peers : [Signers[liar]];
        Faults.AssertAccuses(fault, check, [.. named.Select(holder => (uint)holder)]);
        Assert.True(session.Runs[victim].HasEnded);
        Assert.All(peers, peer => Assert.Equal(check == DklsCheck.Key || peer != Signers[liar], holders.HasLink(Signers[victim], peer)));
    }
}
