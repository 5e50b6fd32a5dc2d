using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Wallets;

/// <summary>Compares all accounts' rows with the nodes' ledger files, using one listing from each node. Not thread-safe.</summary>
internal sealed class LedgerSurvey(
    IGrainFactory grains,
    IWalletStore store,
    LedgerHolders holders,
    ForgottenAccounts forgotten,
    TimeSpan timeout,
    TimeProvider time
)
{
    private readonly Dictionary<NodeId, Task> _overdue = [];

    /// <summary>Lists all nodes' ledger files. A node that times out is skipped until its pending call has ended.</summary>
    public async Task<LedgerListing> ListAsync()
    {
        var grid = await grains.AttachedAsync();
        var asked = grid
            .Nodes.Where(node => _overdue.GetValueOrDefault(node) is not { IsCompleted: false })
            .ToDictionary(node => node, node => LedgerListing.AskAsync(grains, node));
        await Task.WhenAll(asked.Values).EndsWithinAsync(timeout, time, CancellationToken.None);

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

    /// <summary>Reopens the accounts that the database has lost, and reports the health of each account's ledger.</summary>
    public async Task<SurveyFindings> RunAsync()
    {
        var accounts = await store.AllAccountsAsync().ToListAsync();
        var listing = await ListAsync();
        var reopenFailures = new List<string>();
        foreach (var ledger in listing.Ledgers.ExceptBy(accounts.ConvertAll(account => account.LedgerName()), ledger => ledger.Key))
        {
            if (await forgotten.ReopenAsync(ledger.Key, ledger) is { } failure)
                reopenFailures.Add(failure.Detail);
            else if (await store.FindAccountAsync(AccountOrigin.AccountOf(ledger.Key)!, CancellationToken.None) is { } reopened)
                accounts.Add(reopened);
        }

        var ledgers = new List<LedgerHealth>();
        foreach (var sameHolders in accounts.DistinctBy(account => account.Name).GroupBy(HolderGroupOf))
        {
            var intended = await holders.OrVotersAsync(sameHolders.First());
            ledgers.AddRange(sameHolders.Select(account => new LedgerHealth(account, intended, listing)));
        }

        return new SurveyFindings([.. ledgers.OrderBy(one => one.Account.Name, StringComparer.Ordinal)], [.. reopenFailures]);
    }

    private static string HolderGroupOf(WalletAccount account) =>
        $"{account.Key} {string.Join(',', account.Clusters)} {string.Join(',', Quorum.NodesOf(account.Ledger?.Rosters ?? []))}";
}

internal sealed record SurveyFindings(ImmutableArray<LedgerHealth> Ledgers, ImmutableArray<string> ReopenFailures);
