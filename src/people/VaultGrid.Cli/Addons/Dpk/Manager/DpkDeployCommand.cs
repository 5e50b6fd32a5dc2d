using System.Text.Json.Nodes;
using VaultGrid.Dpk;

namespace VaultGrid.Cli.Dpk;

internal sealed class DpkDeployCommand()
    : LeafCommand(
        "deploy",
        "Deploy the registry for a key of the vault, and pass the founder's ether on to that key",
        "vaultgrid dpk deploy registry --cluster 1 --key dpk"
    )
{
    private readonly Argument<string> _directory = Inputs.Argument("DIR", "The directory of 'dpk init'");
    private readonly OwnerOptions _owner = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var folder = new RegistryFolder(run.Get(_directory));
        using var registry = new KeyRegistry(DpkInputs.ReadNetwork(folder.Network));
        using var founder = File.Exists(folder.Founder)
            ? new Founder(folder.Founder)
            : throw CommandEndedException.Usage($"there is no file {folder.Founder}", "deploy where 'vaultgrid dpk init' ran");
        var owner = await _owner.OpenAsync(run);
        run.Screen.Progress($"deploying from {founder.Address}; this takes two blocks");
        _ = await founder.DeployAsync(registry, owner.Address, run.Cancellation).OrEnd();
        return DpkText.Fields(new JsonObject { ["contract"] = founder.Contract.ToString(), ["owner"] = owner.Address.ToString() });
    }
}
