using VaultGrid.Dpk;

namespace VaultGrid.Cli.Dpk;

/// <summary>A command of an installed module. None of them needs a grid.</summary>
internal abstract class DeviceCommand(string name, string description, string example) : LeafCommand(name, description, example)
{
    protected Option<string> Folder { get; } = DpkInputs.Device();

    protected abstract Task<Report> RunAsync(Invocation run, DeviceModule device);

    protected sealed override async Task<Report> RunAsync(Invocation run)
    {
        using var device = DeviceModule.Open(run.Get(Folder)).OrUsage(Folder);
        return await RunAsync(run, device);
    }
}
