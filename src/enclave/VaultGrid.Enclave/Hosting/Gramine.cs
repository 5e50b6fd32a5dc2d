using System.Runtime.InteropServices;
using VaultGrid.Enclave.Native;

namespace VaultGrid.Enclave;

/// <summary>
/// The library OS that runs the enclave inside SGX. It has no prctl, seccomp or Landlock, and its measured manifest confines the program
/// instead.
/// </summary>
internal static class Gramine
{
    private const int GetDumpable = 3;
    private const int NoSuchCall = 38;

    /// <summary>
    /// True only where the sandbox can't exist and isn't needed: the store will rest on SGX's key, Gramine's files are there, and the
    /// system doesn't know a call that every Linux knows.
    /// </summary>
    public static bool Hosts(EnclaveOptions options) =>
        options.Adapter == AdapterKind.Tee
        && GramineDevice.IsAt(options.TeePlaces.Attestation)
        && Posix.ProcessControl(GetDumpable, 0, 0, 0, 0) < 0
        && Marshal.GetLastPInvokeError() == NoSuchCall;
}
