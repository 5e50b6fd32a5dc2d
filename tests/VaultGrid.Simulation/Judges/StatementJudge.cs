using System.Globalization;
using Microsoft.VisualBasic.FileIO;

namespace VaultGrid.Simulation;

/// <summary>Reads each watched account's statement as an accountant does, beside a new reconciliation.</summary>
internal static class StatementJudge
{
    public static async Task DemandAsync(Desk desk)
    {
        var wallet = desk.Estate.Home.Grid.Wallet;
        foreach (var account in desk.Accounts)
        {
            if (!(await wallet.GetWatchAsync(account.Name, default).OrSetback()).IsWatched)
                continue;
            var books = await ReconcileAsync(desk, account);
            var middle = books[0].Started - (desk.World.Now / 2);
            var (earlier, later) = (await ReadAsync(wallet, account, null, middle), await ReadAsync(wallet, account, middle, null));
            var mayDiffer = desk.Estate.HasForgotten || books.Any(one => one.State != ReconciliationStates.Balanced);
            foreach (var asset in books[0].Assets.Where(asset => asset.Problem is null))
            {
                var (first, second) = (BalancesOf(earlier, asset, mayDiffer), BalancesOf(later, asset, mayDiffer));
                Setbacks.Unless(first.Closing == second.Opening, $"a period of {asset.Asset} doesn't open as the one before has closed");
                Setbacks.Unless(
                    second.Closing == Asset.Parse(asset.Closing),
                    $"the lines lead to {second.Closing} {asset.Asset}, and the chain has {asset.Closing}"
                );
            }
        }
    }

    private static async Task<IReadOnlyList<ReconciliationStatus>> ReconcileAsync(Desk desk, Account account)
    {
        var wallet = desk.Estate.Home.Grid.Wallet;
        await wallet.ReconcileAsync(account.Name, default).OrSetback();
        while (true)
        {
            var books = (await wallet.ListReconciliationsAsync(account.Name, new(), default).OrSetback()).Items;
            if (books[0].Finished is not null)
                return books;
            await desk.World.SleepAsync(3);
        }
    }

    private static (decimal Opening, decimal Closing) BalancesOf(
        List<Dictionary<string, string>> all,
        AssetReconciliation asset,
        bool mayDiffer
    )
    {
        var lines = all.FindAll(line => line["contract"] == (asset.Contract ?? ""));
        var fees = asset.Contract is null ? Sum(all, "fee") : 0;
        var led = Sum(Of("opening"), "amount") + Sum(lines, "received") - Sum(lines, "paid") - fees;
        Setbacks.Unless(led == Sum(Of("closing"), "amount"), $"the lines of {asset.Asset} lead to {led}, and not to the closing balance");
        Setbacks.Unless(
            mayDiffer || Of("unexplained") is [],
            $"the lines leave {Sum(Of("unexplained"), "amount")} {asset.Asset} unexplained"
        );
        return (Sum(Of("opening"), "amount"), led);

        List<Dictionary<string, string>> Of(string state) => lines.FindAll(line => line["state"] == state);
    }

    private static decimal Sum(List<Dictionary<string, string>> lines, string column) => lines.Sum(line => Asset.Parse(line[column]));

    private static async Task<List<Dictionary<string, string>>> ReadAsync(
        IWallet wallet,
        Account account,
        DateTimeOffset? since,
        DateTimeOffset? before
    )
    {
        using var text = new StringWriter(CultureInfo.InvariantCulture);
        await wallet.WriteStatementAsync(account.Name, text, since, before, default).OrSetback();
        using var parser = new TextFieldParser(new StringReader(text.ToString())) { Delimiters = [","] };
        var (header, lines) = (parser.ReadFields()!, new List<Dictionary<string, string>>());
        while (parser.ReadFields() is { } cells)
            lines.Add(header.Zip(cells).ToDictionary());
        return lines;
    }
}
