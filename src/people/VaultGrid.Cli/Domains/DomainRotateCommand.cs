using VaultGrid.Cli.Files;

namespace VaultGrid.Cli.Domains;

internal sealed class DomainRotateCommand()
    : LeafCommand(
        "rotate",
        "Re-wrap a Domain for the nodes of the newest Trust, or replace the Domain's list of users; data stay readable",
        "vaultgrid domain rotate 7d9b1c4e-… --out d-2.json\nvaultgrid domain rotate 7d9b1c4e-… --new-master   then 'vaultgrid domain rewrap-file' for each file"
    )
{
    private const int Attempts = 5;

    private readonly Argument<string> _domain = Inputs.Argument("DOMAIN", DomainInput.Description);
    private readonly Option<bool> _newMaster = Inputs.Flag(
        "--new-master",
        "Draw a new master key for new data: what a node knew that was removed opens none of that data"
    );
    private readonly Option<uint> _oldest = Inputs.Optional<uint>(
        "--drop-below VERSION",
        "Drop master keys below this version, after asking: what is still under them stops opening"
    );
    private readonly Option<bool> _yes = Inputs.Flag("--yes", "Drop master keys without asking; scripts need it for key pairs");
    private readonly Option<string[]> _users = UserOption.Option();
    private readonly Option<string?> _out = Inputs.Optional(
        "--out FILE",
        "Where the next revision goes; the grid keeps the revision in any case"
    );

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (run.Get(_out) is { } path)
            _ = OutputFiles.Check(path);
        var next = (await RotateAsync(run, run.Get(_domain))).OrEnd();
        if (run.Get(_out) is { } target)
            DomainInput.Write(target, next);
        var report = DomainText.Report(next, $"Domain {next.Keys.Id} is at revision {next.Keys.Revision}");
        return run.Get(_newMaster) ? report.Line(WhatFollows(next.Keys)) : report;
    }

    private static string WhatFollows(DomainKeys keys) =>
        keys.Current.Kind == MasterKeyKind.Aes256
            ? $"new data use master key {keys.Current.Version}; 'vaultgrid domain rewrap-file' moves old files to it"
            : $"master key {keys.Current.Version} is a new key pair. Agents keep each name and address with its earlier pair: "
                + $"programs take the new one as {keys.Id}@{keys.Current.Version}";

    // The grid re-wraps Domains by itself when a Trust was signed: a revision that went by in between is read again. A file is of one
    // revision.
    private async Task<Outcome<Domain>> RotateAsync(Invocation run, string text)
    {
        var users = UserOption.Read(run.Get(_users));
        for (var attempt = 1; ; attempt++)
        {
            var domain = await DomainInput.ReadAsync(run, text);
            var kept = Math.Min(run.Get(_oldest), domain.Keys.Current.Version);

            // A script that drops symmetric keys has said what it means. Key pairs may hold coins, and no earlier file signs with them.
            var isMeant = run.Get(_yes) || (Console.IsInputRedirected && domain.Keys.Current.Kind == MasterKeyKind.Aes256);
            LostMasters.Confirm(run, domain.Keys.Masters.Where(master => master.Version < kept), isMeant);
            var outcome = await run.Domains.RotateAsync(domain, run.Get(_newMaster), run.Get(_oldest), users, run.Cancellation);
            if (outcome.Refusal is null && !run.Get(_newMaster) && TakesFromSomebody(domain.Keys.Users, users))
                run.Screen.Progress("warning: earlier revisions keep their users: only --new-master shuts a user out of new data");
            if (outcome.Refusal?.Code != RefusalCode.StateConflict || attempt == Attempts || !DomainId.TryParse(text, out _))
                return outcome;
        }
    }

    private static bool TakesFromSomebody(DomainUsers? before, DomainUsers? next) =>
        before is not null && next is not null && before.All.Any(user => !next.Permit(user.Key, user.Operations));
}
