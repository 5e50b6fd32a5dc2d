using VaultGrid.Client.Device;
using VaultGrid.Tunnels;

namespace VaultGrid.Cli.UserDevices;

internal sealed class DeviceCreateCommand()
    : InstructingCommand(
        "create",
        "Have a node make a key of yours, or several nodes the key's shares",
        "vaultgrid device create savings --node alps"
    )
{
    private readonly Argument<string> _key = DeviceCommands.Key();
    private readonly Option<int?> _signers = Inputs.Optional<int?>(
        "--signers N",
        "Make the key in shares, one on each node, of which so many sign"
    );
    private readonly Option<string> _algorithm = Inputs
        .Optional<string>("--algorithm", "What a key in shares signs with: taproot for Bitcoin, ecdsa for Ethereum [default: taproot]")
        .AcceptOnlyFromAmong("taproot", "ecdsa", "ed25519");

    protected override Task<Report> WorkAsync(Invocation run, UserDevice device)
    {
        var nodes = NodesOf(run, device);
        var algorithm = run.Get(_algorithm) switch
        {
            "ecdsa" => SigningAlgorithm.EcdsaSecp256k1,
            "ed25519" => SigningAlgorithm.Ed25519,
            _ => SigningAlgorithm.Taproot,
        };
        if (run.Get(_signers) is { } signers)
            return InstructAsync(
                run,
                device,
                new UserCommand.GenerateKey(run.Get(_key), algorithm, signers, [.. nodes.Select(node => node.Identity)]),
                nodes
            );
        if (run.IsGiven(_algorithm))
            throw CommandEndedException.Usage("--algorithm goes with --signers");
        if (nodes.Count > 1)
            throw CommandEndedException.Usage(
                $"choose one of {string.Join(", ", nodes.Select(node => node.Name))} with --node, or share the key among them with --signers"
            );
        return InstructAsync(run, device, new UserCommand.CreateKey(run.Get(_key)), nodes);
    }
}
