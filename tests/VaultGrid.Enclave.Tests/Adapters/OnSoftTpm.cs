namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Tests that reach swtpm from this process run while no other does. The TSS opens its sockets without close-on-exec, so a process that
/// another test starts just then keeps the connection open, and swtpm, which serves one at a time, never answers again.
/// </summary>
[CollectionDefinition(nameof(OnSoftTpm), DisableParallelization = true)]
public sealed class OnSoftTpm;
