using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Policies;
using VaultGrid.Dpk;

namespace VaultGrid.Cli.Dpk;

internal sealed class DpkInitCommand()
    : LeafCommand(
        "init",
        "Plan a key registry: write the network file and the rules of the owner's key",
        "vaultgrid dpk init registry --chain-id 31337 --node http://127.0.0.1:8545 --full --manager 127.0.0.1:7460 --permit client.pem"
    )
{
    private readonly Argument<string> _directory = Inputs.Argument("DIR", "Where the registry's files go");
    private readonly Option<ulong> _chain = Inputs.Required<ulong>("--chain-id N", "The chain; every blockchain node must confirm this id");
    private readonly Option<string[]> _nodes = Inputs.Required<string[]>("--node URL", "A JSON-RPC endpoint; repeat for several providers");
    private readonly Option<bool> _full = Inputs.Flag(
        "--full",
        "The blockchain node is your own and is believed; otherwise lookups are proven, which takes two nodes"
    );
    private readonly Option<int?> _confirmations = Inputs.Optional<int?>(
        "--confirmations N",
        "For how many blocks a transaction is waited for, its own included [default: 1]"
    );
    private readonly Option<string> _manager = Inputs.Required("--manager HOST:PORT", "Where devices will reach the key manager");
    private readonly Option<string> _permit = Inputs.Required("--permit FILE", "The key manager's client certificate");
    private readonly Option<string> _grant = DpkInputs.Ether(
        "--grant",
        "The most that the rules let a device be given, and a single transaction cost",
        "0.005"
    );
    private readonly Option<string> _daily = DpkInputs.Ether("--daily", "The most that the rules let the key manager spend in a day", "1");

    protected override Task<Report> RunAsync(Invocation run)
    {
        var folder = new RegistryFolder(run.Get(_directory));
        var (manager, grant, daily) = (CertificateFile.Read(run.Get(_permit)).Identity.Name, run.Wei(_grant), run.Wei(_daily));
        var planned = new DpkNetwork
        {
            ChainId = run.Get(_chain),
            Contract = default,
            Nodes =
            [
                .. run.Get(_nodes)
                    .Select(node =>
                        Uri.TryCreate(node, UriKind.Absolute, out var url)
                            ? url
                            : throw CommandEndedException.Usage("--node takes a URL such as http://127.0.0.1:8545")
                    ),
            ],
            Reading = run.Get(_full) ? RegistryReading.Full : RegistryReading.Light,
            Confirmations = run.Get(_confirmations),
            Manager = run.Get(_manager),
        }
            .Checked()
            .OrUsage(this);

        using var founder = new Founder(folder.Founder);
        var network = planned with { Contract = founder.Contract };
        var rules = RuleFile.Write(OwnerRules.For(network, manager, grant, daily).OrEnd());
        new OutputFiles()
            .Add(folder.Network, network.ToJson())
            .Add(folder.Rules, rules)
            .Add(folder.Descriptor, OwnerRules.Descriptor(network))
            .Write();
        return Task.FromResult(
            DpkText
                .Fields(
                    new JsonObject
                    {
                        ["contract"] = founder.Contract.ToString(),
                        ["founder"] = founder.Address.ToString(),
                        ["network"] = folder.Network,
                        ["rules"] = folder.Rules,
                        ["descriptor"] = folder.Descriptor,
                    }
                )
                .Line(
                    $"next: 'vaultgrid key create dpk --rules {folder.Rules} --permit {run.Get(_permit)} --algorithm ethereum-transaction --algorithm ethereum-typed-data …'"
                )
                .Line("then send the founder some ether, and run 'vaultgrid dpk deploy'")
        );
    }
}
