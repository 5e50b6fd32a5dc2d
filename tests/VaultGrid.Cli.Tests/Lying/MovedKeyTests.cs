using System.Text.Json.Nodes;
using NBitcoin;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>Keys after they have moved, into shares or to other clusters, for a client with pins.</summary>
public sealed class MovedKeyTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Holders = $"--holders 1/1,1/2,1/3 {GridUser.Admins}";

    [Theory]
    [InlineData("widened", "1/1,1/2,2/1", "[1,2]")]
    [InlineData("emigrated", "2/1,2/2,2/3", "[2]")]
    public async Task Reshared_key_is_verified_with_the_clusters_that_hold_it_now(string name, string holders, string clusters)
    {
        var key = (string?)(await User.EnactAsync($"vaultgrid key create {name} --custody shared --scheme ed25519 {Holders}"))["key"];
        await User.RunAsync($"vaultgrid key show {key}");
        await User.EnactAsync($"vaultgrid hsm reshare {name} --holders {holders} --faulty 1");

        await User.RunAsync($"vaultgrid key show {key}");
        await User.RunAsync($"vaultgrid key show {name}");
        Assert.Equal(
            clusters,
            (await Relay.GetAsync($"/shared-keys/{key}")).Json["clusters"]!.ToJsonString().Replace("\"", "", StringComparison.Ordinal)
        );

        // The clusters of its birth are no longer true.
        var born = (await Relay.GetAsync("/clusters/1/keys/treasury")).Json["cluster"]!;
        Relay.Change($"GET /shared-keys/{key}", status => status["clusters"] = new JsonArray(born.DeepClone()));
        Assert.NotEqual(0, (await User.TryAsync($"vaultgrid key show {key}")).ExitCode);
    }

    [Fact]
    public async Task Relay_cannot_change_the_origin_in_a_clusters_report_of_a_key()
    {
        Relay.Change("GET /clusters/1/keys/treasury", status => status["imported"] = true);

        await User.FailAsync("vaultgrid key show 1/treasury", "disagree about the origin of 'treasury'");
    }

    [Fact]
    public async Task Moved_account_signs_Bitcoin_messages_for_its_old_addresses()
    {
        const string Account = "m/84'/0'/0'";
        const string Algorithms = "--algorithm bitcoin-transaction --algorithm bitcoin-message --algorithm bitcoin-message-bip137";
        await User.EnactAsync($"vaultgrid key create spoke --cluster 1 {Algorithms} --allow-path \"{Account}/*/*\" {GridUser.Admins}");
        var xpub = (await User.JsonAsync($"vaultgrid key xpub 1/spoke --path \"{Account}\""))["xpub"]!.GetValue<string>();
        var owner = ExtPubKey.Parse(xpub, Network.Main).Derive(0).Derive(3).PubKey;
        await User.EnactAsync($"vaultgrid key move speaks --from 1/spoke --account \"{Account}\" {Algorithms} {Holders}");

        Assert.True(owner.GetAddress(ScriptPubKeyType.Segwit, Network.Main).VerifyBIP322("ours", await SignAsync("")));
        Assert.True(owner.GetAddress(ScriptPubKeyType.Legacy, Network.Main).VerifyBIP322("ours", await SignAsync("--format bip137")));

        async Task<string> SignAsync(string format)
        {
            var approved = await User.ApprovedAsync(
                $"vaultgrid request new sign-bitcoin-message --cluster 1 --key speaks --path m/0/3 --message ours {format}"
            );
            return (await User.JsonAsync($"vaultgrid sign {approved}"))["signature"]!.GetValue<string>();
        }
    }
}
