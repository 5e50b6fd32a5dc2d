using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Demo;

/// <summary>
/// The main job, and then the five systems. Everything goes through the relay with mutual TLS, or, where a hostile silo is played,
/// through an enclave's own socket.
/// </summary>
internal static class Demonstration
{
    private const int Clusters = 3;
    private const int Nodes = 3;
    private const int SmallClusters = 2;

    public static async Task<int> RunAsync(FileInfo transactionFile, FileInfo output, Chapter? only, CancellationToken cancellationToken)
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
            narrator.Act("VaultGrid on this machine, with a local chain and play money");
            var options = new LocalGridOptions
            {
                Clusters = Clusters,
                Nodes = Nodes,
                SmallClusters = SmallClusters,
                Quorum = Stage.Quorum,
                Progress = narrator,
                Between = (node, socket) => node == SharedKeyAct.Liar ? socket + ".d" : socket,
                Chain = new(),
                HasFirstDayRules = true,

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
            var liar = grid.Node(SharedKeyAct.Liar);
            await using var door = new LyingDoor(liar.Door, liar.Socket);
            var stage = new Stage(grid, narrator, new DemoRecord(), transaction, door, cancellationToken);
            await narrator.BrieflyAsync(
                () => GridAct.PlayAsync(stage),
                $"{grid.Nodes.Count} nodes are up, each an enclave process; 2 of 3 administrators must approve"
            );
            await (only is null ? PlayAllAsync(stage) : PlayAtLengthAsync(stage, only));
            await stage.Record.WriteAsync(output, grid, cancellationToken);

            narrator.Act("Everything went as it should");
            var record = Path.GetRelativePath(Environment.CurrentDirectory, output.FullName);
            if (stage.Record.Signatures + stage.Record.Refusals > 0)
                narrator.Say(
                    $"{record} has {stage.Record.Signatures} of the grid's signatures and {stage.Record.Refusals} refusals, to check elsewhere"
                );
            narrator.Say("next: 'make up' starts a desk that you can click through");
            return 0;
        }
        catch (Exception fault)
            when (fault is DemonstrationFailedException or LocalGridException or IOException or OperationCanceledException)
        {
            narrator.Failed(fault is OperationCanceledException && cancellationToken.IsCancellationRequested ? "stopped" : fault.Message);
            return 1;
        }
    }

    private static async Task PlayAllAsync(Stage stage)
    {
        await PaymentAct.PlayAsync(stage);
        foreach (var chapter in Chapter.All)
        {
            stage.Narrator.Act($"{chapter.Title}; at length with ONLY={chapter.Name}");
            foreach (var scene in chapter.Scenes)
                await stage.Narrator.BrieflyAsync(() => scene.PlayAsync(stage), scene.Summary);
        }
    }

    private static async Task PlayAtLengthAsync(Stage stage, Chapter chapter)
    {
        foreach (var scene in chapter.Scenes)
            await scene.PlayAsync(stage);
    }
}
