using System.Diagnostics;
using System.Globalization;

namespace VaultGrid.Operations.Tests.Silos;

/// <summary>How the silo's process begins and ends.</summary>
public sealed class SiloProcessTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_silo_takes_the_time_that_its_last_call_needs_to_stop()
    {
        await using var grid = await LocalVaultGrid.BringUpAsync(
            new LocalGridOptions { Nodes = 1 },
            KeyId.Parse("treasury"),
            TimeProvider.System,
            Token
        );
        var key = (await grid.Client.GetKeyAsync(new ClusterId(1), KeyId.Parse("treasury"), Token)).Value;
        var request = grid.Requests.Sign(
            key,
            DerivationPath.Parse("m/84'/0'/0'/0/0").Value,
            new SigningSubject.Digest(Hash256.Sha256("x"u8)),
            "the last"
        );
        var enclave = grid.Nodes[0].Process;
        enclave.Signal("STOP");
        var signing = grid.Requests.ExecuteAsync(request, null, grid.Requests.Approve(request, 2), Token);
        await Task.WhenAny(signing, Task.Delay(TimeSpan.FromSeconds(0.5), Token));
        var stopping = grid.Silo.StopAsync(TimeSpan.FromMinutes(1));
        await Task.WhenAny(stopping, Task.Delay(TimeSpan.FromSeconds(2.5), Token));
        enclave.Signal("CONT");

        Assert.True(await stopping);
        Assert.Contains("has stopped", grid.Silo.Tail(), StringComparison.Ordinal);
        await signing;
    }

    [Fact]
    public async Task A_setting_that_can_not_be_read_is_named_in_one_line()
    {
        var options = new LocalGridOptions
        {
            Nodes = 1,
            Settings = new Dictionary<string, string> { ["VaultGrid:Grains:CheckEvery"] = "banana" },
        };
        var failed = await Assert.ThrowsAsync<LocalGridException>(() =>
            LocalVaultGrid.BringUpAsync(options, null, TimeProvider.System, Token)
        );
        Assert.Matches("^silo [^\n]*VaultGrid:Grains:CheckEvery[^\n]*$", failed.Message);
    }
}

internal static class ProcessSignals
{
    public static void Signal(this LocalProcess process, string signal)
    {
        using var kill = Process.Start("kill", [$"-{signal}", process.Id.ToString(CultureInfo.InvariantCulture)]);
        kill.WaitForExit();
    }
}
