using System.Text.Json;

namespace VaultGrid.System.Tests;

/// <summary>The shape of the demo's report, which others read.</summary>
[Collection(nameof(DemoRun))]
public sealed class DemoReportTests(DemoRun demo)
{
    [Fact]
    public void It_names_engine_clusters_nodes_and_certificates()
    {
        Assert.Equal("orleans", demo.Root.GetProperty("engine").GetString());
        Assert.Equal(5, demo.Root.GetProperty("clusters").GetArrayLength());
        Assert.Equal(11, demo.Root.GetProperty("nodes").GetArrayLength());
        Assert.All(demo.Root.GetProperty("certificates").EnumerateArray(), pem =>
            Assert.StartsWith("-----BEGIN CERTIFICATE-----", pem.GetString(), StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("ethereum")]
    [InlineData("digest")]
    [InlineData("audit")]
    [InlineData("threshold-ecdsa")]
    [InlineData("shared-ecdsa")]
    public void It_has_a_signature_of_each_kind_with_all_its_members(string kind)
    {
        var signature = demo.Root.GetProperty("signatures").EnumerateArray().First(entry => entry.GetProperty("kind").GetString() == kind);
        string[] members = ["cluster", "node", "path", "xpub", "digest", "r", "s", "v", "publicKey", "address"];
        Assert.All(members, member => Assert.True(signature.TryGetProperty(member, out _), $"{kind} lacks {member}"));
        Assert.Equal(kind is "ethereum" or "threshold-ecdsa" or "shared-ecdsa", signature.TryGetProperty("rawTransaction", out _));
        Assert.Equal(kind != "audit", signature.TryGetProperty("approvals", out _));
        Assert.Equal(kind is "threshold-ecdsa" or "shared-ecdsa", signature.TryGetProperty("session", out _));
    }

    [Fact]
    public void It_has_a_payment_that_is_final_in_a_block()
    {
        var payment = demo.Root.GetProperty("payments")[0];
        Assert.Equal("final", payment.GetProperty("state").GetString());
        Assert.Matches("^0x[0-9a-f]{64}$", payment.GetProperty("hash").GetString());
        Assert.True(payment.GetProperty("block").GetProperty("number").GetInt64() > 0);
    }

    [Fact]
    public void Clusters_signed_together_and_others_when_one_was_dead()
    {
        var together = demo
            .Root.GetProperty("signatures")
            .EnumerateArray()
            .Where(entry => entry.GetProperty("kind").GetString() == "threshold-ecdsa")
            .Select(entry =>
                string.Join(' ', entry.GetProperty("participants").EnumerateArray().Select(node => node.GetString()!.Split('/')[0]))
            );
        Assert.Equal(["1 3", "2 3", "1 2 3", "1 3 4"], together);
    }

    [Fact]
    public void Shared_ECDSA_key_signed_without_a_dead_holder_and_named_a_cheat()
    {
        var signers = demo
            .Root.GetProperty("signatures")
            .EnumerateArray()
            .Where(entry => entry.GetProperty("kind").GetString() == "shared-ecdsa")
            .Select(entry => string.Join(' ', entry.GetProperty("participants").EnumerateArray()));
        Assert.Equal(["1/2 2/1", "1/2 3/1"], signers.Distinct());
    }

    [Fact]
    public void It_begins_with_the_main_job_on_one_screen_and_ends_with_the_desk()
    {
        var lines = demo.Result.Output.TrimEnd().Split('\n');
        var screen = lines.TakeWhile(line => !line.StartsWith("Vault clusters", StringComparison.Ordinal)).ToList();

        Assert.InRange(screen.Count, 1, 24);
        Assert.Matches("(?s)make a key together.*deposits.*approve.*is mined.*refused.*node 1/3 dies", string.Join('\n', screen));
        Assert.Equal(5, lines.Count(line => line.Contains("ONLY=", StringComparison.Ordinal)));
        Assert.Contains("make up", lines[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task One_system_is_shown_alone_and_at_length()
    {
        var alone = await DemoRun.RunAsync(demo.Report + ".hsm", "--only", "hsm");

        Assert.Matches(@"node 2/1 cheats .*\n.*node 2/1 was named: ", alone.Output);
        Assert.DoesNotContain("Trust", alone.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("approval.quorum")]
    [InlineData("approval.invalid")]
    [InlineData("node.foreign")]
    [InlineData("dpk.forged")]
    [InlineData("dpk.replayed")]
    [InlineData("dpk.replaced")]
    [InlineData("chain.proof")]
    public void It_shows_what_was_refused(string code) =>
        Assert.Contains(demo.Root.GetProperty("refusals").EnumerateArray(), refusal => refusal.GetProperty("code").GetString() == code);

    [Fact]
    public void Nothing_that_it_says_looks_like_a_secret()
    {
        var said = demo.Result.Output + demo.Result.Error + JsonSerializer.Serialize(demo.Root);
        Assert.DoesNotContain("PRIVATE KEY", said, StringComparison.Ordinal);
        Assert.DoesNotContain("xprv", said, StringComparison.Ordinal);
    }
}
