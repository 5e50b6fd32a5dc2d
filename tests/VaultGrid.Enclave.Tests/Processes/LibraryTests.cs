using System.Diagnostics;

namespace VaultGrid.Enclave.Tests;

/// <summary>An enclave says "ready" when it can compute, and else which package it lacks.</summary>
public sealed class LibraryTests : IAsyncDisposable
{
    private readonly EnclaveProcess _enclave = new();

    public ValueTask DisposeAsync() => _enclave.DisposeAsync();

    [Theory]
    [InlineData(
        "libsodium.so.23",
        "int sodium_init(void) { return 0; } int crypto_core_ed25519_is_valid_point(const unsigned char *p) { return 1; }",
        "CVE-2025-69277"
    )]
    [InlineData("libgmp.so.10", "int nothing(void) { return 0; }", "gmp")]
    public async Task A_library_that_is_wrong_or_not_whole_is_found_at_the_start(string name, string source, string says)
    {
        // In the place of the real one, for this process alone.
        var folder = Directory.CreateDirectory(Path.Combine(_enclave.Root, "lib")).FullName;
        Assert.SkipUnless(await CompileAsync(source, Path.Combine(folder, name)), "needs a C compiler (package gcc)");
        _enclave.Variables = new Dictionary<string, string> { ["LD_LIBRARY_PATH"] = folder };
        Assert.Equal(1, await _enclave.TryStartAsync());
        await _enclave.SaidAsync("enclave.fault");
        Assert.Contains(says, _enclave.Log, StringComparison.Ordinal);
        Assert.False(File.Exists(_enclave.StoreFile));
    }

    [Fact]
    public async Task SIGTERM_stops_an_enclave_that_is_in_its_sandbox_and_not_ready_yet()
    {
        // It hangs in a call, not in a constructor: that would hold the loader's lock, without which the runtime can't handle a signal.
        const string NeverStarts = """
            #include <unistd.h>
            int sodium_init(void) { write(2, "starting\n", 9); for (;;) pause(); }
            int crypto_core_ed25519_is_valid_point(const unsigned char *p) { return 1; }
            """;
        var folder = Directory.CreateDirectory(Path.Combine(_enclave.Root, "lib")).FullName;
        Assert.SkipUnless(await CompileAsync(NeverStarts, Path.Combine(folder, "libsodium.so.23")), "needs a C compiler (package gcc)");
        _enclave.Variables = new Dictionary<string, string> { ["LD_LIBRARY_PATH"] = folder };
        var starting = _enclave.TryStartAsync();
        await _enclave.SaidAsync("starting");

        Assert.Equal(0, await _enclave.StopAsync().WaitAsync(Wait.UsualPatience, TestContext.Current.CancellationToken));
        Assert.Equal(0, await starting);
    }

    private static async Task<bool> CompileAsync(string source, string library)
    {
        if (!File.Exists("/usr/bin/cc"))
            return false;
        var file = library + ".c";
        await File.WriteAllTextAsync(file, source, TestContext.Current.CancellationToken);
        using var compiler = Process.Start("/usr/bin/cc", ["-shared", "-fPIC", "-o", library, file]);
        await compiler.WaitForExitAsync(TestContext.Current.CancellationToken);
        return compiler.ExitCode == 0;
    }
}
