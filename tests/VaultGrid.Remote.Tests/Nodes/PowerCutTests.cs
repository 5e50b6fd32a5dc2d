using VaultGrid.Node;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

[Long]
public sealed class PowerCutTests
{
    /// <summary>
    /// 200 cycles; with SOAK=1 10,000. Half of them lose their power somewhere, and envelopes come again after they were answered.
    /// </summary>
    [Fact]
    public void Whenever_the_power_goes_nothing_is_lost_or_signed_twice_and_no_nonce_is_used_twice()
    {
        var (random, cycles) = (Seeded.New(out var seed), Soak.Cases(10_000, usually: 200));
        using var node = new Workbench(lamportHeight: 4);
        node.Change(new UserCommand.CreateKey("k"));
        var (wanted, underWay) = (new Queue<Proposal>(), new Dictionary<NonceId, (Proposal Proposal, Envelope Envelope, Tunnel Tunnel)>());
        var (signatures, opened, batches) = (
            new Dictionary<Hash256, byte[]>(),
            new OrderedDictionary<NonceId, Envelope>(),
            new HashSet<uint>()
        );
        var revision = node.Revision;
        wanted.Enqueue(NextChange());

        for (var cycle = 0; cycle < cycles || wanted.Count + underWay.Count > 0; cycle++)
        {
            Assert.True(cycle < cycles + 100, $"{seed}: the work never ends");
            node.Time.Advance(TimeSpan.FromSeconds(20));
            if (cycle < cycles)
                wanted.Enqueue(node.Propose(new UserCommand.Sign("k", Payment(cycle)), node.Owner));
            while (node.HasNonces && wanted.TryDequeue(out var next))
            {
                var (envelope, tunnel) = node.Seal(next);
                underWay.Add(envelope.Nonce, (next, envelope, tunnel));
            }

            node.Post([.. underWay.Values.Select(one => one.Envelope), .. opened.Values.TakeLast(2)]);
            Run(node, random, cycle < cycles ? random.Next(12) : -1);
            if (node.Collect() is not { } delivery)
                continue;
            Assert.True(delivery.Batch is null || batches.Add(delivery.Batch.Number), $"{seed}: a Lamport key signed twice");
            foreach (var answer in delivery.Answers)
                Take(answer, goesOn: cycle < cycles);
        }

        var log = node.Log();
        Assert.Equal(cycles, signatures.Count);
        Assert.Empty(signatures.Keys.Except(log.Select(entry => entry.Request)));
        Assert.Contains(log, entry => entry.Action == "cycle.undone");
        Assert.Equal(revision, node.Change(new UserCommand.ListKeys()).Target.Revision);

        // Each change names the revision that the last answer told: were that lost, it would be refused.
        Proposal NextChange()
        {
            var instruction = node.Propose(
                revision % 2 == 1 ? new UserCommand.CreateKey("brief") : new UserCommand.DestroyKey("brief")
            ).Instruction;
            return Workbench.Approved(instruction with { Targets = [instruction.Targets[0] with { Revision = revision }] }, node.Owner);
        }

        void Take(SealedAnswer answer, bool goesOn)
        {
            var wasAwaited = underWay.Remove(answer.Nonce, out var sent);
            if (answer.Packet.Length == 0)
            {
                sent.Tunnel?.Dispose();
                if (wasAwaited)
                    wanted.Enqueue(sent.Proposal);
                return;
            }

            Assert.True(opened.TryAdd(answer.Nonce, sent.Envelope), $"{seed}: {answer.Nonce} was used twice");
            var (instruction, result) = (sent.Proposal.Instruction, Workbench.Open(sent.Tunnel, answer).Value);
            if (instruction.Command is not UserCommand.Sign)
            {
                Assert.Equal(++revision, Wired.Parse<AccountView>(result).Value.Target.Revision);
                if (goesOn)
                    wanted.Enqueue(NextChange());
            }
            else if (signatures.TryAdd(instruction.Hash, result))
            {
                wanted.Enqueue(sent.Proposal);
            }
            else
            {
                Assert.Equal(signatures[instruction.Hash], result);
            }
        }
    }

    // 0 to 3: the steps of the commit; 4 and 5: while a slot is written. Sometimes the inner part is the first to come up again.
    private static void Run(Workbench node, Random random, int cut)
    {
        if (cut == 4)
            Tear(0);
        var thrown = Record.Exception(() => node.RunInner(step => _ = (int)step == cut ? throw new OperationCanceledException() : 0).Value);
        Assert.True(cut is >= 0 and < 4 ? thrown is OperationCanceledException : thrown is null, thrown?.ToString());
        if (cut == 5)
            Tear(Mailbox.SlotSize);
        if (random.Next(8) == 0)
            _ = node.RunInner().Value;

        void Tear(int slot)
        {
            using var file = File.OpenHandle(node.Settings.Mailbox, access: FileAccess.Write);
            RandomAccess.Write(file, new byte[512], slot + random.Next(200));
        }
    }
}
