using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Wallets;

internal sealed class BookShowCommand : LeafCommand
{
    private readonly Argument<string> _account = WalletCommands.Account();

    public BookShowCommand()
        : base("show", "List whom an account pays", "vaultgrid wallet book show treasury") => Arguments.Add(_account);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var entries = (await run.Grid.Wallet.GetAddressBookAsync(run.Get(_account), run.Cancellation).OrEnd()).Items;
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
}
