namespace VaultGrid.Agent.Wallets;

/// <summary>Sweeps one account until the agent stops. No failure ends it: accounts, rights and rules may come later.</summary>
internal sealed class SweepLoop(OwnCalls ownCalls, string account, SweepOrder order, TimeProvider time, Action<string> log)
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);

    public async Task RunAsync(CancellationToken stopping)
    {
        IReadOnlyList<string> said = [];
        while (true)
        {
            var lines = await PassAsync(stopping);
            foreach (var line in lines.Except(said))
                log(line);
            said = lines;
            await Task.Delay(Pause, time, stopping);
        }
    }

    private async Task<IReadOnlyList<string>> PassAsync(CancellationToken stopping)
    {
        try
        {
            var passed = await ownCalls.SweepAsync(account, order, stopping);
            return passed.Is(out var sweeps, out var refusal) ? [.. sweeps.Items.Select(LineOf)] : [Warning(refusal.ToString())];
        }
        catch (Exception fault) when (!stopping.IsCancellationRequested)
        {
            return [Warning($"an internal fault ({fault.GetType().Name})")];
        }
    }

    private string Warning(string why) => $"warning: wallet: can't sweep {account}, and will keep trying: {why}";

    private string LineOf(SweepStatus sweep)
    {
        var line = $"wallet: {account}: {sweep.Id} of {sweep.Amount} {sweep.Asset}: {sweep.State}";
        return sweep.Detail is { } detail ? $"{line}: {detail}" : line;
    }
}
