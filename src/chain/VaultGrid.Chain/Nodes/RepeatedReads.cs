namespace VaultGrid.Chain;

/// <summary>
/// Reads a value from the blockchain nodes more than once, where one wrong answer would cost money. A quorum doesn't replace this: a chain
/// may be set up with one URL, behind which a load balancer has nodes in different states.
/// </summary>
public static class RepeatedReads
{
    /// <summary>
    /// Repeats a blockchain read until two answers agree, and returns that value. A failed read ends the attempt with its refusal.
    /// </summary>
    /// <param name="read">Reads a value that can't change, such as a balance at a given block.</param>
    /// <param name="maxReads">The number of different values after which it gives up.</param>
    /// <param name="dispute">The refusal for that case.</param>
    public static async Task<Outcome<T>> UntilTwoAgreeAsync<T>(Func<Task<Outcome<T>>> read, int maxReads, Refusal dispute)
        where T : IEquatable<T>
    {
        var values = new HashSet<T>();
        while (values.Count < maxReads)
        {
            var answer = await read();
            if (!answer.Is(out var value, out _) || !values.Add(value))
                return answer;
        }

        return dispute;
    }

    /// <summary>
    /// Asks the blockchain nodes a second time unless the first answer is the expected one, so that no single answer causes a rejection.
    /// </summary>
    /// <returns>The one or two answers, in order. Only the last can be the expected one.</returns>
    public static async Task<IReadOnlyList<Outcome<T>>> TwiceUnlessExpectedAsync<T>(Func<Task<Outcome<T>>> read, Func<T, bool> isExpected)
        where T : notnull
    {
        var first = await read();
        if (first.Is(out var value, out _) && isExpected(value))
            return [first];
        return [first, await read()];
    }

    /// <summary>The lower of two reads of a block height. A height up to <paramref name="confirmed"/> needs no second read.</summary>
    public static async Task<Outcome<ulong>> LowerOfTwoAsync(Func<Task<Outcome<ulong>>> read, ulong confirmed)
    {
        var first = await read();
        if (!first.Is(out var height, out _) || height <= confirmed)
            return first;
        var second = await read();
        return second.Then<ulong>(other => Math.Min(height, other));
    }

    /// <summary>
    /// The median of three estimates from the blockchain nodes; the third is read only if the first two differ. A failed read ranks as
    /// zero.
    /// </summary>
    public static async Task<Outcome<T>> MedianOfThreeAsync<T>(Func<Task<Outcome<T>>> read, Func<T, ulong> rank)
        where T : notnull
    {
        var answers = await Task.WhenAll(read(), read());
        if (RankOf(answers[0]) == RankOf(answers[1]))
            return answers[0];
        var third = await read();
        return answers.Append(third).OrderBy(RankOf).ElementAt(1);

        ulong RankOf(Outcome<T> answer) => answer.Is(out var value, out _) ? rank(value) : 0;
    }
}
