using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rules;

namespace VaultGrid.Cli.Cases;

/// <summary>The cases of one verified key, for commands and pages alike.</summary>
internal sealed class CaseQueue(Invocation run, NamedKey key)
{
    private readonly Reviewer _reviewer = new(run.Grid, run.Identity, key.Cluster, key.Key);

    public NamedKey Key => key;

    public static async Task<CaseQueue> OpenAsync(Invocation run, string name) => new(run, await CaseCommands.FindKeyAsync(run, name));

    public async Task<(List<CaseReading> Cases, string? Next)> ListAsync(ScreeningQuery query)
    {
        var page = await run.Grid.Wallet.ListScreeningsAsync(key.Cluster, key.Key, query, run.Cancellation).OrEnd();
        return ([.. page.Items.Select(Read)], page.Next);
    }

    public async Task<CaseReading> FindAsync(string name) => Read(await _reviewer.FindAsync(name, run.Cancellation).OrEnd());

    /// <summary>Ends the command where this person can't decide so, before anything is signed.</summary>
    public void Check(RoleCertificate person, CaseReading read, ReviewDecision decision)
    {
        if (!VerdictCheck.IsReviewer(key.Policy, person))
            throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.ApprovalStranger.Name(),
                $"{person.Identity} with this key is no reviewer of '{key.Policy.KeyId}'",
                "give a reviewer's --client-cert and --client-key; rules name reviewers by 'cases reviewed by NAME'"
            );
        if (!Reviewer.CanDecide(read.Status, decision))
            throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.StateConflict.Name(),
                $"the {read.Kind} is {read.Status.State}, so a reviewer can't {CaseReading.VerbOf(decision)} it",
                $"'vaultgrid case show' has its history; {WayOutOf(read.Status)}"
            );
    }

    public async Task<CaseReading> DecideAsync(CaseReading read, ReviewDecision decision, string reason) =>
        Read(await _reviewer.DecideAsync(read.Status, decision, reason, run.Cancellation).OrEnd());

    private static string WayOutOf(ScreeningStatus status) =>
        status switch
        {
            { Deposit: not null } => "only the key's quorum releases a refused or blocked deposit",
            { State: ScreeningStates.Cleared, Payment: not null } => "to stop the payment, cancel it: 'vaultgrid wallet cancel ACCOUNT ID'",
            _ => "a payment is only cleared or refused, and only while it waits",
        };

    private CaseReading Read(ScreeningStatus status)
    {
        var sheet = _reviewer.SheetOf(status).OrEnd();
        return new(status, sheet, key.Policy.Book, SweptAddressOf(sheet));
    }

    // Derived here: a lying grid would name a harmless address.
    private string? SweptAddressOf(ScreeningSheet sheet) =>
        SweepMark.Of(sheet) is not null
        && sheet is { Paths: [var only], Lines: [var line, ..] }
        && DerivationPath.Parse(only).Is(out var path, out _)
        && key.Shared is { } shared
        && shared.PublicKeyOf(path, null).Is(out var publicKey, out _)
            ? OwnPayees.AddressOf(line.Chain, path, publicKey)
            : null;
}
