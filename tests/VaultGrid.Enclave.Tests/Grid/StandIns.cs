using VaultGrid.Testing.Tee;

namespace VaultGrid.Enclave.Tests;

/// <summary>Puts an enclave of this process onto a stand-in machine.</summary>
internal static class StandIns
{
    public static TeePlaces Places(this StandInMachine machine) =>
        new(Path.Combine(machine.Folder, "report"), Path.Combine(machine.Folder, "attestation"), (request, response) =>
            StandInKeys.Derive(machine.Folder, request, response)
        );

    /// <summary>Opens the adapter; on TDX, which has no key, an ephemeral one.</summary>
    public static TeeAdapter Adapter(this StandInMachine machine) =>
        TeeAdapter.Open(machine.Places(), isEphemeral: machine.Kind == Model.Tee.TeeKind.Tdx).Value;
}
