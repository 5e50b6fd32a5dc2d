namespace VaultGrid.Client.Grains;

/// <summary>Whoever doesn't see the whole grid gets the findings about its own accounts and their chains.</summary>
internal static class CheckRules
{
    public static async Task<Outcome<GridChecks>> GetAsync(GuardedCall call)
    {
        var answer = await call.Grid.GetChecksAsync(call.Cancellation).ConfigureAwait(false);
        if (call.Access.SeesAll || !answer.Is(out var checks, out _))
            return answer;
        var listed = await Listing.AllAsync(page => ListingRules.AccountsAsync(call, page), new PageQuery()).ConfigureAwait(false);
        return listed.Then<GridChecks>(seen => new GridChecks([
            .. checks.Findings.Select(finding => Seen(finding, seen)).OfType<CheckStatus>(),
        ]));
    }

    private static CheckStatus? Seen(CheckStatus finding, List<WalletAccountStatus> accounts)
    {
        var hasNotRun = finding is { Status: "unchecked", Subject: VaultGrid.Grains.CheckFinding.Grid };
        if (hasNotRun || accounts.Exists(account => account.Name == finding.Account))
            return finding;

        // The way out names somebody else's account.
        return accounts.Find(account => account.Chain == finding.Chain) is { } own
            ? finding with
            {
                Account = own.Name,
                WayOut = finding.WayOut is null ? null : "tell the grid's operators",
            }
            : null;
    }
}
