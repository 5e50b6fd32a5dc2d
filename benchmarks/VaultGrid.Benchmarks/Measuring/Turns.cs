using System.Text.Json;

namespace VaultGrid.Benchmarks;

/// <summary>The program of one side of a comparison: each line of input asks for a round, and the input's end stops the grid.</summary>
internal static class Turns
{
    /// <summary>Begins the line with a round's rows. A silo in the same process writes lines too.</summary>
    public const string Mark = "rows: ";

    public static async Task ServeAsync(string[] arguments, Func<Effort, CancellationToken, IAsyncEnumerable<Row[]>> measure)
    {
        var effort = Effort.Of(arguments.Contains("--quick"), isFull: false);
        await using var rounds = measure(effort, CancellationToken.None).GetAsyncEnumerator();

        // The console's own reader would block a thread of the pool, which the rounds need.
        while (await Task.Factory.StartNew(Console.ReadLine, TaskCreationOptions.LongRunning) is not null && await rounds.MoveNextAsync())
            Console.WriteLine(Mark + JsonSerializer.Serialize(rounds.Current));
    }
}
