using System.Text.Json.Nodes;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>
/// A first key of which every node of its cluster has a copy. It signs the Ethereum transactions that the quorum approves.
/// </summary>
internal sealed class FirstCopiedKey(Turn turn, GridDescription grid, Founding founding, FoundingMotions motions)
    : FirstKey(turn, grid, founding, motions)
{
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

    public override IReadOnlyList<Motion> Uses => [.. base.Uses, Signature];

    public override string UsesText => "its backup and a signature";

    protected override Hash256? Policy =>
        (
            Founding.Charter.Admins with
            {
                KeyId = Grid.Key,
                Algorithms = [SigningAlgorithm.EthereumTransaction],
                Paths = PolicyInputs.ReadPaths([PolicyInputs.EthereumPaths]),
            }
        ).Hash();

    protected override string BackupPlace => Turn.Folder[BackupPattern];

    protected override string BackupPattern => $"{Grid.Key}.backup";

    protected override string[] TestOptions => ["--node", $"{Node}"];

    // It makes the key, and tests the backup.
    private NodeId Node => Grid.Nodes[0];

    private Motion Signature =>
        new(
            "signature",
            "a first signature, which pays nothing",
            () =>
                [
                    "request",
                    "new",
                    "sign-ethereum",
                    "--key",
                    .. Named,
                    "--path",
                    $"{EvmPaths.FirstHardened}",
                    "--raw",
                    Hex.Encode(Unsigned),
                ],
            file =>
                file.Request.Request is SignRequest { Subject: SigningSubject.EthereumTransaction subject, FeeCeiling: null } sign
                && sign.Policy == Policy
                && subject.Unsigned.Span.SequenceEqual(Unsigned)
        );

    public override Opening? ReadBackup() => SharedFolder.Sound(BackupPlace, path => FolderBackup.Read(path, Grid.Nodes).Opening);

    public override Task SignAsync(Agenda agenda) => agenda.UseAsync(Signature, async (_, approved) =>
        {
            var signed = await Turn.Run.CallAsync(["sign", .. approved]);
            Turn.Said.Json["signature"] = signed.Json;
            Turn.Said.AddAll(signed.Parts);
        });

    protected override IEnumerable<string> CreationOptions() => ["--cluster", $"{Cluster}", "--node", Text(Node.Index)];

    protected override bool IsCreation(Request request) =>
        request is CreateKeyRequest create && create.FirstPolicy == Policy && create.Cluster == Cluster;

    protected override bool IsProofOf(Opening backup, JsonNode proof) => (string?)proof["backup"] == $"{backup.Boxes[0].Hash}";
}
