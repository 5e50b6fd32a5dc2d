using System.Diagnostics;
using System.Text.Json;
using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Commands;

/// <summary>
/// Signatures across an air gap: an external relay's messages leave as pictures or lines, are read by an ordinary reader, carried out by
/// the internal relay, and come back.
/// </summary>
public sealed class AirGapTests(LiveGrid live) : IDisposable
{
    private const string Payment = """
        {"chainId":1,"nonce":3,"maxPriorityFeePerGas":"1500000000","maxFeePerGas":"30000000000","gas":21000,"to":"0x70997970C51812dc3A010C7d01b50e0d17dc79C8","value":"1000"}
        """;

    private readonly string _directory = Directory.CreateTempSubdirectory("vg-gap-").FullName;
    private readonly int _port = Testing.FreePort.Take();
    private Process? _relay;

    [Fact]
    public async Task A_signature_takes_at_most_ten_pictures_there_and_back_and_the_next_one_fewer()
    {
        if (!File.Exists("/usr/bin/zbarimg"))
            Assert.Skip("zbarimg (zbar-tools) is not installed");
        await StartRelayAsync();

        // The first walk also brings the relay all CAs and their lists.
        var first = await SignAsync("--qr carried", "zbarimg -q --raw carried/*.png");
        var next = await SignAsync("--gif carried.gif", "{ zbarimg -q --raw carried.gif | tee seen; head -1 seen; }");
        var unpacked = await SignAsync("--out carried", "{ echo 10034512; sort -r carried; }");
        TestContext.Current.TestOutputHelper!.WriteLine($"pictures: {first}, then {next}; lines: {unpacked}");
        Assert.InRange(first, 2, 10);
        Assert.InRange(next, 2, 4);
        Assert.Contains(
            "vaultgrid://client/local via vaultgrid://relay/hand",
            await RunAsync("vaultgrid request list --cluster 1 --json"),
            StringComparison.Ordinal
        );
    }

    public void Dispose()
    {
        _relay?.Kill();
        _relay?.WaitForExit();
        _relay?.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    private async Task StartRelayAsync()
    {
        await RunAsync(
            $$"""
            cp -r "$C/ca" ca
            for name in outer hand; do vaultgrid ca issue ca relay $name --out $name.pem --dns localhost --key-out $name.key --key-passphrase-file "$C/passphrase" --unsafe-fast-passphrase; done
            echo '{{Payment}}' > payment.json
            cat > relay.json << END
            { "VaultGrid": { "Relay": { "Listen": "127.0.0.1", "Port": {{_port}}, "CertificateFile": "outer.pem", "KeyFile": "outer.key", "PassphraseFile": "$C/passphrase",
              "RootFile": "{{live.Grid.Ceremony.RootFile}}", "AuthoritiesFile": "$VAULTGRID_AUTHORITIES", "Channel": { "Directory": "outside", "Peer": "vaultgrid://relay/hand", "Patience": "00:00:00" } } } }
            END
            """
        );
        _relay = Process.Start(
            new ProcessStartInfo(LocalProgram.Find(LocalProgram.Relay), ["run", "--config", "relay.json"])
            {
                WorkingDirectory = _directory,
                RedirectStandardError = true,
            }
        )!;
        for (var said = ""; !said.Contains("listening on", StringComparison.Ordinal); )
            said += await _relay.StandardError.ReadLineAsync(TestContext.Current.CancellationToken)
                ?? throw new InvalidOperationException($"The relay has ended: {said}");
    }

    private async Task<int> SignAsync(string export, string read)
    {
        var sign = $"vaultgrid sign pay.json --approval pay.1 --approval pay.2 --grid https://localhost:{_port} --json";
        Assert.Contains(
            "channel.waiting",
            await RunAsync(
                $"""
                rm -f pay.*
                vaultgrid request new sign-ethereum --cluster 1 --key treasury --path m/44h/60h/0h/0/0 --transaction payment.json --purpose 'over the gap' --out pay.json
                for i in 1 2; do vaultgrid approve pay.json --admin-cert "$C/admin-$i.pem" --admin-key "$C/admin-$i.key" --admin-passphrase-file "$C/passphrase" --out pay.$i --yes; done
                ! {sign}
                """
            ),
            StringComparison.Ordinal
        );

        var there = await CarryAsync($"outside {export}", read, "inside");
        await RunAsync(
            "vaultgrid relay serve inside --memory answered --peer vaultgrid://relay/outer --client-cert hand.pem --client-key hand.key --once"
        );
        var back = await CarryAsync($"inside --answers {export}", read, "outside");
        Assert.Contains("rawTransaction", await RunAsync(sign), StringComparison.Ordinal);

        // Pictures bring no answer of an earlier walk again.
        if (!export.StartsWith("--out", StringComparison.Ordinal))
            Assert.Equal(there.Messages, back.Messages);
        return there.Parts + back.Parts;
    }

    private async Task<(int Messages, int Parts)> CarryAsync(string export, string read, string to)
    {
        using var told = JsonDocument.Parse(
            await RunAsync(
                $"rm -rf carried*; vaultgrid relay export {export} --json && {read} > read.txt && vaultgrid relay import {to} read.txt >&2"
            )
        );
        return (told.RootElement.GetProperty("messages").GetArrayLength(), told.RootElement.GetProperty("parts").GetInt32());
    }

    private async Task<string> RunAsync(string shell)
    {
        var run = await CommandRun.OfAsync(_directory, shell, GridEnvironment.Of(live.Grid));
        Assert.True(run.ExitCode == 0, $"{shell}\n{run.Output}\n{run.Error}");
        return run.Output;
    }
}
