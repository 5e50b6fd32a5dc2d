using VaultGrid.Dpk;

namespace VaultGrid.Cli.Dpk;

internal sealed class DpkLookupCommand()
    : LeafCommand(
        "lookup",
        "Read a device's public key from the chain, by this device's network file or another",
        "vaultgrid dpk lookup pump.example.com"
    )
{
    private readonly Argument<string> _identity = DpkInputs.Identity();
    private readonly Option<string> _device = DpkInputs.Device();
    private readonly Option<string> _network = DpkInputs.Network(required: false);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        using var device = run.IsGiven(_network) ? null : DeviceModule.Open(run.Get(_device)).OrUsage(_device);
        using var registry = new KeyRegistry(device?.Registry.Network ?? DpkInputs.ReadNetwork(run.Get(_network)));
        var found = (await registry.EntryAsync(run.Id(_identity), run.Cancellation)).Then(DpkText.Found).OrEnd();
        found["proven"] = registry.Network.Reading == RegistryReading.Light;
        return DpkText.Fields(found);
    }
}
