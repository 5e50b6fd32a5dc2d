using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Model.Rules;

namespace VaultGrid.Cli.Wallets;

internal sealed class BookShowCommand() : LeafCommand("show", "List whom an account pays", "vaultgrid wallet book show treasury")
{
    private readonly Argument<string> _account = WalletCommands.Account();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var entries = (await run.Grid.Wallet.GetAddressBookAsync(run.Get(_account), run.Cancellation).OrEnd()).Items;
        if (run.VerifierOrWarn() is not null && entries.Count > 0)
            await VerifyAsync(run, entries);
        var report = new Report(
            new JsonObject { ["payees"] = JsonSerializer.SerializeToNode(entries, VaultGridJson.Answers.IReadOnlyListBookEntry) }
        );
        return entries.Count == 0
            ? report.Line("the address book has nobody on this account's chain; 'vaultgrid wallet book add' writes the request")
            : report.Table(
                ["name", "address", "lists"],
                entries.Select(entry =>
                    new[] { entry.Name ?? "-", entry.Address, string.Join(", ", entry.Lists.Where(list => list != entry.Name)) }
                )
            );
    }

    // The book is a list in the key's policy.
    private async Task VerifyAsync(Invocation run, IReadOnlyList<BookEntry> entries)
    {
        var account = await VerifiedAccounts.GetAsync(run, run.Get(_account));
        var policy = account.KeyId is { } name ? (await NamedKey.FindAsync(run, account.Clusters[0], name)).Policy : null;
        var listed = policy?.Rules?.Addresses ?? [];
        foreach (var entry in entries)
        {
            string[] lists = [BookChangeCommand.Book, entry.Name ?? BookChangeCommand.Book, .. entry.Lists];
            if (!lists.All(list => NamedAddress.TryParse($"{list} {entry.Address}", out var named) && listed.Contains(named)))
                throw CommandEndedException.Unverified($"the key's policy doesn't list {entry.Address} as the grid's address book does");
        }
    }
}
