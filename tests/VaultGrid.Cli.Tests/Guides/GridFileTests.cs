using System.Text;
using VaultGrid.Cli.Guides;
using VaultGrid.Cli.Running;

namespace VaultGrid.Cli.Tests.Guides;

public sealed class GridFileTests : IDisposable
{
    private const string Sound = """
        { "name": "Acme", "address": "https://vault.example:8443", "deployment": "systemd",
          "hosts": { "a": { "nodes": ["1/1", "1/2"] } },
          "administrators": ["Ann", "Bob", "Cy"], "quorum": 2, "clients": { "books": "auditor on cluster 1" } }
        """;

    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    [Fact]
    public void Way_of_saving_does_not_change_the_fingerprint()
    {
        var plain = Read(Sound, new UTF8Encoding()).Canonical;
        var edited =
            "// ours\r\n" + Sound.Replace("\n", "\r\n", StringComparison.Ordinal).Replace("\"Cy\"]", "\"Cy\",]", StringComparison.Ordinal);
        Assert.Equal(plain, Read(edited, Encoding.Unicode).Canonical);
        Assert.NotEqual(plain, Read(Sound.Replace("auditor", "desk", StringComparison.Ordinal), Encoding.UTF8).Canonical);
    }

    [Fact]
    public void Description_without_a_shared_key_keeps_its_bytes() =>
        Assert.Equal(
            """{"name":"Acme","address":"https://vault.example:8443","deployment":"systemd","hosts":{"a":{"nodes":["1/1","1/2"],"address":null,"relay":true}},"database":null,"relayDatabase":null,"administrators":["Ann","Bob","Cy"],"quorum":2,"operator":null,"clients":{"books":"auditor on cluster 1"},"key":null}""",
            Encoding.UTF8.GetString(Read(Sound, Encoding.UTF8).Canonical)
        );

    [Theory]
    [InlineData("Acme, Inc."), InlineData("Müller & Söhne GmbH"), InlineData("21 Vaults (Europe) S.à r.l.")]
    public void Organisation_has_its_name_as_in_the_register(string name) =>
        Assert.Equal(name, Read(Sound.Replace("Acme", name, StringComparison.Ordinal), Encoding.UTF8).Name);

    [Theory]
    [InlineData("\"quorum\": 2", "\"quorum\": 1", "'quorum' is at least 2")]
    [InlineData("\"quorum\": 2", "\"quorum\": 3", "less than the administrators")]
    [InlineData("\"quorum\": 2", "\"qourum\": 2", "$.qourum in line 3")]
    [InlineData("\"quorum\": 2", "\"quorum\": 2 2", "it is not JSON")]
    [InlineData("\"Cy\"", "\"bob\"", "one name twice")]
    [InlineData("\"Cy\"", "null", "'administrators' is missing or empty")]
    [InlineData("https:", "http:", "'address' is where callers")]
    [InlineData("\"a\":", "\"../a\":", "'hosts' maps names")]
    [InlineData("\"a\":", "\"a; reboot\":", "'hosts' maps names")]
    [InlineData("\"1/2\"", "\"1/2$(reboot)\"", "'hosts.a.nodes' lists nodes")]
    [InlineData("\"1/2\"", "\"1/1\"", "each node once")]
    [InlineData("\"1/2\"] }", "\"1/2\"] }, \"b\": { \"nodes\": [\"1/3\"] }", "several hosts need a 'database'")]
    [InlineData("\"1/2\"] }", "\"1/2\"], \"relay\": false }", "at least one relay")]
    [InlineData("\"systemd\",", "\"systemd\", \"database\": \"Host=db;PASSWORD=hunter2\",", "has a password")]
    [InlineData("\"systemd\",", "\"systemd\", \"database\": \"postgresql://me:hunter2@db/grid?sslmode=require\",", "has a password")]
    [InlineData("\"systemd\",", "\"systemd\", \"database\": \"host=db user=me password = hunter2\",", "has a password")]
    [InlineData("\"systemd\",", "\"systemd\", \"database\": \"Host=postgres://me:hunter2@db\",", "has a password")]
    [InlineData("\"systemd\",", "\"systemd\", \"database\": \"postgresql://me@db/grid?sslmode=require\",", "is a connection string")]
    [InlineData("\"systemd\",", "\"systemd\", \"database\": \"host=db dbname=grid\",", "is a connection string")]
    [InlineData("Acme", "Acme\\u202e", "'name' has at most 64")]
    [InlineData("Acme", "Acme\\n", "'name' has at most 64")]
    [InlineData("\"books\"", "\"ops\"", "which is the operator")]
    [InlineData("auditor on cluster 1", "auditor", "'clients.books' says what")]
    [InlineData("auditor on", "king on", "'clients.books'")]
    [InlineData("\"quorum\": 2", "\"quorum\": 2, \"custody\": \"dealt\"", "'custody' is shared or copied")]
    [InlineData("\"quorum\": 2", "\"quorum\": 2, \"rules\": [\"permit any\"]", "'custody' is shared where")]
    [InlineData("\"quorum\": 2", "\"quorum\": 2, \"custody\": \"shared\"", "'rules' is missing")]
    [InlineData("\"quorum\": 2", "\"quorum\": 2, \"custody\": \"shared\", \"rules\": [\"# a\\npermit any\"]", "one line")]
    [InlineData("\"quorum\": 2", "\"quorum\": 2, \"custody\": \"shared\", \"rules\": [\"permit any\", \"allow\"]", "'rules':2")]
    public void Mistake_is_named(string right, string wrong, string message)
    {
        var ended = Assert.Throws<CommandEndedException>(() => Read(Sound.Replace(right, wrong, StringComparison.Ordinal), Encoding.UTF8));
        Assert.Contains(message, ended.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", ended.Message, StringComparison.Ordinal);
    }

    private GridDescription Read(string text, Encoding encoding)
    {
        File.WriteAllText(_path, text, encoding);
        return GridFile.Read(_path);
    }
}
