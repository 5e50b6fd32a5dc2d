namespace VaultGrid.Cli.Cases;

internal sealed class CaseShowCommand()
    : LeafCommand(
        "show",
        "Show a case: what the transfer does, why the case waits, and the history",
        "vaultgrid case show exchange exchange/wd-3"
    )
{
    private readonly Argument<string> _key = CaseCommands.Key();
    private readonly Argument<string> _case = CaseCommands.Case();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var queue = await CaseQueue.OpenAsync(run, run.Get(_key));
        return (await queue.FindAsync(run.Get(_case))).ToReport(run.Now);
    }
}
