using VaultGrid.Cli.Tests.Scripts;

namespace VaultGrid.Cli.Tests.Commands;

public sealed class LateRoutineTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("vg-late-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task Routine_renews_what_expired_months_ago_and_the_parcel_brings_it_to_its_holder()
    {
        var issued = await CommandRun.OfAsync(
            _directory,
            """
            echo correct horse > pass && vaultgrid ca init ca --passphrase-file pass --unsafe-fast-passphrase &&
            vaultgrid ca issue ca admin 1 --out admin.pem --key-out admin.key --key-passphrase-file pass --passphrase-file pass --unsafe-fast-passphrase &&
            vaultgrid ca bundle ca --out authorities.pem
            """
        );
        Assert.True(issued.ExitCode == 0, issued.Error);

        // No grid is named: the holders' files are written before one is needed.
        var late = await CommandRun.OfProgramAsync(
            _directory,
            "vaultgrid ca routine ca --renew-expired --out parcel.pem --passphrase-file pass; vaultgrid grid routine parcel.pem --grid-authorities authorities.pem",
            await MovedClock.EnvironmentAsync(_directory, days: 600)
        );

        Assert.Matches("vaultgrid://admin/1 .* renewed", late.Output);
        Assert.True(File.Exists(Path.Combine(_directory, "renewed", "admin-1.pem")), late.Error);
    }
}
