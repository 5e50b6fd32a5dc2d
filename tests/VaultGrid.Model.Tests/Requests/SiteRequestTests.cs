using System.Text;

namespace VaultGrid.Model.Tests;

/// <summary>The member <c>policies</c> of requests across sites, and how many sites such a request takes.</summary>
public sealed class SiteRequestTests
{
    private const string A = "0x000000000000000000000000000000000000000000000000000000000000000a";
    private const string B = "0x000000000000000000000000000000000000000000000000000000000000000b";

    private const string Frozen =
        $$"""{"action":"refresh-key","clusters":["1","2","3"],"expires":"2026-03-01T12:00:00Z","key":"{{A}}","policies":["{{A}}","{{B}}","{{A}}"],"policy":"{{A}}","purpose":"new shares","replaces":"{{B}}","requestId":"ID","revocations":"1","v":1}""";

    private static readonly HolderSet Holders = Of("1/1", "2/1", "3/1", "4/1");

    private static string Json => Frozen.Replace("ID", RequestId.FromRandom(new byte[16]).ToString(), StringComparison.Ordinal);

    private static RefreshKeyRequest Refresh => (RefreshKeyRequest)Parse(Json).Value.Request;

    [Fact]
    public void Each_cluster_has_its_policy_and_clusters_with_the_same_are_a_site()
    {
        Assert.Equal(Json, RequestSamples.Json(Refresh));
        Assert.Equal([A, B, A], Refresh.Clusters!.All.Select(cluster => Refresh.PolicyOf(cluster).ToString()));
        Assert.Equal(["clusters 1, 3", "cluster 2"], SiteApprovals.SitesOf(Refresh).Select(site => site.ToString()));
    }

    [Theory]
    [InlineData($"\"{A}\",\"{B}\",\"{A}\"", $"\"{A}\",\"{A}\",\"{A}\"")]
    [InlineData($"\"{A}\",\"{B}\",\"{A}\"", $"\"{A}\",\"{B}\"")]
    [InlineData($"\"{A}\",\"{B}\",\"{A}\"", $"\"{B}\",\"{A}\",\"{A}\"")]
    [InlineData($"\"{A}\",\"{B}\",\"{A}\"", "")]
    [InlineData("\"clusters\":[\"1\",\"2\",\"3\"]", "\"cluster\":\"1\"")]
    public void Policies_that_don_t_fit_the_clusters_are_refused(string old, string instead) =>
        Assert.Contains(
            "member 'policies'",
            Parse(Json.Replace(old, instead, StringComparison.Ordinal)).Refusal?.Detail,
            StringComparison.Ordinal
        );

    [Fact]
    public void A_resharing_across_sites_names_its_devices_and_a_change_of_policy_has_no_sites()
    {
        Assert.Contains("'devices' is missing", Assert.ThrowsAny<Exception>(() => Write("reshare-key")).Message, StringComparison.Ordinal);
        Assert.Contains("does not belong", Assert.ThrowsAny<Exception>(() => Write("change-policy")).Message, StringComparison.Ordinal);

        static RequestDocument Write(string sample) =>
            RequestDocument.Of(
                RequestSamples.All[sample] with
                {
                    Clusters = Refresh.Clusters,
                    Policy = Refresh.Policy,
                    Policies = Refresh.Policies,
                }
            );
    }

    [Theory]
    [InlineData("create-key-generated", 4, true)]
    [InlineData("create-key-generated", 3, false)]
    [InlineData("refresh-key", 3, true)]
    [InlineData("refresh-key", 2, false)]
    public void A_creation_takes_all_holders_and_a_change_all_but_f(string sample, int approving, bool isEnough) =>
        Assert.Equal(isEnough, SiteApprovals.AreEnough(RequestSamples.All[sample], Holders, cluster => cluster.Number <= approving));

    [Fact]
    public void A_resharing_takes_a_quorum_of_the_new_holders_too_and_below_3f_plus_1_that_is_all()
    {
        var reshare = (ReshareKeyRequest)RequestSamples.All["reshare-key"] with { Holders = Of("1/1", "2/1", "5/1") };

        Assert.False(SiteApprovals.AreEnough(reshare, Holders, cluster => cluster.Number != 5));
        Assert.True(SiteApprovals.AreEnough(reshare, Holders, cluster => cluster.Number != 4));
    }

    [Fact]
    public void A_site_with_more_than_f_shares_is_crowded()
    {
        var holders = Of("1/1", "2/1", "3/1");

        Assert.Equal("clusters 1, 3", Assert.Single(SiteApprovals.Crowded(Refresh, holders)).ToString());
        Assert.Empty(SiteApprovals.Crowded(Refresh with { Policies = null }, holders));
    }

    private static HolderSet Of(params string[] nodes) => HolderSet.Of(nodes.Select(NodeId.Parse), 1).Value;

    private static Outcome<RequestDocument> Parse(string json) => RequestDocument.Parse(Encoding.UTF8.GetBytes(json));
}
