using System.Globalization;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Demo;

/// <summary>
/// The acts in their order. Everything goes through the relay with mutual TLS, or, where a hostile silo is played, through an enclave's own
/// socket.
/// </summary>
internal static class Demonstration
{
    private const int Clusters = 3;
    private const int Nodes = 3;
    private const int SmallClusters = 2;

    public static async Task<int> RunAsync(FileInfo transactionFile, FileInfo output, CancellationToken cancellationToken)
    {
        // A dozen processes that live for half a minute: compiling their code a second and third time, and better, would take longer than
        // all they do.
        Environment.SetEnvironmentVariable("DOTNET_TieredPGO", "0");
        Environment.SetEnvironmentVariable("DOTNET_TC_CallCountThreshold", "1000");
        var narrator = new Narrator(Console.Out, !Console.IsOutputRedirected && Environment.GetEnvironmentVariable("NO_COLOR") is null);
        try
        {
            if (!transactionFile.Exists)
                throw new DemonstrationFailedException($"there is no file {transactionFile}");
            var transaction = Stage
                .Must(
                    TransactionJson.Parse(await File.ReadAllBytesAsync(transactionFile.FullName, cancellationToken)),
                    $"{transactionFile}"
                )
                .Transaction;
            narrator.Say(
                $"VaultGrid: {Clusters} clusters of {Nodes} nodes on this machine, and {SmallClusters} of one; each node an enclave process of its own"
            );
            narrator.Act("Certificates: a Root CA, the CAs under it, three administrators of whom two must approve");
            var options = new LocalGridOptions
            {
                Clusters = Clusters,
                Nodes = Nodes,
                SmallClusters = SmallClusters,
                Quorum = Stage.Quorum,
                Progress = narrator,
                Between = (node, socket) => node == SharedKeyAct.Liar ? socket + ".d" : socket,
                Chain = new(),

                // No network lies between these nodes: one that says nothing for so long is dead. And few signatures are to come.
                Settings = new Dictionary<string, string>
                {
                    ["VaultGrid:Grains:SharedKeys:CeremonyPatience"] = "00:00:00.300",
                    ["VaultGrid:Grains:Sessions:Presign"] = "2",

                    // A cheat whom other holders overtake on a busy machine would be called late, and not be asked again.
                    ["VaultGrid:Grains:SharedKeys:HedgeAfter"] = "00:00:10",
                    ["VaultGrid:Grains:SharedKeys:StepTimeout"] = "00:00:15",
                },
            };
            await using var grid = LocalVaultGrid.Prepare(options, TimeProvider.System);
            narrator.Done($"{grid.Ceremony.Trusted().Authorities.Length} CAs, each with its revocation list; keys encrypted on disk");

            var liar = grid.Node(SharedKeyAct.Liar);
            await using var door = new LyingDoor(liar.Door, liar.Socket);
            var stage = new Stage(grid, narrator, new DemoRecord(), transaction, cancellationToken);
            await GridAct.PlayAsync(stage);
            await RefusalAct.PlayAsync(stage);
            await SigningAct.PlayAsync(stage);
            await DeviceAct.PlayAsync(stage);
            await FailureAct.PlayAsync(stage);
            await ThresholdAct.PlayAsync(stage);
            await TrustAct.PlayAsync(stage);
            await SharedKeyAct.PlayAsync(stage, door);
            await SharedEcdsaAct.PlayAsync(stage, door);
            if (OperatingSystem.IsLinux())
                await RemoteAct.PlayAsync(narrator, transaction);
            await PaymentAct.PlayAsync(stage);
            await stage.Record.WriteAsync(output, grid, cancellationToken);

            narrator.Blank();
            narrator.Say(
                $"{stage.Record.Signatures} signatures, {stage.Record.Refusals} refusals, all as they should be, in {narrator.Elapsed.TotalSeconds.ToString("0.0", CultureInfo.InvariantCulture)} s"
            );
            narrator.Say($"everything to check them with: {Path.GetRelativePath(Environment.CurrentDirectory, output.FullName)}");
            return 0;
        }
        catch (Exception fault)
            when (fault is DemonstrationFailedException or LocalGridException or IOException or OperationCanceledException)
        {
            narrator.Failed(fault is OperationCanceledException && cancellationToken.IsCancellationRequested ? "stopped" : fault.Message);
            return 1;
        }
    }
}
