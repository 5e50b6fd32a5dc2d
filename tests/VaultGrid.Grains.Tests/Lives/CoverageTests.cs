using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Lives;

public sealed class CoverageTests
{
    private static readonly Mark[] Marks = Enum.GetValues<Mark>();

    [Fact]
    public void Every_allowance_stands_in_the_manual() =>
        Assert.All(Allowance.All, one =>
            Assert.Contains(one.Words, File.ReadAllText(Repository.PathOf(one.Page)), StringComparison.Ordinal)
        );

    [Fact]
    public void Listed_lives_must_reach_every_mark() => Assert.Empty(Marks.Except(ListedLife.All().SelectMany(life => life.Reaches)));

    [Fact]
    public void Former_failures_name_only_features_and_steps_that_exist() => Assert.NotEmpty(ListedLife.FormerFailures().ToList());

    [Fact]
    public void Run_misses_a_mark_that_no_life_has_reached() => Assert.Equal(["no life has reached Swept"], MissesOf(AllBut(Mark.Swept)));

    [Fact]
    public void Run_misses_two_common_marks_that_never_meet() =>
        Assert.Equal(["Expired has never met Failover"], MissesOf(AllBut(Mark.Expired), AllBut(Mark.Failover)));

    [Fact]
    public void Common_mark_needs_a_tenth_of_the_lives()
    {
        Assert.Empty(MissesOf([Marks, .. Enumerable.Repeat(AllBut(Mark.Expired), 9)]));
        Assert.Single(MissesOf([Marks, .. Enumerable.Repeat(AllBut(Mark.Expired), 10)]));
    }

    private static Mark[] AllBut(Mark mark) => [.. Marks.Except([mark])];

    private static IEnumerable<string> MissesOf(params Mark[][] lives) =>
        new Coverage([
            .. lives.Select((marks, seed) => (seed, new LifeReport(null) { Marks = marks.ToDictionary(mark => mark, _ => 1) })),
        ]).Misses();
}
