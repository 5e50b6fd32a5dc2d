using System.Globalization;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>The requests for a new grid's first key: its creation, its backup, and a signature.</summary>
internal sealed class FirstKey(Turn turn, GridDescription grid, Founding founding, FoundingMotions motions)
{
    private const string Account = "m/44'/60'/0'/0/0";

    // Nothing, to nobody, on the Sepolia test network: the signature is of no use to whoever finds it.
    private static readonly byte[] Unsigned = TransactionFile
        .Read(
            """
            { "chainId": 11155111, "nonce": 0, "to": "0x000000000000000000000000000000000000dEaD", "value": "0",
              "gas": 21000, "maxFeePerGas": 1, "maxPriorityFeePerGas": 1 }
            """u8.ToArray(),
            "the first transaction"
        )
        .Transaction.EncodeUnsigned();

    /// <summary>The node that makes the key, and tests its backup.</summary>
    public NodeId Node => grid.Nodes[0];

    public string BackupPath => turn.Folder[$"{grid.Key}.backup"];

    public Motion Creation =>
        new(
            "key",
            $"the key '{grid.Key}'",
            () =>
                [
                    "key",
                    "create",
                    .. Named,
                    "--node",
                    Text(Node.Index),
                    "--quorum",
                    Text(grid.Quorum),
                    .. Certificates,
                    .. Names,
                    .. motions.Admins,
                ],
            file =>
                file.Request.Request is CreateKeyRequest create
                && motions.IsUnderAdmins(create)
                && create.FirstPolicy == Policy
                && create.Cluster == Node.Cluster
        );

    public Motion Backup =>
        new(
            "backup",
            $"a backup of '{grid.Key}'",
            () => ["request", "new", "backup-key", .. Named, .. RecoveryKeys, .. motions.Admins],
            file =>
                file.Request.Request is BackupKeyRequest backup
                && backup.Replaces == Policy
                && backup.Recovery.ToHashSet().SetEquals(founding.Charter.RecoveryKeys)
        );

    public Motion Signature =>
        new(
            "signature",
            "a first signature, which pays nothing",
            () => ["request", "new", "sign-ethereum", "--key", .. Named, "--path", Account, "--raw", Hex.Encode(Unsigned)],
            file =>
                file.Request.Request is SignRequest { Subject: SigningSubject.EthereumTransaction subject, FeeCeiling: null } sign
                && sign.Policy == Policy
                && subject.Unsigned.Span.SequenceEqual(Unsigned)
        );

    /// <summary>The key, as commands name it.</summary>
    public string[] Named => [$"{grid.Key}", "--cluster", $"{Node.Cluster}"];

    private Hash256 Policy =>
        (
            founding.Charter.Admins with
            {
                KeyId = grid.Key,
                Algorithms = [SigningAlgorithm.EthereumTransaction],
                Paths = PolicyInputs.ReadPaths([PolicyInputs.EthereumPaths]),
            }
        ).Hash();

    private IEnumerable<string> Certificates =>
        grid.AdminKeys.SelectMany(admin => new[] { "--admin", turn.Folder.CertificatePath(admin.Who) });

    private IEnumerable<string> Names =>
        grid.Administrators.SelectMany((name, place) => new[] { "--admin-name", $"{Text(place + 1)}={name}" });

    private IEnumerable<string> RecoveryKeys =>
        grid
            .AdminKeys.Where(admin => turn.Folder.RecoveryKey(admin.Who) is not null)
            .SelectMany(admin => new[] { "--recovery-key", $"{admin.Who.Id}={turn.Folder.RecoveryKeyPath(admin.Who)}" });

    /// <summary>Has the approved backup made, and puts it into the folder for its test.</summary>
    public Task FetchBackupAsync(Agenda agenda) => agenda.UseAsync(Backup, (_, approved) =>
        {
            DurableFile.Delete(BackupPath);
            return turn.Run.CallAsync([
                "key",
                "backup",
                .. Named,
                "--request",
                .. approved,
                .. Certificates,
                .. RecoveryKeys,
                "--out",
                BackupPath,
            ]);
        });

    /// <summary>Has the enclave open the operator's own copy of the backup, and keeps that copy if it is the key's.</summary>
    public async Task TestAsync(Pieces pieces, FolderBackup backup, string kept)
    {
        var (bytes, copy) = (InputFile.Bytes(backup.Path, SigningSubject.Document.Limit), $"{kept}.untested");
        Report? proof = null;
        try
        {
            DurableFile.Write(copy, bytes);
            string[] test = ["key", "backup", "verify", .. pieces.Opened(backup with { Path = copy })];
            await pieces.UseAsync(() => turn.PatientlyAsync(async () => proof = await turn.Run.CallAsync(test)));
        }
        finally
        {
            File.Delete(copy);
        }

        // The folder could hold a sound backup of another key.
        var key = await NamedKey.FindAsync(turn.Run, Node.Cluster, grid.Key);
        if ((string?)proof!.Json["key"] != $"{key.Key}" || (string?)proof.Json["backup"] != $"{backup.Content.Hash()}")
            throw CommandEndedException.Unverified($"{backup.Path} is not a backup of '{grid.Key}'");
        new OutputFiles().AddUnlessWritten(kept, bytes).Write();

        var holders = backup.Opening.Holders;
        var openers = proof.Json["pieces"]!.AsArray().Select(number => holders[(int)number! - 1]).ToList();
        turn.Result("backup", "tested backup", kept);
        turn.Said.Line($"it opened with the pieces of {string.Join(", ", openers)}");
        foreach (var absent in holders.Except(openers))
            turn.Ask($"the piece of {absent} is untested: test it with 'vaultgrid key backup verify'");
    }

    public Task SignAsync(Agenda agenda) => agenda.UseAsync(Signature, async (_, approved) =>
        {
            var signed = await turn.Run.CallAsync(["sign", .. approved]);
            turn.Said.Json["signature"] = signed.Json;
            turn.Said.AddAll(signed.Parts);
        });

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);
}
