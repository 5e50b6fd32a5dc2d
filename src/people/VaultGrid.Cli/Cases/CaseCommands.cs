using VaultGrid.Cli.Keys;
using VaultGrid.Client;

namespace VaultGrid.Cli.Cases;

internal static class CaseCommands
{
    public static Command Group() =>
        new GroupCommand(
            "case",
            "A key's screening cases: read, decide and export them",
            new CaseListCommand(),
            new CaseShowCommand(),
            new CaseDecideCommand(ReviewDecision.Clear, "As a reviewer, clear what waits, or a frozen deposit"),
            new CaseDecideCommand(ReviewDecision.Refuse, "As a reviewer, refuse what waits"),
            new CaseDecideCommand(ReviewDecision.Block, "As a reviewer, leave a waiting or refused deposit where it is, uncredited"),
            new CaseDecideCommand(ReviewDecision.Freeze, "As a reviewer, hold what is still there of a cleared deposit"),
            new CaseExportCommand()
        );

    public static Argument<string> Key() => Inputs.Argument("KEY", "The key, as in 1/sol, or one of its wallet accounts");

    public static Argument<string> Case() => Inputs.Argument("CASE", "As 'case list' shows: a deposit's id, ACCOUNT/PAYMENT, or a hash");

    public static async Task<NamedKey> FindKeyAsync(Invocation run, string name)
    {
        if (KeyReference.Parse(name).Is(out var reference, out _) && reference is KeyReference.Named { Cluster: { } cluster } named)
            return await NamedKey.FindAsync(run, cluster, named.Name);
        var account = await run.Grid.Wallet.GetAccountAsync(name, run.Cancellation);
        if (account.Refusal?.Code != RefusalCode.ResourceUnknown && account.OrEnd() is { KeyId: { } key, Clusters: [var first, ..] })
            return await NamedKey.FindAsync(run, first, key);
        throw new CommandEndedException(
            ExitCode.Refused,
            RefusalCode.ResourceUnknown.Name(),
            $"'{name}' is no account of a key in the grid",
            $"name a key with its cluster, as in 1/{name}"
        );
    }
}
