using System.Text;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rights;

namespace VaultGrid.Model.Tests;

public sealed class GridRightsTests
{
    private const string Frozen = """
        {"number":"3","rights":["administrators of cluster 1","assign cluster 2 to acme max-keys 100","authority ca/cluster/4","grant see,file,execute,audit to client/desk on customer acme","grant see,operate to client/ops on grid"],"v":1}
        """;

    private static readonly string[] Least = ["administrators of cluster 1", "grant operator to client/ops on grid"];

    [Fact]
    public void Lines_as_people_write_them_make_the_frozen_document()
    {
        var rights = Create([
            .. Least,
            .. Least,
            " Grant\tsee, Desk  to vaultgrid://client/desk on Customer ACME",
            "authority ca/cluster/4",
            "assign cluster 2 to acme max-keys 100",
        ]).Value;
        Assert.Equal(Frozen, Encoding.UTF8.GetString(rights.ToUtf8()));
        Assert.Equal(rights.Hash(), GridRights.Parse(rights.ToUtf8()).Value.Hash());
    }

    [Theory]
    [InlineData("see,operate", "operator")]
    [InlineData("see,operate", "operate,see")]
    [InlineData("max-keys 100", "max-keys 0100")]
    [InlineData("client/ops", "vaultgrid://client/ops")]
    [InlineData("\"authority ca/cluster/4\"", "\"authority ca/cluster/4\",\"authority ca/cluster/4\"")]
    [InlineData("\"authority ca/cluster/4\"", "\"authority ca/cluster/5\",\"authority ca/cluster/4\"")]
    public void A_document_has_one_spelling(string written, string other) =>
        Assert.Equal(
            RefusalCode.InputMalformed,
            GridRights.Parse(Encoding.UTF8.GetBytes(Frozen.Replace(written, other, StringComparison.Ordinal))).Refusal?.Code
        );

    [Theory]
    [InlineData("allow see to client/a on grid", "begins with grant")]
    [InlineData("grant see to client/a", "on what")]
    [InlineData("grant to client/a on grid", "on what")]
    [InlineData("grant read to client/a on grid", "roles are auditor")]
    [InlineData("grant see to admin/1 on grid", "client/NAME")]
    [InlineData("grant see to client/a* on grid", "client/NAME")]
    [InlineData("grant see to client/a on key treasury", "key CLUSTER/NAME")]
    [InlineData("grant see to client/a on cluster 1,2", "cluster NUMBER")]
    [InlineData("assign cluster 1 to acme max-keys -1", "from 0")]
    [InlineData("authority client/a", "ca/cluster/4")]
    public void A_line_that_is_not_understood_is_told_how_it_goes(string line, string told) =>
        Assert.Contains(told, RightsLine.Understand(line).Refusal?.Detail, StringComparison.Ordinal);

    [Fact]
    public void Lines_that_contradict_each_other_or_would_stop_the_grid_make_no_document()
    {
        Assert.Contains(
            "assigned twice",
            Create([.. Least, "assign cluster 2 to acme", "assign cluster 2 to nova"]).Refusal?.Detail,
            StringComparison.Ordinal
        );
        Assert.Contains("one line says", Create([.. Least, "administrators of cluster 2"]).Refusal?.Detail, StringComparison.Ordinal);
        Assert.Contains(
            "revocation lists",
            Create([Least[0], "grant all to relay/* on grid", "grant all to client/ops on cluster 1"]).Refusal?.Detail,
            StringComparison.Ordinal
        );
        Assert.Equal(
            RefusalCode.InputTooLarge,
            Create([.. Least, .. Enumerable.Range(1, 2000).Select(n => $"grant desk to client/c{n} on cluster {n}")]).Refusal?.Code
        );
    }

    [Theory]
    [InlineData("grid", "grid;trusts;domains;cluster 1;cluster 2;key 1/a;key 2/a;key 2/b")]
    [InlineData("trusts", "trusts;domains")]
    [InlineData("domains", "domains")]
    [InlineData("customer acme", "cluster 2;key 2/a;key 2/b")]
    [InlineData("customer nova", "")]
    [InlineData("cluster 1", "cluster 1;key 1/a")]
    [InlineData("key 2/a", "key 2/a")]
    public void A_grant_covers_its_scope_for_its_caller_and_action_alone(string granted, string covered)
    {
        var rights = Create([.. Least, "assign cluster 2 to acme", $"grant file to client/x on {granted}"]).Value;
        foreach (var scope in "grid;trusts;domains;cluster 1;cluster 2;key 1/a;key 2/a;key 2/b".Split(';'))
        {
            Assert.Equal(covered.Split(';').Contains(scope), rights.For(Identity("client/x")).Has(Right.File, Scope(scope)));
            Assert.False(rights.For(Identity("client/x")).Has(Right.File | Right.See, Scope(scope)));
            Assert.False(rights.For(Identity("relay/x")).Has(Right.File, Scope(scope)));
        }
    }

    [Fact]
    public void A_relay_passes_on_no_more_than_it_has()
    {
        var rights = Create([.. Least, "grant desk to relay/branch on cluster 2"])
            .Value.For(Identity("client/ops"), Identity("relay/branch"));
        Assert.Equal([new ClusterId(2)], rights.Clusters);
        Assert.Null(rights.Check(Right.See, Scope("cluster 2")));
        Assert.EndsWith("see to relay/branch on cluster 1", rights.Check(Right.See, Scope("cluster 1"))?.Detail, StringComparison.Ordinal);
        Assert.EndsWith(
            "file to client/ops on cluster 2",
            rights.Check(Right.See | Right.File, Scope("cluster 2"))?.Detail,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_relay_gains_nothing_by_calling_through_another()
    {
        var rights = Create([.. Least, "grant all to relay/outer on grid", "grant see to relay/* on cluster 2"]).Value;
        Assert.True(rights.For(Identity("client/ops"), Identity("relay/outer"), hops: 1).Has(Right.See, RightsScope.Grid));
        var behind = rights.For(Identity("client/ops"), Identity("relay/outer"), hops: 2);
        Assert.Equal([new ClusterId(2)], behind.Clusters);
        Assert.EndsWith("see to relay/* on grid", behind.Check(Right.See, RightsScope.Grid)?.Detail, StringComparison.Ordinal);
    }

    private static Outcome<GridRights> Create(string[] lines) =>
        GridRights.Create(3, lines.Select(line => RightsLine.Understand(line).Value));

    private static CertificateIdentity Identity(string name) => CertificateIdentity.Parse(CertificateIdentity.Scheme + name).Value;

    private static RightsScope Scope(string text) =>
        ((RightsLine.Grant)RightsLine.Understand($"grant see to client/x on {text}").Value).Scope;
}
