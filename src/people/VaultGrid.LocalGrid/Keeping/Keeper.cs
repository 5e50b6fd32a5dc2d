using System.Globalization;

namespace VaultGrid.LocalGrid;

/// <summary>Starts processes that need each other again when one of them dies.</summary>
internal sealed class Keeper(
    IReadOnlyList<LocalProcess> processes,
    Func<CancellationToken, Task> startAgain,
    Action<string> say,
    TimeProvider time
)
{
    /// <exception cref="LocalGridException">One dies at once whenever it is started.</exception>
    public async Task KeepAsync(CancellationToken cancellationToken)
    {
        for (var pauses = new RestartPauses(); ; )
        {
            var started = time.GetTimestamp();
            var dead = await FirstDeathAsync(cancellationToken).ConfigureAwait(false);
            var pause = pauses.After(time.GetElapsedTime(started))
                ?? throw dead.Failed($"{dead.End} at once, {RestartPauses.Most} times in a row");
            say(string.Create(CultureInfo.InvariantCulture, $"{dead.Name} {dead.End}: it is started again in {pause.TotalSeconds:0.#} s"));
            await Task.WhenAll(processes.Select(process => process.KillAsync())).ConfigureAwait(false);
            await Task.Delay(pause, time, cancellationToken).ConfigureAwait(false);
            if (await TryStartAsync(cancellationToken).ConfigureAwait(false))
                say($"{dead.Name} is up again");
        }
    }

    private async Task<LocalProcess> FirstDeathAsync(CancellationToken cancellationToken)
    {
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var deaths = processes.Select(process => DeathAsync(process, enough.Token)).ToList();
        var first = await Task.WhenAny(deaths).ConfigureAwait(false);
        await enough.CancelAsync().ConfigureAwait(false);
        return await first.ConfigureAwait(false);
    }

    private static async Task<LocalProcess> DeathAsync(LocalProcess process, CancellationToken cancellationToken)
    {
        await process.WaitForEndAsync(cancellationToken).ConfigureAwait(false);
        return process;
    }

    // Why it did not start is in its log, and is told when it is given up.
    private async Task<bool> TryStartAsync(CancellationToken cancellationToken)
    {
        try
        {
            await startAgain(cancellationToken).ConfigureAwait(false);
            return true;
        }
        catch (LocalGridException)
        {
            await Task.WhenAll(processes.Select(process => process.KillAsync())).ConfigureAwait(false);
            return false;
        }
    }
}
