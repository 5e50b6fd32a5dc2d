using Npgsql;
using VaultGrid.Client.Grains;
using VaultGrid.Model.Preflight;

namespace VaultGrid.Relay.Tests;

/// <summary>Pools, and the preflight's verdicts on servers that a test can't start: old, remote, or with another time.</summary>
public sealed class DatabaseSettingsTests
{
    [Fact]
    public void Settings_of_Npgsqls_former_multiplexing_are_ignored()
    {
        var settings = DatabaseConnection.ForSilo("Host=db;multiplexing=true;Write Coalescing Buffer Threshold Bytes=9;Password='a;b'");
        Assert.Equal(("db", "a;b"), (settings.Host, settings.Password));
    }

    [Theory]
    [InlineData("Host=db", 10)]
    [InlineData("Host=db;Maximum Pool Size=100", 100)]
    [InlineData("Host=db;maxpoolsize=50", 50)]
    [InlineData("Host=db;Minimum Pool Size=20", 20)]
    public void A_pool_is_small_unless_the_operator_sized_it(string connection, int size) =>
        Assert.Equal(size, DatabaseConnection.ForSilo(connection).MaxPoolSize);

    [Theory]
    [InlineData("postgres://db", "Host=db")]
    [InlineData("postgresql://me:p%2Fw+;%40d@db:6543/my%20grid\n", "Host=db:6543;Username=me;Password='p/w+;@d';Database=my grid")]
    [InlineData("postgres://me@[::1]:1,b/grid?target_session_attrs=any", "Host=[::1]:1,b;Username=me;Database=grid")]
    [InlineData("postgres:///grid?host=%2Frun%2Fpg&user=me&pgbouncer=true", "Host=/run/pg;Username=me;Database=grid")]
    [InlineData("postgres://db?sslmode=verify-full&channel_binding=require", "Host=db;SSL Mode=VerifyFull;Channel Binding=Require")]
    [InlineData("postgres://db?sslmode=require&sslrootcert=/ca.pem", "Host=db;SSL Mode=VerifyCA;Root Certificate=/ca.pem")]
    [InlineData("postgres://%2Frun%2Fpg:5433/grid", "Host=/run/pg;Port=5433;Database=grid")]
    [InlineData("postgres://db?sslrootcert=system", "Host=db;SSL Mode=VerifyFull")]
    [InlineData("postgres://db?sslmode=verify-ca", "Host=db;SSL Mode=VerifyFull")]
    [InlineData("postgres://me:pw@db?application_name=silo@a", "Host=db;Username=me;Password=pw;Application Name=silo@a")]
    [InlineData("postgres://db/?options=-c%20search_path%3Dvg&connect_timeout=7", "Host=db;Options='-c search_path=vg';Timeout=7")]
    public void A_url_is_read_as_by_libpq_and_verifies_no_less(string url, string connection)
    {
        Assert.Equal(Sorted(connection), Sorted(url));

        static string[] Sorted(string text) =>
            [.. DatabaseConnection.ForSilo(text).ConnectionString.Split(';').Order(StringComparer.Ordinal)];
    }

    [Theory]
    [InlineData("postgres://me:hunter/2@db/grid")]
    [InlineData("postgres://me:2/hunter@db/grid")]
    [InlineData("postgres://me:hunter@db/grid?hunter=2")]
    [InlineData("postgres://me:hunter@/grid")]
    [InlineData("postgres://me:2@hunter@db/grid")]
    [InlineData("postgres://me:hunter@db?sslmode=")]
    [InlineData("mysql://me:hunter@db/grid")]
    public void A_wrong_url_is_refused_without_its_text(string url)
    {
        var fault = DatabaseConnection.Fault("Connection", url);

        Assert.StartsWith("Connection is a URL that can't be read", fault, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter", fault, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("pooler.example", SslMode.Prefer, PreflightStatus.Warning)]
    [InlineData("pooler.example", SslMode.VerifyFull, PreflightStatus.Ok)]
    [InlineData("127.0.0.1", SslMode.Disable, PreflightStatus.Ok)]
    public void Behind_a_pooler_the_link_to_the_pooler_is_judged(string host, SslMode ssl, PreflightStatus status)
    {
        var facts = new DatabaseFacts { Version = 15, IsLocal = true };

        Assert.Equal(status, facts.BehindPooler(host, ssl).Server().Status);
    }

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
