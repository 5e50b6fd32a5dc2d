using VaultGrid.Model.Tee;
using VaultGrid.Testing.Tee;

namespace VaultGrid.Enclave.Tests;

/// <summary>A test with stand-in machines of its own.</summary>
public abstract class TeeMachineTest : IDisposable
{
    private readonly string _folder = Scratch.NewFolder();
    private readonly List<StandInMachine> _machines = [];

    public void Dispose()
    {
        _machines.ForEach(machine => machine.Dispose());
        Directory.Delete(_folder, recursive: true);
        GC.SuppressFinalize(this);
    }

    protected StandInMachine Machine(TeeKind kind = TeeKind.Snp)
    {
        _machines.Add(new StandInMachine(Path.Combine(_folder, $"{_machines.Count}"), kind));
        return _machines[^1];
    }
}
