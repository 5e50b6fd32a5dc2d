namespace VaultGrid.Agent.Ethereum;

/// <summary>Looks after the accounts' sends in the background, from the start: those from before a restart need it too.</summary>
internal sealed class SendFollower : IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private readonly CancellationTokenSource _stopping = new();
    private readonly AgentCore _core;
    private readonly EthereumAccounts _accounts;
    private readonly ChainPin _pin;
    private readonly AccountSenders _senders;

    public SendFollower(AgentCore core, EthereumAccounts accounts, ChainPin pin, AccountSenders senders)
    {
        (_core, _accounts, _pin, _senders) = (core, accounts, pin, senders);
        var stopping = _stopping.Token;
        _ = Task.Run(() => RunAsync(stopping), stopping);
    }

    public void Dispose()
    {
        _stopping.Cancel();
        _stopping.Dispose();
    }

    private async Task RunAsync(CancellationToken stopping)
    {
        using var timer = new PeriodicTimer(Interval, _core.Time);
        HashSet<string> logged = [];
        do
        {
            HashSet<string> troubles = [];
            try
            {
                await FollowAsync(troubles, stopping);
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
            {
                troubles.Add(failure.Message);
            }

            foreach (var trouble in troubles.Except(logged))
                _core.Log($"ethereum: {trouble}");
            logged = troubles;
        } while (await timer.WaitForNextTickAsync(stopping));
    }

    private async Task FollowAsync(HashSet<string> troubles, CancellationToken stopping)
    {
        if (!(await _pin.GetAsync(stopping)).Is(out var chain, out var unpinned))
            troubles.Add(unpinned.Detail);
        foreach (var opened in await _accounts.OpenAllAsync(stopping))
        {
            if (!opened.Is(out var account, out var refusal))
                troubles.Add($"eth_accounts fails until every --key opens: {refusal.Detail}");
            else if (chain is null || chain.Node.Refusal is not null)
                continue;
            else if (_senders.Of(chain, account.Address).Is(out var sender, out refusal))
                await sender.FollowAsync(_core.Keys.Current(account.Key), stopping);
            else
                troubles.Add(refusal.Detail);
        }
    }
}
