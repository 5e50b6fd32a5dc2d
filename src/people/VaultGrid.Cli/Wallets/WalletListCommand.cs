using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletListCommand() : LeafCommand("list", "List the grid's chains and the accounts on them", "vaultgrid wallet list")
{
    private readonly PageOptions _page = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var query = _page.Read(run);
        var chains = (await run.Grid.Wallet.ListChainsAsync(run.Cancellation).OrEnd()).Items;
        var page = await run.Grid.Wallet.ListAccountsAsync(query, run.Cancellation).OrEnd();

        // One account whose key is deleted or down must not hide the others.
        var (accounts, exit) = (new List<WalletAccountStatus>(), ExitCode.Done);
        foreach (var account in page.Items)
        {
            if ((await VerifiedAccounts.VerifyAsync(run, account.Name, account)).Refusal is not { } refusal)
            {
                accounts.Add(account);
                continue;
            }

            // An account outlives its key, so a deletion is no fault.
            var isRetired = refusal.Code == RefusalCode.KeyUnknown;
            run.Screen.Progress($"{(isRetired ? "note" : "error")}: the account '{account.Name}' is left out: {refusal.Detail}");
            if (!isRetired)
                exit = ExitCode.Refused;
        }

        var json = new JsonObject
        {
            ["chains"] = JsonSerializer.SerializeToNode(chains, VaultGridJson.Answers.IReadOnlyListWalletChain),
            ["accounts"] = new JsonArray([.. accounts.Select(WalletText.Json)]),
            ["next"] = page.Next,
        };
        var report = new Report(json) { Exit = exit }
            .Field(
                "chains",
                chains.Count == 0
                    ? "none: silos have them under VaultGrid:Chains, and 'grid up --chain' starts one"
                    : string.Join(", ", chains.Select(chain => $"{chain.Name} ({chain.Chain})"))
            )
            .Table(
                ["account", "chain", "address", "key"],
                accounts.Select(account => new[] { account.Name, account.Chain, account.Address, WalletText.KeyOf(account) })
            );
        foreach (var account in accounts.Where(account => account.Alarm is not null))
            report.Field("alarm", $"{account.Name}: {account.Alarm}");
        return _page.More(report, page.Next);
    }
}
