using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Wallets;

internal static class ScreeningCommands
{
    public static Command Group() =>
        new GroupCommand(
            "screening",
            "What waits for a screener or was refused, and the ways out for a held deposit",
            new ScreeningListCommand(),
            new ScreeningReleaseCommand(),
            new ScreeningReturnCommand()
        );

    public static Argument<string> Deposit() => Inputs.Argument("DEPOSIT", "Id of the deposit, as 'wallet screening list' shows");

    public static JsonNode Json(ScreeningStatus screening) =>
        JsonSerializer.SerializeToNode(screening, VaultGridJson.Answers.ScreeningStatus)!;

    /// <summary>What the release of a deposit signs. It has one line.</summary>
    public static ScreeningSheet SheetOf(ScreeningStatus held, string deposit)
    {
        var sheet = ScreeningSheet.Parse(held.Sheet.Span).OrEnd();
        if (sheet is not { Kind: SheetKind.Deposit, Lines: [_] } || !sheet.Uses.Contains(DepositClearance.UseOf(deposit)))
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.GridUnverified, $"the grid shows a sheet that is not of deposit {deposit}")
            );
        return sheet;
    }

    public static string Words(ScreeningVerdict verdict) =>
        $"{verdict.By} {verdict.Deed()}" + (verdict.Reason.Length > 0 ? $": {verdict.Reason}" : "");

    public static string SendersOf(ScreeningSheet sheet) =>
        string.Join(", ", sheet.HasUnknownParty ? sheet.Parties.Append("somebody whom the chain doesn't tell") : sheet.Parties);

    /// <summary>The key of an account, with a cluster that holds it.</summary>
    public static async Task<(ClusterId Cluster, Hash256 Key)> KeyOfAsync(Invocation run, string account) =>
        await run.Grid.Wallet.GetAccountAsync(account, run.Cancellation).OrEnd() is { Key: { } key, Clusters: [var cluster, ..] }
            ? (cluster, key)
            : throw CommandEndedException.Refused(
                new Refusal(RefusalCode.KeyUnknown, $"the key of '{account}' is its user's own, so nothing is screened")
            );

    /// <summary>The screening of a deposit that is in one of these states.</summary>
    public static async Task<ScreeningStatus> FindAsync(Invocation run, string account, string deposit, params string[] states)
    {
        var (cluster, key) = await KeyOfAsync(run, account);
        foreach (var state in states)
        {
            var query = new ScreeningQuery { State = state, Limit = PageQuery.LimitMax };
            do
            {
                var page = await run.Grid.Wallet.ListScreeningsAsync(cluster, key, query, run.Cancellation).OrEnd();
                if (page.Items.FirstOrDefault(one => one.Account == account && one.Deposit?.Id == deposit) is { } found)
                    return found;
                query = query with { After = page.Next };
            } while (query.After is not null);
        }

        throw new CommandEndedException(
            ExitCode.Refused,
            RefusalCode.ResourceUnknown.Name(),
            $"'{account}' has no deposit {deposit} that is {string.Join(" or ", states)}",
            $"'vaultgrid wallet screening list {account} --state refused' shows the ids"
        );
    }
}
