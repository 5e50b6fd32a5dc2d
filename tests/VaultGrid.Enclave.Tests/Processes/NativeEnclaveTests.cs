using System.Runtime.InteropServices;

namespace VaultGrid.Enclave.Tests;

/// <summary>The enclave as it is installed: what can be written in it never runs.</summary>
public sealed class NativeEnclaveTests : IAsyncDisposable
{
    private const string Rule = "no memory is both writable and executable";

    private const uint Read = 1,
        Write = 2,
        Execute = 4;
    private const uint Shared = 0x1,
        Private = 0x2,
        Anonymous = 0x20;

    private readonly EnclaveProcess _enclave = new() { IsNative = true };

    public ValueTask DisposeAsync() => _enclave.DisposeAsync();

    [Fact]
    public async Task From_inside_no_memory_can_be_written_and_then_run_but_without_the_sandbox_it_can()
    {
        string[] check = ["check-sandbox", "--store", _enclave.Store, "--socket", _enclave.Socket, "--sealing-key-file", _enclave.KeyFile];
        var confined = await Command.RunAsync(EnclaveProcess.Native, check);
        Assert.Contains($"holds: {Rule}", confined.Output, StringComparison.Ordinal);
        var free = await Command.RunAsync(EnclaveProcess.Native, [.. check, "--unsafe-no-sandbox"]);
        Assert.Contains($"FAILS: {Rule}", free.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_enclave_that_serves_can_map_no_more_code_on_any_thread()
    {
        await _enclave.StartAsync();
        Assert.Null((await _enclave.Connection.AskAsync(new StatusCall(), default)).Refusal);

        // The calls, code but for libraries, and all code, on top of what the tests themselves run under.
        var inherited = FiltersOf("/proc/self");
        Assert.All(Directory.EnumerateDirectories($"/proc/{_enclave.Id}/task"), thread => Assert.Equal(inherited + 3, FiltersOf(thread)));
    }

    [Theory]
    [InlineData(Architecture.X64, 9, 10, 319)]
    [InlineData(Architecture.Arm64, 222, 226, 279)]
    public void The_filter_passes_data_and_at_first_libraries_but_no_other_code(
        Architecture machine,
        uint map,
        uint protect,
        uint memoryFile
    )
    {
        foreach (var loadsLibraries in (bool[])[true, false])
        {
            bool Passes(uint call, uint protection = 0, uint flags = 0) =>
                FilterMachine.Run(CodeFilter.For(machine, loadsLibraries), machine, call, 0, 4096, protection, flags)
                == FilterMachine.Allow;

            Assert.True(Passes(map, Read | Write, Private | Anonymous));
            Assert.True(Passes(protect, Read | Write));
            Assert.True(Passes(0, Execute));
            Assert.Equal(loadsLibraries, Passes(map, Read | Execute, Private));
            Assert.False(Passes(map, Read | Write | Execute, Private));
            Assert.False(Passes(map, Read | Execute, Private | Anonymous));
            Assert.False(Passes(map, Read | Execute, Shared));
            Assert.False(Passes(protect, Read | Execute));
            Assert.False(Passes(memoryFile));
        }
    }

    [Theory]
    [InlineData("VaultGrid.Crypto")]
    [InlineData("VaultGrid.Model")]
    [InlineData("VaultGrid.Protocols")]
    [InlineData("VaultGrid.Enclave.Contracts")]
    public void What_is_compiled_into_it_does_not_name_the_folder_of_the_build(string library)
    {
        var path = Repository.PathOf(".build", "bin", library, "release", $"{library}.dll");
        Assert.SkipUnless(File.Exists(path), "missing the build for Release: run 'make build'");
        var built = File.ReadAllBytes(path);
        Assert.Equal(-1, built.AsSpan().IndexOf(System.Text.Encoding.UTF8.GetBytes(Repository.Root)));
    }

    private static int FiltersOf(string process) =>
        int.Parse(
            File.ReadAllText($"{process}/status").Split("Seccomp_filters:")[1].Split('\n')[0],
            System.Globalization.CultureInfo.InvariantCulture
        );
}
