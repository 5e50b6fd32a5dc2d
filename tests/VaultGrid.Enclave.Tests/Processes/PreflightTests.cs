using System.Text.Json;

namespace VaultGrid.Enclave.Tests;

public sealed class PreflightTests : IAsyncDisposable
{
    private readonly EnclaveProcess _enclave = new();

    private string[] Arguments =>
        ["preflight", "--store", _enclave.Store, "--socket", _enclave.Socket, "--sealing-key-file", _enclave.KeyFile];

    public ValueTask DisposeAsync() => _enclave.DisposeAsync();

    [Fact]
    public async Task A_sound_host_passes_and_gets_no_store()
    {
        var result = await Command.RunAsync(EnclaveProcess.Executable, [.. Arguments, "--json"]);

        Assert.True(result.ExitCode == 0, result.Output + result.Error);
        using var report = JsonDocument.Parse(result.Output);
        Assert.Equal(
            ["sandbox", "locked-memory", "libraries", "store", "adapter", "clock"],
            report.RootElement.GetProperty("checks").EnumerateArray().Select(check => check.GetProperty("name").GetString())
        );
        Assert.False(File.Exists(_enclave.StoreFile));
    }

    [Fact]
    public async Task Every_fault_is_named_in_one_run()
    {
        File.SetUnixFileMode(_enclave.KeyFile, UnixFileMode.UserRead | UnixFileMode.GroupRead);
        Directory.CreateDirectory(_enclave.Store);
        await File.WriteAllBytesAsync(_enclave.StoreFile, [], TestContext.Current.CancellationToken);
        File.SetLastWriteTimeUtc(_enclave.StoreFile, DateTime.UtcNow.AddHours(1));

        var result = await Command.RunAsync(
            "prlimit",
            ["--memlock=4194304", EnclaveProcess.Executable, .. Arguments, "--unsafe-no-sandbox"]
        );

        Assert.Equal(1, result.ExitCode);
        Assert.Matches("FAILED: sandbox: .*a socket of the internet is refused", result.Output);
        Assert.Matches("warning: locked-memory: RLIMIT_MEMLOCK is 4096 KiB", result.Output);
        Assert.Matches("FAILED: adapter: .*open to other users", result.Output);
        Assert.Matches("warning: clock: .*set the host's clock", result.Output);
    }
}
