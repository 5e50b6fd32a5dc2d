using System.Diagnostics;
using VaultGrid.LocalGrid;

namespace VaultGrid.Grains.Tests;

/// <summary>A real enclave in a process of its own.</summary>
internal sealed class EnclaveProcess(string directory, NodeId node) : SiteEnclave(directory, node)
{
    private Process? _process;

    /// <summary>Whether its steps and starts wait for witnesses.</summary>
    public bool Witnesses { get; init; } = true;

    /// <summary>
    /// Whether it keeps a record of the nonces that it spends: the product's enclave, started by a program that only tests have.
    /// </summary>
    public bool RecordsNonces { get; init; }

    public override string? Ending => _process is { HasExited: true } ended ? $"{Node} with code {ended.ExitCode}" : null;

    private string Nonces => Folder + ".nonces";

    public override IReadOnlyList<SpentNonce> SpentNonces() =>
        File.Exists(Nonces) ? [.. File.ReadAllLines(Nonces).Select(SpentNonce.Parse)] : [];

    public override async Task LaunchAsync()
    {
        var start = new ProcessStartInfo(
            RecordsNonces
                ? Programs.PathOf("VaultGrid.WitnessedEnclave", "vaultgrid-witnessed-enclave")
                : LocalProgram.Find(LocalProgram.Enclave),
            [
                .. RecordsNonces ? [Nonces] : (string[])[],
                "run",
                "--store",
                Path.Combine(Folder, "store"),
                "--socket",
                Socket,
                "--sealing-key-file",
                Path.Combine(Folder, "key"),
                .. Witnesses ? (string[])[] : ["--without-witnesses"],
            ]
        )
        {
            RedirectStandardOutput = true,
        };
        _process = Process.Start(start)!;
        var line = await _process.StandardOutput.ReadLineAsync();
        if (line != "ready")
            throw new InvalidOperationException($"The enclave of {Node} said '{line}' instead of being ready.");
    }

    public override void Pause()
    {
        using var stop = Process.Start("kill", ["-STOP", _process!.Id.ToString(System.Globalization.CultureInfo.InvariantCulture)]);
        stop.WaitForExit();
    }

    public override async Task KillAsync()
    {
        if (_process is null)
            return;
        _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
        _process = null;
    }
}
