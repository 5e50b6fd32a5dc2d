using System.CommandLine;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Ca;

internal sealed class CaRefreshListsCommand : LeafCommand
{
    // Time enough to get a key out of a safe.
    private static readonly TimeSpan Notice = TimeSpan.FromDays(30);

    private readonly Argument<string> _directory = CaDirectory.Argument();
    private readonly ListLifetimeOptions _lifetimes = new();
    private readonly Option<bool> _withoutRoot = new("--without-root")
    {
        Description = "Keep the Root's present list, so that its key isn't needed",
    };

    public CaRefreshListsCommand()
        : base(
            "refresh-lists",
            "Write the next revocation list of every CA, before the present ones are overdue",
            "vaultgrid ca refresh-lists ca --passphrase-file ca.pass"
        )
    {
        Arguments.Add(_directory);
        foreach (var option in new Option[] { _withoutRoot, _lifetimes.Others, _lifetimes.Root })
            Options.Add(option);
    }

    protected override Task<Report> RunAsync(Invocation run)
    {
        var withoutRoot = run.Get(_withoutRoot);
        if (withoutRoot && run.IsGiven(_lifetimes.Root))
            throw CommandEndedException.Usage("give either --without-root or --root-list-lifetime");
        using var authorities = CaDirectory.Open(run, _directory, _lifetimes.Read(run));
        using var passphrase = CaDirectory.Passphrase(run);
        if (!withoutRoot)
            return Task.FromResult(Lists.Report(run, OrEnd(authorities.RefreshLists(passphrase)), authorities));

        var rootDue = authorities.Trusted().OrEnd().ListOf(authorities.Root)?.NextUpdate ?? run.Now;
        var (due, wayOut) = (
            $"the Root's list is due at {UtcTime.Format(rootDue)}",
            "put the Root's key back, and run this without --without-root"
        );
        if (rootDue <= run.Now)
            throw new CommandEndedException(ExitCode.Refused, RefusalCode.RevocationsOverdue.Name(), $"{due}, which has passed", wayOut);

        var lists = authorities
            .Authorities.Where(ca => ca.Role != CertificateRole.Root)
            .Select(ca => authorities.RefreshList(ca.Identity, passphrase).OrEnd())
            .ToList();
        if (rootDue < lists.Min(list => list.NextUpdate) + Notice)
            run.Screen.Progress($"warning: {due}: before then, {wayOut}");
        return Task.FromResult(Lists.Report(run, lists, authorities));
    }

    private static IReadOnlyList<RevocationList> OrEnd(Outcome<IReadOnlyList<RevocationList>> lists) =>
        lists.Refusal is { Code: RefusalCode.ResourceUnknown } missing
            ? throw new CommandEndedException(
                ExitCode.Refused,
                missing.Code.Name(),
                missing.Detail,
                "put the key file back; if it is the Root's, --without-root refreshes the other lists"
            )
            : lists.OrEnd();
}
