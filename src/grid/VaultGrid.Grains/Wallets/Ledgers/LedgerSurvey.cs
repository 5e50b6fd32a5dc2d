using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Wallets;

/// <summary>Compares all accounts' rows with the nodes' ledgers, at one call for each node. Used on the turns of one activation.</summary>
internal sealed class LedgerSurvey(
    IGrainFactory grains,
    IWalletStore store,
    LedgerHolders holders,
    ForgottenAccounts forgotten,
    TimeSpan patience,
    TimeProvider time
)
{
    private readonly Dictionary<NodeId, Task> _overdue = [];

    /// <summary>A node that hangs is waited for once, and left out until that call has ended.</summary>
    public async Task<LedgerListing> ListAsync()
    {
        var grid = await grains.AttachedAsync();
        var asked = grid
            .Nodes.Where(node => _overdue.GetValueOrDefault(node) is not { IsCompleted: false })
            .ToDictionary(node => node, node => LedgerListing.AskAsync(grains, node));
        await Task.WhenAll(asked.Values).EndsWithinAsync(patience, time, CancellationToken.None);

        var answers = new Dictionary<NodeId, Outcome<Dictionary<string, LedgerPosition?>>>();
        foreach (var (node, answer) in asked)
        {
            if (answer.IsCompleted)
                answers[node] = await answer;
            else
                _overdue[node] = answer;
        }

        return new LedgerListing(grid, answers);
    }

    /// <summary>Opens forgotten accounts again, and tells how every account stands.</summary>
    public async Task<SurveyFindings> RunAsync()
    {
        var accounts = await store.AllAccountsAsync().ToListAsync();
        var listing = await ListAsync();
        var lacks = new List<string>();
        foreach (var ledger in listing.Ledgers.ExceptBy(accounts.ConvertAll(account => account.LedgerName()), ledger => ledger.Key))
        {
            if (await forgotten.ReopenAsync(ledger.Key, ledger) is { } lack)
                lacks.Add(lack.Detail);
            else if (await store.FindAccountAsync(AccountOrigin.AccountOf(ledger.Key)!, CancellationToken.None) is { } reopened)
                accounts.Add(reopened);
        }

        var standings = new List<LedgerHealth>();
        foreach (var alike in accounts.DistinctBy(account => account.Name).GroupBy(CustodyOf))
        {
            var wanted = await holders.OrSeatedAsync(alike.First());
            standings.AddRange(alike.Select(account => new LedgerHealth(account, wanted, listing)));
        }

        return new SurveyFindings([.. standings.OrderBy(one => one.Account.Name, StringComparer.Ordinal)], [.. lacks]);
    }

    private static string CustodyOf(WalletAccount account) =>
        $"{account.Key} {string.Join(',', account.Clusters)} {string.Join(',', Quorum.NodesOf(account.Ledger?.Rosters ?? []))}";
}

internal sealed record SurveyFindings(ImmutableArray<LedgerHealth> Standings, ImmutableArray<string> Lacks);
