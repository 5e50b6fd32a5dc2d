using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.System.Tests;

/// <summary>The image of <c>make image</c> under QEMU; <c>make test-image</c> runs this.</summary>
public sealed class ImageTests
{
    private static string Image =>
        Environment.GetEnvironmentVariable("VAULTGRID_IMAGE") is { Length: > 0 } image
            ? image
            : throw Xunit.Sdk.SkipException.ForSkip("'make test-image' builds the image and runs this test");

    [Fact]
    public async Task It_boots_says_that_it_has_no_TEE_gets_a_key_and_signs_also_after_a_power_cut()
    {
        var options = new LocalGridOptions
        {
            Nodes = 2,
            Image = Image,
            StepTimeout = TimeSpan.FromMinutes(5),
        };
        await using var grid = await LocalVaultGrid.BringUpAsync(options, null, TimeProvider.System, default);
        var (ordinary, machine) = (grid.Nodes[0], grid.Nodes[1]);
        Assert.Contains("this machine has no TEE", await File.ReadAllTextAsync(machine.Process.LogFile), StringComparison.Ordinal);
        var key = await grid.CreateKeyAsync(machine.Id.Cluster, grid.DefaultPolicy(KeyId.Parse("treasury")), default);

        await machine.Process.KillAsync();
        await grid.RestartAsync(machine.Id, default);
        _ = await grid.SynchroniseAsync(machine.Id.Cluster, default);
        await ordinary.Process.KillAsync();
        await GridSigning.SignAsync(grid, key);

        var said = await grid.Client.AttestNodeAsync(machine.Id, new byte[32], default);
        var measurement = Attestation.Parse(said.Value.Statement.Span).Value.Measurement;
        Assert.Contains($"enclave: {measurement}", await File.ReadAllLinesAsync(Path.Combine(Image, "measurements")));
    }

    [Fact]
    public async Task It_holds_two_programs_with_their_libraries_and_drivers_and_nothing_else()
    {
        var listed = await Command.RunAsync("bash", ["-c", "zcat initrd | cpio --quiet -tv | awk '/^[^d]/ { print $NF }'"], Image);
        var others = listed
            .Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Where(file => !file.EndsWith(".ko", StringComparison.Ordinal) && !file.Contains(".so", StringComparison.Ordinal));
        Assert.Equal(["enclave/vaultgrid-enclave", "init"], others);
    }
}
