using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests;

/// <summary>A real enclave in the tests' own process, under the simulated clock.</summary>
internal sealed class EnclaveOnLoop : SiteEnclave
{
    public EnclaveOnLoop(World world, string directory, NodeId node, bool hasWitnesses)
        : base(directory, node) => Simulated = new SimulatedEnclave(world, node, new DirectoryInfo(Folder)) { HasWitnesses = hasWitnesses };

    public SimulatedEnclave Simulated { get; }

    public override Task LaunchAsync()
    {
        Simulated.Start();
        return Task.CompletedTask;
    }

    public override void Pause() => Simulated.Pause();

    public override Task KillAsync()
    {
        Simulated.Kill();
        return Task.CompletedTask;
    }
}
