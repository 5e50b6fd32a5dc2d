namespace VaultGrid.Grains.Checks;

/// <summary>One of the grid's checks of itself. It may remember earlier rounds. Only one grain uses it.</summary>
internal interface IGridCheck
{
    /// <summary>The name in the doctor's output, in the metric and in alerts. Frozen.</summary>
    string Name { get; }

    /// <summary>Answers nothing where there is nothing to check. Exceptions and delays are left to the grain.</summary>
    Task<IEnumerable<CheckFinding>> RunAsync(CheckRound round);
}

/// <summary>What the checks of one round share.</summary>
/// <param name="IsFresh">True where a person has asked, so that no cached answer will do.</param>
/// <param name="Accounts">The wallet's accounts, in order of name.</param>
/// <param name="Hosts">What silos and enclaves say of their machines.</param>
internal sealed record CheckRound(bool IsFresh, Task<List<WalletAccount>> Accounts, Task<HostsReport> Hosts)
{
    /// <summary>Set by the check of payments, for the metrics.</summary>
    public ImmutableArray<OpenPayments> Payments { get; set; } = [];

    /// <summary>The first account of each chain that has any.</summary>
    public async Task<IEnumerable<WalletAccount>> ChainsAsync() => (await Accounts).DistinctBy(account => account.Chain);
}
