using System.Security.Cryptography;
using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Protocols.Tests.Dkls;

/// <summary>Dkls/SPEC.md, "Burning": a peer gets at most one failed verdict from a link.</summary>
public sealed class BurningTests : IDisposable
{
    private readonly Holders _holders = new Holders().Linked(1, 2);

    public void Dispose() => _holders.Dispose();

    [Fact]
    public void Failed_check_ends_every_session_on_the_link_at_its_next_step()
    {
        using var opened = new Session(_holders, [1, 2], null);
        using var answered = new Session(_holders, [1, 2], null).RunUpTo(DklsRound.Answer);
        using var prepared = new Session(_holders, [1, 2], null).RunUpTo(DklsRound.Inputs);
        using var revealed = new Session(_holders, [1, 2], Session.NewRequest()).RunUpTo(DklsRound.Inputs);
        using var spoiled = new Session(_holders, [1, 2], null);
        spoiled.Replace(DklsRound.Extension, 1, 0, body => [.. body[..^1], (byte)~body[^1]]);
        Faults.AssertAccuses(spoiled.Step(0, DklsRound.Extension), DklsCheck.Extension, 2);

        // A new link doesn't bring them back.
        _holders.Linked(1, 2);
        Faults.AssertUnlinked(opened.Step(0, DklsRound.Extension), place: 1);
        Faults.AssertUnlinked(answered.Step(0, DklsRound.Answer), place: 1);
        Faults.AssertUnlinked(prepared.Ask(0, Session.NewRequest()), place: 1);
        Faults.AssertUnlinked(revealed.Step(0, DklsRound.Inputs), place: 1);
    }

    [Fact]
    public void Sessions_that_each_probe_a_column_in_parallel_get_one_failed_verdict()
    {
        var sessions = Enumerable.Range(0, LinkSecrets.Columns).Select(Probe).ToArray();
        var faults = new SessionFault?[sessions.Length];
        Parallel.For(0, sessions.Length, new() { MaxDegreeOfParallelism = 8 }, c => faults[c] = sessions[c].Step(0, DklsRound.Extension));

        // The probes are real: one passes exactly where that bit of Δ is 0.
        using var link = Holders.CopyOfLink(1, 2);
        var failed = Assert.Single(faults.Index(), fault => fault.Item is SessionFault.Inconsistent).Index;
        Assert.Equal(1, Bits.At(link.Delta.Span, failed));
        Assert.All(faults.Index().Where(fault => fault.Item is null), passed => Assert.Equal(0, Bits.At(link.Delta.Span, passed.Index)));
        Array.ForEach(sessions, session => session.Dispose());

        Session Probe(int column)
        {
            var altered = Holders.CopyOfLink(2, 1);
            altered.Ones.Span[column * LinkSecrets.SeedLength] ^= 1;
            _holders.Keep(2, 1, altered);
            var session = new Session(_holders, [1, 2], null);
            session.Runs[1].Dispose();
            return session;
        }
    }

    [Fact]
    public void Comparison_waits_for_the_verdict_that_is_under_way()
    {
        using var first = _holders.Lease(1, 2)!;
        using var second = _holders.Lease(1, 2)!;
        var (verdict, hasCompared) = (Verdict.Passed, false);
        var racer = new Thread(() => verdict = second.Judge(() => hasCompared = true));

        var failed = first.Judge(() =>
        {
            racer.Start();
            SpinWait.SpinUntil(() => (racer.ThreadState & (ThreadState.WaitSleepJoin | ThreadState.Stopped)) != 0, TimeSpan.FromSeconds(5));
            Assert.True(racer.IsAlive);
            return false;
        });
        racer.Join();
        Assert.Equal((Verdict.Failed, Verdict.Withheld, false), (failed, verdict, hasCompared));
    }

