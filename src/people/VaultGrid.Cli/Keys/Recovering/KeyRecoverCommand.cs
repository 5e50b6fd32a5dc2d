using System.Text.Json.Nodes;
using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Files;
using VaultGrid.Dealing;

namespace VaultGrid.Cli.Keys.Recovering;

/// <summary>The way to a key's funds when there is no grid: the one command that writes a private key of a vault into a file.</summary>
internal sealed class KeyRecoverCommand : LeafCommand
{
    private readonly RecoveryInputs _recovery = new();
    private readonly Option<DerivationPath?> _path = Inputs.Path("Write only the private key of this address, in hex");
    private readonly Option<bool> _yes = Inputs.Flag("--yes", "Don't ask before the key is put together");
    private readonly Option<string> _out = Inputs.Required(
        "--out FILE",
        "A new file for the private key, unencrypted; never standard output"
    );

    public KeyRecoverCommand()
        : base(
            "recover",
            "Put a key together from backups, without a grid, and write the key as wallets import it",
            "vaultgrid key recover recovery/funds-* --admin-key admin-1.key --admin-key admin-3.key --out funds.xprv"
        )
    {
        Subcommands.Add(new RecoveryPieceCommand());
        Subcommands.Add(new RecoverySignCommand());
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var file = run.Get(_out);
        if (file.Length > 0 && (OutputFiles.IsStream(file) || OutputFiles.IsStream(Path.GetFullPath(file))))
            throw CommandEndedException.Usage("a private key is written only into a file", "name a new file, such as one in /dev/shm");
        _ = OutputFiles.Check(file);
        var set = _recovery.ReadBackups(run);
        Confirmation.AskBeforeRecovery(run, Warning(set, file), run.Get(_yes), "put the key together?");

        using var key = _recovery.Recover(run, set);
        var path = run.Get(_path);
        using var text = path is null ? key.ToText() : key.ToText(path).OrEnd("--path");
        var report = RecoveredText.Report(set, key, path, text.Form, file);

        await using var output = OutputData.Open(file);
        text.WriteTo(output.Stream);
        await output.CommitAsync(run.Cancellation);
        return report;
    }

    private static Report Warning(BackupSet set, string file) =>
        BackupInputs
            .Describe(new Report(new JsonObject()), set)
            .Line($"Whoever reads {file} can spend all that this key holds: no policy, quorum or audit log applies to it.")
            .Line("Use a machine without a network, and move the funds to a new key. 'vaultgrid key restore' keeps the key in shares.");
}
