using VaultGrid.Ceremony.Authorities;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Ca;

internal sealed class CaRefreshListsCommand()
    : LeafCommand(
        "refresh-lists",
        "Write the next revocation list of every CA, before the present lists are overdue",
        "vaultgrid ca refresh-lists ca --passphrase-file ca.pass"
    )
{
    // Time enough to get a key out of a safe.
    private static readonly TimeSpan Notice = TimeSpan.FromDays(30);

    private readonly Argument<string> _directory = CaDirectory.Argument();
    private readonly Option<bool> _withoutRoot = Inputs.Flag(
        "--without-root",
        "Keep the Root's present list, so that the Root's key isn't needed"
    );
    private readonly Option<string?> _only = Inputs.Optional(
        "--only CAS",
        "Only these CAs, with commas between them: root, admin-ca, operator-ca, relay-ca, device-ca or cluster-N"
    );
    private readonly ListLifetimeOptions _lifetimes = new();

    protected override Task<Report> RunAsync(Invocation run)
    {
        var withoutRoot = run.Get(_withoutRoot);
        if (withoutRoot && run.IsGiven(_lifetimes.Root))
            throw CommandEndedException.Usage("give either --without-root or --root-list-lifetime");
        if (withoutRoot && run.IsGiven(_only))
            throw CommandEndedException.Usage("give either --without-root or --only");
        using var authorities = CaDirectory.Open(run, _directory, _lifetimes.Read(run));
        using var passphrase = CaDirectory.Passphrase(run);
        if (run.Get(_only) is { } only)
        {
            var written = Named(only, authorities).Select(ca => authorities.RefreshList(ca, passphrase).OrEnd()).ToList();
            return Task.FromResult(Lists.Report(run, written, authorities));
        }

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

    // All names are checked before any list is written.
    private static List<CertificateIdentity> Named(string names, GridAuthorities authorities)
    {
        var known = TokenKeyOptions.Names(authorities.Authorities.Select(ca => ca.Cluster).OfType<ClusterId>());
        return [.. names.Split(',').Distinct().Select(name => known.GetValueOrDefault(name) ?? throw Unknown(name))];

        CommandEndedException Unknown(string name) =>
            CommandEndedException.Usage($"'{name}' is no CA here: --only takes {string.Join(", ", known.Keys.Take(8))}");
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
