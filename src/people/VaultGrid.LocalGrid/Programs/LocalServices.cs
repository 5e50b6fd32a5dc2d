using System.Text.RegularExpressions;

namespace VaultGrid.LocalGrid;

/// <summary>Commands that serve beside a local grid, such as approvers and the agent. Each is a process with a log of its own.</summary>
/// <param name="directory">Where the logs go.</param>
/// <param name="environment">The variables of each.</param>
public sealed partial class LocalServices(string directory, IReadOnlyDictionary<string, string> environment) : IAsyncDisposable
{
    private const string Ready = "ready; Ctrl-C stops it";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly List<LocalProcess> _started = [];

    /// <summary>That port if it is free, and otherwise another.</summary>
    public static int PortOr(int liked) =>
        liked <= ushort.MaxValue && FreePort.IsFree(liked) && PortClaims.TryClaim(liked) ? liked : FreePort.Take();

    /// <summary>Starts <c>vaultgrid</c> with these arguments, and answers the address that it prints once it is ready.</summary>
    /// <exception cref="LocalGridException">It has ended, or takes too long.</exception>
    public Task<string> StartAsync(string name, IReadOnlyList<string> arguments, CancellationToken cancellationToken)
    {
        DurableFile.CreateDirectory(directory);
        var log = Path.Combine(directory, $"{name}.log");
        _started.Add(new LocalProcess(name, LocalProgram.Find(LocalProgram.Cli), arguments, log, environment));
        return StartAsync(_started[^1], cancellationToken);
    }

    /// <summary>Keeps a grid up as <see cref="LocalVaultGrid.KeepUpAsync"/> does, and these with it.</summary>
    public Task KeepUpAsync(LocalVaultGrid grid, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(grid);
        return Together.UntilFirstEndsAsync(
            end => [grid.KeepUpAsync(end), .. _started.Select(process => KeeperOf(process).KeepAsync(end))],
            cancellationToken
        );

        // An approver has another token after each start.
        Keeper KeeperOf(LocalProcess process) =>
            new(
                [process],
                async again => grid.Say($"{process.Name} is at {await StartAsync(process, again).ConfigureAwait(false)}"),
                grid.Say,
                grid.Time
            );
    }

    /// <summary>Stops them all.</summary>
    public async ValueTask DisposeAsync() =>
        await Task.WhenAll(_started.Select(process => process.DisposeAsync().AsTask())).ConfigureAwait(false);

    private static async Task<string> StartAsync(LocalProcess process, CancellationToken cancellationToken)
    {
        var earlier = File.Exists(process.LogFile) ? File.ReadLines(process.LogFile).Count() : 0;
        await process.StartAsync().ConfigureAwait(false);
        await process.WaitAsync(_ => Task.FromResult(Said().Contains(Ready)), Patience, cancellationToken).ConfigureAwait(false);
        return Said().Select(line => AddressField().Match(line)).First(field => field.Success).Groups[1].Value;

        IEnumerable<string> Said() => File.Exists(process.LogFile) ? File.ReadLines(process.LogFile).Skip(earlier) : [];
    }

    [GeneratedRegex(@"^\w+: +(http://\S+)$")]
    private static partial Regex AddressField();
}
