using VaultGrid.Model.Preflight;

namespace VaultGrid.Relay.Tests;

/// <summary>Pools, and the preflight's verdicts on servers that a test can't start: old, remote, or with another time.</summary>
public sealed class DatabaseSettingsTests
{
    [Theory]
    [InlineData("Host=db", 10)]
    [InlineData("Host=db;Maximum Pool Size=100", 100)]
    [InlineData("Host=db;maxpoolsize=50", 50)]
    [InlineData("Host=db;Minimum Pool Size=20", 20)]
    public void A_pool_is_small_unless_the_operator_sized_it(string connection, int size) =>
        Assert.Equal(size, DatabaseConnection.WithDefaults(connection, DatabaseConnection.SiloPool).MaxPoolSize);

    [Theory]
    [InlineData(13, true, PreflightStatus.Failed)]
    [InlineData(14, false, PreflightStatus.Warning)]
    [InlineData(14, true, PreflightStatus.Ok)]
    public void A_remote_server_is_to_be_recent_and_encrypted(int version, bool isEncrypted, PreflightStatus status) =>
        Assert.Equal(
            status,
            new DatabaseFacts { Version = version, IsEncrypted = isEncrypted }
                .Server()
                .Status
        );

    [Theory]
    [InlineData(-5, PreflightStatus.Ok, "within 5 s")]
    [InlineData(6, PreflightStatus.Warning, "6 s ahead of")]
    [InlineData(-301, PreflightStatus.Failed, "301 s behind")]
    public void A_clock_is_judged_by_its_distance_from_the_databases(int seconds, PreflightStatus status, string says)
    {
        var check = new DatabaseFacts { ClockOffset = TimeSpan.FromSeconds(seconds) }.Clock();

        Assert.Equal(status, check.Status);
        Assert.StartsWith(says, check.Detail, StringComparison.Ordinal);
    }
}
