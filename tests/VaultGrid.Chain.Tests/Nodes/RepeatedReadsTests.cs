namespace VaultGrid.Chain.Tests;

/// <summary>Each case lists the nodes' answers, and all of them must be read. A negative number stands for a refusal.</summary>
public sealed class RepeatedReadsTests
{
    private const int Down = -1;
    private const int Disputed = -2;

    [Theory]
    [InlineData(new[] { 5, 5 }, 5)]
    [InlineData(new[] { 5, 9, 5 }, 5)]
    [InlineData(new[] { 9, 5, 5 }, 5)]
    [InlineData(new[] { 5, 6, 7 }, Disputed)]
    [InlineData(new[] { 5, Down }, Down)]
    public Task A_value_counts_once_it_was_read_twice(int[] answers, int expected) =>
        CheckAsync(answers, expected, read =>
            RepeatedReads.UntilTwoAgreeAsync(read, maxReads: 3, new(RefusalCode.ChainDisputed, "differ"))
        );

    [Theory]
    [InlineData(new[] { 5 }, 5)]
    [InlineData(new[] { 9, 5 }, 5)]
    [InlineData(new[] { Down, 9 }, 9)]
    public Task An_unexpected_answer_is_read_once_more(int[] answers, int expected) =>
        CheckAsync(answers, expected, async read => (await RepeatedReads.TwiceUnlessExpectedAsync(read, value => value == 5))[^1]);

    [Theory]
    [InlineData(new[] { 5 }, 5)]
    [InlineData(new[] { 9, 6 }, 6)]
    [InlineData(new[] { 6, 9 }, 6)]
    [InlineData(new[] { 6, Down }, Down)]
    public Task A_height_that_has_risen_is_the_lower_of_two(int[] answers, int expected) =>
        CheckAsync(answers, expected, read => RepeatedReads.LowerOfTwoAsync(read, confirmed: 5));

    [Theory]
    [InlineData(new[] { 5, 5 }, 5)]
    [InlineData(new[] { 99, 5, 6 }, 6)]
    [InlineData(new[] { Down, 5, 6 }, 5)]
    [InlineData(new[] { Down, Down }, Down)]
    public Task An_estimate_ignores_one_outlier(int[] answers, int expected) =>
        CheckAsync(answers, expected, read => RepeatedReads.MedianOfThreeAsync(read, value => value));

    private static async Task CheckAsync(int[] answers, int expected, Func<Func<Task<Outcome<ulong>>>, Task<Outcome<ulong>>> repeat)
    {
        var unread = new Queue<int>(answers);
        var result = await repeat(() => Task.FromResult(OutcomeOf(unread.Dequeue())));
        Assert.Equal(OutcomeOf(expected), result);
        Assert.Empty(unread);
    }

    private static Outcome<ulong> OutcomeOf(int answer) =>
        answer switch
        {
            Down => new Refusal(RefusalCode.ChainUnavailable, "down"),
            Disputed => new Refusal(RefusalCode.ChainDisputed, "differ"),
            _ => (ulong)answer,
        };
}
