using System.IO.Compression;

namespace VaultGrid.System.Tests;

/// <summary>
/// VaultGrid as people install it, in folders outside any checkout: programs from a clone, a tool and the SDK from a feed that is a folder.
/// </summary>
[Slow]
public sealed class InstalledTests(InstalledTests.Clone clone) : IClassFixture<InstalledTests.Clone>, IDisposable
{
    // A grid that stays up, and the commands that it prints for newcomers; nobody is there to say yes.
    private const string FirstSignature = """
        set -euo pipefail
        trap 'kill $(jobs -p) 2>/dev/null; wait' EXIT
        vaultgrid grid up --nodes 2 --port 0 --directory grid >up.txt 2>up.log &
        until grep -q 'Ctrl-C stops it' up.txt; do kill -0 $! 2>/dev/null || { cat up.log; exit 1; }; sleep 0.2; done
        sed -n 's/^  //p' up.txt | sed '/^vaultgrid approve/s/$/ --yes/' >first.sh
        home=$PWD
        . ./first.sh
        """;

    private const string OwnProgram = """

        mkdir "$home/payer" && cd "$home/payer"
        dotnet new console >/dev/null && mv "$home/Program.cs" .
        dotnet new nugetconfig >/dev/null && dotnet nuget add source "$FEED" --name ours --configfile nuget.config >/dev/null
        dotnet add package VaultGrid.Client.Secrets >/dev/null
        dotnet build -v q --nologo -o built
        dotnet built/payer.dll >said &
        payer=$!
        until [ -s payment.json ]; do kill -0 $payer; sleep 0.1; done
        for n in 1 2; do
          vaultgrid approve payment.json --submit --yes --admin-cert $home/grid/ceremony/admin-$n.pem --admin-key $home/grid/ceremony/admin-$n.key --admin-passphrase-file $home/grid/ceremony/passphrase
        done
        wait $payer
        cat said
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("vaultgrid-installed-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task A_clone_is_installed_below_a_prefix_and_signs()
    {
        var prefix = Path.Combine(_folder, "prefix");
        await clone.MakeAsync("install", $"PREFIX={prefix}");
        Assert.All(
            [
                "share/man/man1/vaultgrid-ca.1",
                "share/bash-completion/completions/vaultgrid",
                "share/vaultgrid/bridge.proto",
                "lib/vaultgrid/vaultgrid-silo",
                "lib/libvaultgrid-pkcs11.so",
            ],
            file => Assert.True(File.Exists(Path.Combine(prefix, file)), file)
        );
        Assert.Contains(
            "--sealing-key-file FILE",
            await RunAsync(prefix, "groff -man -Tutf8 -P-cbou prefix/share/man/man8/vaultgrid-enclave.8"),
            StringComparison.Ordinal
        );
        Assert.Contains("0x02f8", await RunAsync(Path.Combine(prefix, "bin"), FirstSignature), StringComparison.Ordinal);

        // Machine code, and the very bytes that were linked for these tests in another folder. A soak has compiled them again too.
        var measurement = await Command.RunAsync(Repository.PathOf(".build", "enclave", "vaultgrid-enclave"), ["measure"]);
        Assert.Equal(measurement.Output, await RunAsync(Path.Combine(prefix, "bin"), "vaultgrid-enclave measure"));
    }

    [Fact]
    public async Task A_tool_from_a_feed_signs_and_so_does_a_new_program_with_the_SDK()
    {
        await clone.MakeAsync("packages");
        var tools = Path.Combine(_folder, "tools");
        var installed = await Command.RunAsync(
            "dotnet",
            ["tool", "install", "vaultgrid", "--tool-path", tools, "--source", clone.Feed],
            _folder
        );
        Assert.True(installed.ExitCode == 0, installed.Output + installed.Error);
        Assert.NotEmpty(Directory.GetFiles(tools, "vaultgrid-ca.1", SearchOption.AllDirectories));
        await using (var silo = await ZipFile.OpenReadAsync(Directory.GetFiles(clone.Feed, "vaultgrid-silo.*.nupkg").Single()))
            Assert.Contains(silo.Entries, entry => entry.Name == "vaultgrid-silo.8");

        // The program that the SDK's page shows. This grid's key is a copied one, whose paths are hardened.
        var page = await File.ReadAllTextAsync(Repository.PathOf("src", "sdk", "VaultGrid.Client", "README.md"));
        page = page[page.IndexOf("## Sign with a key", StringComparison.Ordinal)..];
        page = page.Replace("m/44/60/0/0/0", "m/44'/60'/0'/0/0", StringComparison.Ordinal);
        var start = page.IndexOf("```csharp\n", StringComparison.Ordinal) + "```csharp\n".Length;
        await File.WriteAllTextAsync(
            Path.Combine(_folder, "Program.cs"),
            page[start..page.IndexOf("\n```", start, StringComparison.Ordinal)]
        );

        var said = await RunAsync(tools, FirstSignature + OwnProgram);
        Assert.StartsWith("0x02f8", said.TrimEnd().Split('\n')[^1], StringComparison.Ordinal);
    }

    private async Task<string> RunAsync(string programs, string script)
    {
        // Packages of the same version that were made before must not be taken for these.
        var known = Environment.GetEnvironmentVariable("NUGET_PACKAGES")
            ?? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "packages");
        string[] settings =
        [
            $"PATH={programs}:{Environment.GetEnvironmentVariable("PATH")}",
            $"FEED={clone.Feed}",
            $"NUGET_PACKAGES={_folder}/packages",
            $"NUGET_FALLBACK_PACKAGES={known}",
            "VAULTGRID_BIN=",
        ];
        var result = await Command.RunAsync("env", [.. settings, "timeout", "600", "bash", "-c", script], _folder);
        Assert.True(result.ExitCode == 0, $"exit {result.ExitCode}\n{result.Output}\n{result.Error}");
        return result.Output;
    }

    /// <summary>A clone of this repository, made over its URL; what is built in it disturbs no other test.</summary>
    public sealed class Clone : IAsyncLifetime
    {
        // The native compiler has no switch to skip it, but leaves an object file alone that is newer than its inputs.
        private const string TakeCompiled = """
            cp --parents .build/obj/*/release/{*.dll,*.pdb,*.xml,refint/*,native/*} "$0" &&
            touch -d tomorrow "$0"/.build/obj/*/release/native/*.{o,exports}
            """;

        private readonly string _folder = Directory.CreateTempSubdirectory("vaultgrid-clone-").FullName;

        public string Feed => Path.Combine(_folder, "artifacts", "packages");

        public async Task MakeAsync(params string[] arguments)
        {
            var made = await Command.RunAsync("make", [.. arguments, $"SkipCompilerExecution={!Soak.IsOn}"], _folder);
            Assert.True(made.ExitCode == 0, made.Output + made.Error);
        }

        public async ValueTask InitializeAsync()
        {
            Assert.SkipUnless(Path.Exists(Repository.PathOf(".build", "enclave")), "missing the native enclave: run 'make precompiled'");
            var cloned = await Command.RunAsync("git", ["clone", "--quiet", "--depth", "1", $"file://{Repository.Root}", _folder]);
            Assert.True(cloned.ExitCode == 0, cloned.Error);
            if (Soak.IsOn)
                return;

            // Outside a soak it takes what the compilers made of the same sources for these tests, and does everything else itself.
            var copied = await Command.RunAsync("bash", ["-c", TakeCompiled, _folder], Repository.Root);
            Assert.True(copied.ExitCode == 0, copied.Error);
        }

        public ValueTask DisposeAsync()
        {
            Directory.Delete(_folder, recursive: true);
            return ValueTask.CompletedTask;
        }
    }
}
