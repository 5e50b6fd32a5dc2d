using VaultGrid.Model.Tee;
using VaultGrid.Testing.Tee;

namespace VaultGrid.Enclave.Tests;

/// <summary>What every adapter must do, on a stand-in machine.</summary>
public abstract class TeeAdapterTests(TeeKind kind) : AdapterConformance
{
    private readonly string _folder = Scratch.NewFolder();
    private readonly Dictionary<string, StandInMachine> _machines = [];

    private protected override IVaultAdapter Create() => On("one");

    private protected override IVaultAdapter CreateOther() => On("other");

    protected override void Close()
    {
        foreach (var machine in _machines.Values)
            machine.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private TeeAdapter On(string name) =>
        (_machines.GetValueOrDefault(name) ?? (_machines[name] = new StandInMachine(Path.Combine(_folder, name), kind))).Adapter();
}

public sealed class SnpAdapterTests() : TeeAdapterTests(TeeKind.Snp);

public sealed class SgxAdapterTests() : TeeAdapterTests(TeeKind.Sgx);
