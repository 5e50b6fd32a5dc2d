using VaultGrid.Testing.Tee;

namespace VaultGrid.Enclave.Tests;

/// <summary>A whole enclave on a stand-in machine, as its own process in its sandbox.</summary>
public sealed class TeeProcessTests
{
    private readonly TestGrid _grid = new(DateTimeOffset.UtcNow.AddDays(-1));

    [Fact]
    public async Task Sandboxed_enclave_reaches_its_device_and_a_lost_key_is_one_clear_line()
    {
        await using var enclave = new EnclaveProcess { Program = StandInMachine.EnclaveProgram, Adapter = ["--adapter", "tee"] };
        using var machine = StandInMachine.Beside(enclave.Store);
        await enclave.StartAsync();
        var node = new TestNode(_grid, NodeId.Parse("1/1"), enclave.Connection);
        await node.CertifyAsync();
        Assert.Equal("tee", (await node.StatusAsync()).Adapter);
        await enclave.KillAsync();

        machine.UpdateFirmware();
        Assert.Equal(ExitCodes.Refused, await enclave.TryStartAsync());
        await enclave.SaidAsync("store.sealed: the processor no longer gives the key that sealed the store");
        Assert.Single(EnclaveLog.Complaints(enclave.Log));
    }
}
