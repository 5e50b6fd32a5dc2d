using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletAddressCommand()
    : LeafCommand(
        "address",
        "Give a customer a deposit address: the same address each time, verified and watched",
        "vaultgrid wallet address treasury --for customer-17"
    )
{
    // A million references of the longest kind.
    private const int LongestFile = 66 << 20;

    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Option<string?> _for = Inputs.Optional("--for REFERENCE", "Your name for the customer");
    private readonly Option<string?> _file = Inputs.Optional("--for-each FILE", "A file with one reference to a line");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        List<string> references = (run.Get(_for), run.Get(_file)) switch
        {
            ({ } one, null) => [one],
            (null, { } path) => [.. ReferencesIn(path)],
            _ => throw CommandEndedException.Usage("give either --for REFERENCE or --for-each FILE"),
        };
        var addresses = await run
            .Grid.Wallet.GetAddressesAsync(run.Get(_account), references, run.VerifierOrWarn(), run.Cancellation)
            .OrEnd();
        return run.Get(_for) is null ? DepositText.Report(addresses, next: null) : DepositText.Report(addresses[0]);
    }

    private static IEnumerable<string> ReferencesIn(string path) =>
        CommentedLines
            .Of(InputFile.Text(path, LongestFile), path, RefusalCode.InputMalformed)
            .Select(line =>
                DepositPaths.CheckReference(line.Text) is { } fault
                    ? throw CommandEndedException.Refused(fault with { Detail = $"{line.Where}: {fault.Detail}" })
                    : line.Text
            );
}
