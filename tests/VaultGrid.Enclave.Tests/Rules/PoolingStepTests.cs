namespace VaultGrid.Enclave.Tests;

/// <summary>One holder's step at (3,1) and (4,1), against Totals/SPEC.md, "Pooling", in plain numbers.</summary>
public sealed class PoolingStepTests
{
    private const int Limit = 20;

    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch.AddYears(50);
    private static readonly TimeSpan Period = TimeSpan.FromHours(1);
    private static readonly Hash256 Circle = Hash256.Sha256([1]);

    [Theory, InlineData(3), InlineData(4)]
    public void A_holder_notes_what_two_own_and_confirms_what_all_have_noted_if_every_tally_fits(int holders)
    {
        var random = Seeded.New(out var seed, usual: Soak.IsOn ? null : 1);
        for (var round = 0; round < Soak.Rounds(400); round++)
        {
            var counts = Enumerable.Range(0, holders).Select(_ => Counted.Draw(random)).ToArray();
            var statements = StatementsOf(counts);

            var next = new PoolingStep(statements[0], statements[1..], []).Changed.SingleOrDefault(statements[0].Totals[0]);

            Assert.True(Expected(counts).Tab == next.Tally.Of(default), $"{seed}: {string.Join<Counted>(", ", counts)}");
        }
    }

    [Theory, InlineData(3, 7, 5), InlineData(4, 5, 7)]
    public void A_new_holder_takes_as_its_own_the_most_that_any_other_counts(int holders, int own, int noted)
    {
        var statements = StatementsOf([.. Enumerable.Repeat(Counted.Nothing, holders - 1), new(own, noted, 0)]);
        var newcomer = statements[0] with { Totals = [statements[0].Totals[0] with { NewUntil = Now }] };

        var next = Assert.Single(new PoolingStep(newcomer, statements[1..], []).Changed);

        Assert.Equal(Lasting(7), next.Tally.OwnOn(default));
        Assert.False(newcomer.Totals[0].Admits(Now));
        Assert.True(next.Admits(Now));
    }

    [Theory, InlineData(3), InlineData(4)]
    public void A_wish_of_two_signers_is_granted_up_to_the_limit_unless_one_is_blind(int holders)
    {
        Assert.True(IsGranted(Limit, blindUntil: Now.AddSeconds(-1)));
        Assert.False(IsGranted(Limit + 1, blindUntil: Now.AddSeconds(-1)));
        Assert.False(IsGranted(1, blindUntil: Now));

        bool IsGranted(int amount, DateTimeOffset blindUntil)
        {
            var wish = new PaymentWish(default, default, [new(default, default, Lasting(amount), IsWhole: true)]);
            var all = StatementsOf([.. Enumerable.Repeat(Counted.Nothing, holders)]);
            all[1] = all[1] with { Wishes = [wish] };
            all[2] = all[2] with { Wishes = [wish], Totals = [all[2].Totals[0] with { BlindUntil = blindUntil }] };
            return new PoolingStep(all[0], all[1..], [wish.Ticket]).Grants(wish.Ticket);
        }
    }

    [Theory, InlineData(3), InlineData(4)]
    public void A_step_takes_one_statement_of_each_other_holder_of_the_same_circle(int holders)
    {
        var all = StatementsOf([.. Enumerable.Repeat(Counted.Nothing, holders)]);
        var (own, last) = (all[0], all[^1]);
        CountStatement[][] insteadOfLast =
        [
            [],
            [own],
            [all[1]],
            [last, last],
            [last with { Circle = Hash256.Sha256([2]) }],
        ];
        var dealt = Array.ConvertAll(all, statement => statement with { Circle = default });

        Assert.True(own.IsCompletedBy(all[1..]));
        Assert.All(insteadOfLast, wrong => Assert.False(own.IsCompletedBy([.. all[1..^1], .. wrong])));
        Assert.False(dealt[0].IsCompletedBy(dealt[1..]));
    }

    private static Counted Expected(Counted[] counts)
    {
        var ownedByTwo = counts.Select(count => count.Own).Order().ElementAt(^2);
        var planned = Array.ConvertAll(counts, count => count with { Noted = Math.Max(count.Noted, ownedByTwo) });
        var noted = Fit(Confirm(planned)) ? [planned[0], .. counts[1..]] : counts;
        return Fit(Confirm(noted)) ? Confirm(noted)[0] : noted[0];

        static Counted[] Confirm(Counted[] all) =>
            Array.ConvertAll(all, count => count with { Confirmed = Math.Max(count.Confirmed, all.Min(other => other.Noted)) });

        bool Fit(Counted[] all) => all.All(count => Math.Max(Weight(count.Own, count.Confirmed), Weight(count.Own, count.Noted)) <= Limit);

        int Weight(int own, int common) => common + ((counts.Length - 1) * Math.Max(0, own - common));
    }

    // The others state higher limits, which the first holder must not go by.
    private static CountStatement[] StatementsOf(Counted[] counts)
    {
        var nodes = counts.Select((_, index) => new NodeId(new ClusterId(1), (uint)index + 1)).ToList();
        var parts = (uint)counts.Length - 1;
        return [.. nodes.Zip(counts, StatementOf)];

        CountStatement StatementOf(NodeId node, Counted count)
        {
            var total = new TotalCount(default, Limit * node.Index, Period, parts, Tally.Empty.WithEach([default], (_, _) => count.Tab));
            return new(node, Circle, nodes, Signers: 2, Now, [total], Wishes: []);
        }
    }

    private static Fading Lasting(int amount) => Fading.Of((ulong)amount, Now + Period);

    private sealed record Counted(int Own, int Noted, int Confirmed)
    {
        public static readonly Counted Nothing = new(0, 0, 0);

        internal Tab Tab => new(Lasting(Own), Lasting(Noted), Lasting(Confirmed));

        public static Counted Draw(Random random)
        {
            var noted = random.Next(Limit);
            return new(random.Next(Limit), noted, random.Next(noted + 1));
        }
    }
}
