using VaultGrid.Grains.Approvals;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Wallets;

/// <summary>Finds the cleared deposits behind the sweeps that wait for a screener, whoever has built their transactions.</summary>
internal sealed class SweepGroundsFinder(
    IGrainFactory grains,
    PolicyView policies,
    IWalletStore accounts,
    IDepositStore deposits,
    ISweepStore sweeps
)
{
    private const int PageLength = 256;
    private const int MaxPageBytes = 512 * 1024;
    private const int BytesPerDeposit = 1024;

    /// <summary>A page of one key's cases, with the grounds of its waiting sweeps. It ends early where they make it large.</summary>
    public async Task<WalletPage<ScreeningCase>> AddToAsync(WalletPage<ScreeningCase> page, CancellationToken cancellationToken)
    {
        if (page.Items.FirstOrDefault(one => WaitingSweepOf(one) is not null) is not { } first)
            return page;
        if (await policies.InForceAsync(grains, first.Key, first.Clusters, cancellationToken) is not { } policy)
            return page;

        var document = policy.ToUtf8();
        var ofKey = await AccountsOfAsync(first.Key, cancellationToken);
        var cases = new List<ScreeningCase>();
        var bytes = 0;
        foreach (var one in page.Items)
        {
            if (bytes > MaxPageBytes)
                return page with { Items = [.. cases], Next = cases[^1].Place() };
            var grounds = WaitingSweepOf(one) is { } sheet
                ? new SweepGrounds(document, await ClearedAsync(sheet, ofKey, cancellationToken))
                : null;
            cases.Add(one with { Sweep = grounds });
            bytes += grounds is null ? 0 : document.Length + grounds.Deposits.Length * BytesPerDeposit;
        }

        return page with
        {
            Items = [.. cases],
        };
    }

    private static ScreeningSheet? WaitingSweepOf(ScreeningCase one) =>
        one is { Screening.State: ScreeningState.Waiting, Request: not null }
        && ScreeningSheet.Parse(one.Sheet.Span).Is(out var sheet, out _)
        && SweepMark.Of(sheet) is not null
            ? sheet
            : null;

    private async Task<List<WalletAccount>> AccountsOfAsync(Hash256 key, CancellationToken cancellationToken)
    {
        var found = new List<WalletAccount>();
        for (
            var after = "";
            await accounts.ListAccountsAsync(after, PageLength, cancellationToken) is [.., var last] page;
            after = last.Name
        )
            found.AddRange(page.Where(account => account.Key == key));
        return found;
    }

    private async Task<ImmutableArray<ScreeningCase>> ClearedAsync(
        ScreeningSheet sheet,
        List<WalletAccount> ofKey,
        CancellationToken cancellationToken
    )
    {
        var paths = sheet.Paths.Select(path => DerivationPath.Parse(path).Value).ToList();
        var cases = new List<ScreeningCase>();
        foreach (var account in ofKey)
        {
            var family = ChainFamilies.Of(account.Chain).Value;
            var branch = family.DepositBranchOf(DerivationPath.Parse(account.Path).Value);
            if (!paths.Exists(path => path.StartsWith(branch)))
                continue;
            var found = family.SweepsWithinAccount
                ? await deposits.FindCoinsAsync(account.Chain, sheet.Uses, cancellationToken)
                : await AtPathAsync(account, paths[0], sheet, cancellationToken);
            cases.AddRange(
                from deposit in found
                where deposit.Account == account.Name && deposit.Screening?.State is ScreeningState.Cleared or ScreeningState.Released
                select deposit.CaseOf(account)
            );
        }

        return [.. cases];
    }

    // Those of the wallet's own sweep, or else the newest of the address.
    private async Task<IEnumerable<Movement>> AtPathAsync(
        WalletAccount account,
        DerivationPath path,
        ScreeningSheet sheet,
        CancellationToken cancellationToken
    )
    {
        if (sheet.Lines is not [var line] || line.Chain != account.Chain)
            return [];
        var underWay = await sweeps.ListUnderWayAsync(account.Name, cancellationToken);
        if (underWay.FirstOrDefault(one => one.Path == sheet.Paths[0] && IsMoved(one.Asset)) is { } sweep)
            return await sweeps.ListDepositsAsync(sweep, cancellationToken);
        if (await ReferenceAtAsync(account, path, cancellationToken) is not { } reference)
            return [];
        var newest = await deposits.ListDepositsAsync(
            account.Name,
            MovementState.Final,
            reference,
            long.MaxValue,
            PageLength,
            cancellationToken
        );
        return newest.Where(deposit => IsMoved(deposit.Asset));

        bool IsMoved(AssetUnit asset) => (asset.Contract ?? Effect.Coin) == line.Asset;
    }

    private async Task<string?> ReferenceAtAsync(WalletAccount account, DerivationPath path, CancellationToken cancellationToken)
    {
        if (!(await WalletKey.FindAsync(grains, account, null, cancellationToken)).Is(out var key, out _))
            return null;
        foreach (var cluster in account.Clusters)
        {
            if (
                (await key.DeriveAsync(grains, cluster, path, cancellationToken)).Is(out var derived, out _)
                && OwnPayees.AddressOf(account.Chain, path, derived.PublicKey) is { } address
            )
                return (await deposits.FindAddressAsync(account.Chain, address, account.Name, cancellationToken))?.Reference;
        }

        return null;
    }
}