    [Fact]
    public void Newer_link_in_the_middle_of_round_2_wipes_nothing_under_it_and_lets_nothing_out()
    {
        var old = Watch(1, 2);
        using var session = new Session(_holders, [1, 2], null);

        // α is drawn after the extension has passed, and before Δ goes into the answer.
        using var interrupting = new InterruptingGenerator(() =>
        {
            _holders.Linked(1, 2);
            old.Open().Dispose();
        });
        var fault = session.Step(0, session.Input(DklsRound.Extension, 0) with { Random = interrupting });

        Faults.AssertUnlinked(fault, place: 1);
        AssertWiped(old);
    }

    [Fact]
    public void Burnt_link_is_wiped_when_its_last_session_ends()
    {
        var link = Watch(1, 2);
        using var signed = new Session(_holders, [1, 2], Session.NewRequest()).RunUpTo(DklsRound.Part);
        using var prepared = new Session(_holders, [1, 2], null).RunUpTo(DklsRound.Inputs);

        _holders.Links[1].Burn(Tagged.Hash("another-key", []));
        Assert.True(_holders.HasLink(1, 2));
        _holders.Links[1].Burn(Holders.KeyHash);
        Assert.False(_holders.HasLink(1, 2));
        link.Open().Dispose();
        prepared.Dispose();
        AssertWiped(link);
    }

    [Fact]
    public void Full_table_burns_the_link_that_was_leased_least_recently()
    {
        _holders.Links[3] = new LinkTable(capacity: 2);
        var links = Enumerable.Range(0, 3).Select(_ => Holders.CopyOfLink(1, 2)).ToArray();
        _holders.Keep(3, 4, links[0]);
        _holders.Keep(3, 5, links[1]);
        var oldest = Watch(3, 5);
        Assert.True(_holders.HasLink(3, 4));
        _holders.Keep(3, 6, links[2]);

        Assert.Equal((true, false, true), (_holders.HasLink(3, 4), _holders.HasLink(3, 5), _holders.HasLink(3, 6)));
        AssertWiped(oldest);
        Assert.All(links, AssertWiped);
    }

    [Fact]
    public void Links_of_one_key_do_not_push_out_the_few_of_another()
    {
        using var table = new LinkTable(capacity: 4);
        var crowded = Holders.Header(LinkProtocol.Name, [1]);
        var small = new SessionHeader(crowded.Protocol, 1, crowded.Session, default, 1, crowded.Subject, crowded.Participants);
        table.Add(small, Holders.Holder(2), Holders.CopyOfLink(1, 2));
        for (var peer = 2; peer < 10; peer++)
            table.Add(crowded, Holders.Holder(peer), Holders.CopyOfLink(1, 2));
        using var lease = table.TryLease(small, Holders.Holder(2));
        Assert.Equal((4, true), (table.Count, lease is not null));
    }

    [Fact]
    public void Disposed_table_keeps_no_link()
    {
        var late = Holders.CopyOfLink(1, 2);
        _holders.Links[1].Dispose();
        _holders.Keep(1, 3, late);
        Assert.Equal(0, _holders.Links[1].Count);
        AssertWiped(late);
    }

    [Fact]
    public void Link_serves_one_version_and_one_device()
    {
        var (table, peer) = (_holders.Links[1], Holders.Holder(2));
        Assert.Null(table.TryLease(Holders.Header(DklsProtocol.Name, [1, 2], version: 2), peer));
        Assert.Null(table.TryLease(Holders.Header(DklsProtocol.Name, [1, 2]), peer with { Device = default }));
    }

    // A lease that is given back keeps nothing from being wiped, and still opens what is left.
    private Link.Lease Watch(int own, int peer)
    {
        using var lease = _holders.Lease(own, peer)!;
        return lease;
    }

    private static void AssertWiped(Link.Lease link) => Assert.Throws<ObjectDisposedException>(link.Open);

    private static void AssertWiped(LinkSecrets link) =>
        Assert.All([link.Delta, link.Own, link.Zeros, link.Ones], secret => Assert.True(secret.Handle.IsClosed));

    private sealed class InterruptingGenerator(Action interrupt) : RandomNumberGenerator
    {
        public override void GetBytes(byte[] data)
        {
            interrupt();
            Fill(data);
        }
    }
}
