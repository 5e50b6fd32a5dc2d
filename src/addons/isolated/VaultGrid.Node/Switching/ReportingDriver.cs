using System.Text.Json.Nodes;

namespace VaultGrid.Node;

/// <summary>
/// Feeds the sides through another driver, and keeps a file for <c>vaultgrid-relay watch-node</c> that says how that goes.
/// </summary>
/// <remarks>
/// Anybody may read the file. It holds only numbers and flags that the outer part knows already. It is written on a beat of its own, so it
/// doesn't tell how long the inner part worked.
/// </remarks>
internal sealed class ReportingDriver : ISwitchDriver, IDisposable
{
    private const UnixFileMode Public = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead | UnixFileMode.OtherRead;

    private static readonly TimeSpan Beat = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();
    private readonly HashSet<Side> _failing = [];
    private readonly ISwitchDriver _driver;
    private readonly NodeSettings _settings;
    private readonly string _path;
    private ITimer? _beat;
    private (ulong Number, CycleResult Result)? _last;
    private long _failedTurns;
    private bool _isRunning;
    private bool _hasWarned;

    public ReportingDriver(ISwitchDriver driver, NodeSettings settings, string path) =>
        (_driver, _settings, _path) = (driver, settings, Path.GetFullPath(path));

    public bool Feed(Side side, CancellationToken cancellationToken)
    {
        var isDone = _driver.Feed(side, cancellationToken);
        if (cancellationToken.IsCancellationRequested)
            return isDone;

        // Between turns nobody writes the mailbox.
        using var mailbox = new Mailbox(_settings.Mailbox);
        lock (_gate)
        {
            _last = mailbox.LastResult() ?? _last;
            _ = isDone ? _failing.Remove(side) : _failing.Add(side);
            _failedTurns += isDone ? 0 : 1;

            // Not sooner: a second switch, which is refused, must leave the first one's report alone.
            _isRunning = true;
            _beat ??= _settings.Time.CreateTimer(_ => Write(), null, TimeSpan.Zero, Beat);
        }

        return isDone;
    }

    public void Dispose()
    {
        lock (_gate)
        {
            if (_beat is null)
                return;
            _beat.Dispose();
            _isRunning = false;
            Write();
        }
    }

    private JsonObject Report() =>
        new()
        {
            ["written"] = DateTimeOffset.FromUnixTimeSeconds(_settings.Time.GetUtcNow().ToUnixTimeSeconds()),
            ["isRunning"] = _isRunning,
            ["hasFault"] = _failing.Count > 0 || _last is not { Result.Fault: "" },
            ["cycles"] = _last?.Number ?? 0,
            ["failedTurns"] = _failedTurns,

            // A cycle that failed says 0.
            ["lamportKeys"] = _last?.Result.LamportKeys is > 0 and var left ? left : null,
            ["setAside"] = _last?.Result.Health?.SetAside,
        };

    // A report that can't be written must not stop the node: its watcher raises the alarm.
    private void Write()
    {
        lock (_gate)
        {
            try
            {
                var temporary = $"{_path}.new";
                File.Delete(temporary);
                using (var file = File.OpenHandle(temporary, FileMode.CreateNew, FileAccess.Write))
                {
                    File.SetUnixFileMode(file, Public);
                    RandomAccess.Write(file, System.Text.Encoding.UTF8.GetBytes($"{Report().ToJsonString()}\n"), 0);
                }

                File.Move(temporary, _path, overwrite: true);
                _hasWarned = false;
            }
            catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
            {
                if (!_hasWarned)
                    NodeCommand.Say($"warning: --report can't be written: {failed.Message}");
                _hasWarned = true;
            }
        }
    }
}
