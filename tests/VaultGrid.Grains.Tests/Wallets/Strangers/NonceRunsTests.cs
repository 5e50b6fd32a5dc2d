using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

public sealed class NonceRunsTests
{
    private const int Nonces = 6;

    [Fact]
    public void Every_two_small_sets_join_and_part_as_their_bits_do()
    {
        var sets = Enumerable.Range(0, 1 << Nonces).ToList();
        foreach (var (left, right) in sets.SelectMany(_ => sets, (left, right) => (left, right)))
        {
            Assert.Equal(left | right, BitsOf(RunsOf(left).With(RunsOf(right))));
            Assert.Equal(left & ~right, BitsOf(RunsOf(left).Without(RunsOf(right))));
        }

        Assert.Single(RunsOf(sets[^1]));
    }

    private static ImmutableArray<NonceRun> RunsOf(int bits) =>
        NonceRuns.With(
            [],
            Enumerable.Range(0, Nonces).Where(at => (bits & (1 << at)) != 0).Select(at => new NonceRun((ulong)at, (ulong)at))
        );

    private static int BitsOf(ImmutableArray<NonceRun> runs) => runs.Sum(run => (2 << (int)run.Last) - (1 << (int)run.First));
}
