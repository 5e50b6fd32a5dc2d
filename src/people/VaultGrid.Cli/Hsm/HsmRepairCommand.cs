namespace VaultGrid.Cli.Hsm;

/// <summary>Gives a holder its lost share back now; the grid does so by itself when it notices.</summary>
internal sealed class HsmRepairCommand()
    : LeafCommand(
        "repair",
        "Have a lost share repaired by other holders, who don't learn the share",
        "vaultgrid hsm repair vault --node 1/3"
    )
{
    private readonly SharedKeyInput _key = new();
    private readonly Option<string> _node = Inputs.Required("--node NODE", "The holder that has lost its share, as cluster/node");

    protected override async Task<Report> RunAsync(Invocation run)
    {
        if (!NodeId.TryParse(run.Get(_node), out var node))
            throw CommandEndedException.Usage($"'{run.Get(_node)}' is not a node: expected cluster/node, such as 1/2");
        var key = await _key.ReadAsync(run);
        if (key.Holders.Any(holder => holder.Node == node && holder.State == "held"))
            run.Screen.Progress($"note: node {node} says that it has its share: there is nothing to repair");
        return HsmText.Ceremony(await run.Sites.AnyAsync(RepairAsync, Requests.RequestSites.CeremonyTimeout));

        Task<Client.CeremonyStatus> RepairAsync() => run.Grid.SharedKeys.RepairAsync(key.Key, node, run.Cancellation).OrEnd();
    }
}
