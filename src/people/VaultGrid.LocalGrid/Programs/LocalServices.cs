namespace VaultGrid.LocalGrid;

/// <summary>Commands that serve beside a local grid, such as approvers and the agent. Each is a process with a log of its own.</summary>
/// <param name="directory">Where the logs go.</param>
/// <param name="environment">The variables of each.</param>
public sealed class LocalServices(string directory, IReadOnlyDictionary<string, string> environment) : IAsyncDisposable
{
    private const string Ready = "ready; Ctrl-C stops it";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly List<LocalProcess> _started = [];

    /// <summary>That port if it is free, and otherwise another.</summary>
    public static int PortOr(int? liked) => liked is { } port && FreePort.IsFree(port) ? port : FreePort.Take();

    /// <summary>Starts <c>vaultgrid</c> with these arguments, and answers its lines once it is ready.</summary>
    /// <exception cref="LocalGridException">It has ended, or takes too long.</exception>
    public async Task<string[]> StartAsync(string name, IReadOnlyList<string> arguments, CancellationToken cancellationToken)
    {
        var log = Path.Combine(directory, $"{name}.log");
        DurableFile.CreateDirectory(directory);
        DurableFile.Write(log, "");
        var process = new LocalProcess(name, LocalProgram.Find(LocalProgram.Cli), arguments, log, environment);
        _started.Add(process);
        await process.StartAsync().ConfigureAwait(false);
        await process
            .WaitAsync(_ => Task.FromResult(File.ReadLines(log).Contains(Ready)), Patience, cancellationToken)
            .ConfigureAwait(false);
        return await File.ReadAllLinesAsync(log, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Stops them all.</summary>
    public async ValueTask DisposeAsync() =>
        await Task.WhenAll(_started.Select(process => process.DisposeAsync().AsTask())).ConfigureAwait(false);
}
