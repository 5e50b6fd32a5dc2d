using VaultGrid.Cli.Approvals;
using VaultGrid.Client;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Cases;

internal sealed class CaseDecideCommand(ReviewDecision decision, string description)
    : LeafCommand(
        CaseReading.VerbOf(decision),
        description,
        $"vaultgrid case {CaseReading.VerbOf(decision)} exchange 5f0c… --reason 'file 17'"
    )
{
    private readonly Argument<string> _key = CaseCommands.Key();
    private readonly Argument<string> _case = CaseCommands.Case();
    private readonly Option<string> _reason = Inputs.Required("--reason TEXT", "Why, for the case's history and the audit log");
    private readonly Option<bool> _yes = Inputs.Flag("--yes", "Don't ask: for scripts");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var reason = PlainText.Tidy(run.Get(_reason));
        if (reason.Length is 0 or > Rejection.ReasonLimit || PlainText.FirstUnseen(reason) is not null)
            throw CommandEndedException.Usage($"--reason is one line of 1 to {Rejection.ReasonLimit} visible characters");
        var queue = await CaseQueue.OpenAsync(run, run.Get(_key));
        var read = await queue.FindAsync(run.Get(_case));
        var person = run.Identity.Certificate;
        queue.Check(person, read, decision);
        Confirmation.AskBeforeSigning(run, read.ToReport(run.Now), run.Get(_yes), $"{Name} it as {person.Identity}?");

        var decided = await queue.DecideAsync(read, decision, reason);
        var report = new Report(decided.ToJson()).Field("case", decided.Status.Name()).Field("state", decided.Status.State);
        return decision == ReviewDecision.Clear && decided.Status.Deposit is null
            ? report.Line("it can be signed for an hour; an own call is signed when its caller repeats it")
            : report;
    }
}
