using System.Text;
using System.Text.Json.Nodes;
using NBitcoin;
using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Subjects;

/// <summary>
/// Typed data, personal messages and messages of Bitcoin addresses, signed over a grid by each kind of key that can, and verified by
/// libraries that share no code with it.
/// </summary>
public sealed class MessageTests(LiveGrid live)
{
    private const string Text = "Diese Adresse gehört uns ₿ — this address is ours";

    private static readonly string[] Samples =
    [
        """
            {"types":{"EIP712Domain":[{"name":"name","type":"string"},{"name":"version","type":"string"},{"name":"chainId","type":"uint256"},{"name":"verifyingContract","type":"address"}],
            "Person":[{"name":"name","type":"string"},{"name":"wallets","type":"address[]"}],"Mail":[{"name":"from","type":"Person"},{"name":"to","type":"Person[]"},{"name":"contents","type":"string"},{"name":"key","type":"bytes32"}]},
            "primaryType":"Mail","domain":{"name":"Ether Mail","version":"1","chainId":1,"verifyingContract":"0xCcCCccccCCCCcCCCCCCcCcCccCcCCCcCcccccccC"},
            "message":{"from":{"name":"Cow","wallets":["0xCD2a3d9F938E13CD947Ec05AbC7FE734Df8DD826"]},"to":[{"name":"Bob","wallets":["0xbBbBBBBbbBBBbbbBbbBbbbbBBbBbbbbBbBbbBBbB","0xB0BdaBea57B0BDABeA57b0bdABEA57b0BDabEa57"]},{"name":"₿","wallets":[]}],
            "contents":"Hello, Bob!","key":"0x0102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f20"}}
            """,
        """
            {"types":{"EIP712Domain":[{"name":"name","type":"string"},{"name":"chainId","type":"uint256"},{"name":"verifyingContract","type":"address"}],
            "Permit":[{"name":"owner","type":"address"},{"name":"spender","type":"address"},{"name":"value","type":"uint256"},{"name":"nonce","type":"uint256"},{"name":"deadline","type":"uint256"}]},
            "primaryType":"Permit","domain":{"name":"USD Coin","chainId":1,"verifyingContract":"0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48"},
            "message":{"owner":"0x70997970C51812dc3A010C7d01b50e0d17dc79C8","spender":"0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC","value":"1000000","nonce":"0","deadline":"1800000000"}}
            """,
    ];

    [Fact]
    public async Task A_clusters_own_key_signs_messages()
    {
        using var desk = new Desk(live.Grid);
        await SignsForEthereumAsync(desk, "treasury", "m/44'/60'/0'/0/4");
        foreach (
            var (path, type) in new[]
            {
                ("m/44'/0'/0'/0/3", ScriptPubKeyType.Legacy),
                ("m/49'/0'/0'/0/3", ScriptPubKeyType.SegwitP2SH),
                ("m/84'/0'/0'/0/3", ScriptPubKeyType.Segwit),
                ("m/86'/0'/0'/0/3", ScriptPubKeyType.TaprootBIP86),
            }
        )
            await SignsForBitcoinAsync(desk, "treasury", path, type);
    }

    [Theory]
    [InlineData(KeyCustody.Dealt), InlineData(KeyCustody.Shared)]
    public async Task A_key_of_several_clusters_signs_messages(KeyCustody custody)
    {
        using var desk = new Desk(live.Grid);
        var key = $"{custody.Name()}-ecdsa-writer";
        const string Policy =
            "--algorithm ethereum-transaction --algorithm ethereum-typed-data --algorithm ethereum-message --algorithm bitcoin-message --algorithm bitcoin-message-bip137"
            + " --allow-path m/44/60/0/0/* --allow-path m/44/0/0/0/* --allow-path m/49/0/0/0/* --allow-path m/84/0/0/0/*";
        _ = await (custody == KeyCustody.Dealt ? desk.DealAsync(key, Policy) : desk.ShareAsync(key, Policy));
        await SignsForEthereumAsync(desk, key, "m/44/60/0/0/4");
        await SignsForBitcoinAsync(desk, key, "m/44/0/0/0/3", ScriptPubKeyType.Legacy);
        await SignsForBitcoinAsync(desk, key, "m/49/0/0/0/3", ScriptPubKeyType.SegwitP2SH);
        await SignsForBitcoinAsync(desk, key, "m/84/0/0/0/3", ScriptPubKeyType.Segwit);
    }

    [Fact]
    public async Task A_key_that_nodes_generated_together_signs_messages_of_its_taproot_addresses()
    {
        using var desk = new Desk(live.Grid);
        _ = await desk.DoAsync(
            $"hsm keygen shared-writer --scheme taproot --holders 1/1,1/2,2/1,2/2 --faulty 1 {Desk.Admins} --algorithm bitcoin-message --allow-path m/86/0/0/0/*"
        );
        await SignsForBitcoinAsync(desk, "shared-writer", "m/86/0/0/0/3", ScriptPubKeyType.TaprootBIP86);
    }

    private static async Task SignsForEthereumAsync(Desk desk, string key, string path)
    {
        var cases = new JsonArray();
        var address = (await desk.AskAsync($"key xpub {key} --cluster 1 --path \"{path}\"")).GetProperty("ethereum").GetString();
        async Task SignAsync(string what, string order, string member, JsonNode value)
        {
            var signed = await desk.DoAsync($"request new {order} --cluster 1 --key {key} --path \"{path}\"", "sign");
            cases.Add(
                new JsonObject
                {
                    ["what"] = what,
                    ["address"] = address,
                    ["signature"] = signed.GetProperty("ethereumSignature").GetString(),
                    [member] = value,
                }
            );
        }

        for (var i = 0; i < Samples.Length; i++)
            await SignAsync(
                $"typed data {i}",
                $"sign-typed-data --data {desk.Place($"data-{i}.json", Encoding.UTF8.GetBytes(Samples[i]))}",
                "typedData",
                JsonNode.Parse(Samples[i])!
            );
        await SignAsync(
            "a text",
            $"sign-personal --message '{Text}'",
            "text",
            $"0x{Convert.ToHexStringLower(Encoding.UTF8.GetBytes(Text))}"
        );
        await SignAsync(
            "a file",
            $"sign-personal --in {desk.Place("text", "two\nlines\n"u8.ToArray())}",
            "text",
            $"0x{Convert.ToHexStringLower("two\nlines\n"u8)}"
        );

        var file = Path.GetTempFileName();
        await File.WriteAllTextAsync(file, cases.ToJsonString());
        var checkedBy = await NodeScripts.RunAsync("messages.mjs", file);
        File.Delete(file);
        Assert.True(checkedBy.ExitCode == 0, $"{checkedBy.Output}{checkedBy.Error}");
    }

    private static async Task SignsForBitcoinAsync(Desk desk, string key, string path, ScriptPubKeyType type)
    {
        var owner = new PubKey(
            (await desk.AskAsync($"key xpub {key} --cluster 1 --path \"{path}\"")).GetProperty("publicKey").GetString()![2..]
        );
        var signed = await desk.DoAsync(
            $"request new sign-bitcoin-message --cluster 1 --key {key} --path \"{path}\" --message '{Text}'",
            "sign"
        );
        var signature = signed.GetProperty("signature").GetString()!;
        if (type is ScriptPubKeyType.Segwit or ScriptPubKeyType.TaprootBIP86)
        {
            Assert.True(owner.GetAddress(type, Network.Main).VerifyBIP322(Text, signature));
            Assert.False(owner.GetAddress(type, Network.Main).VerifyBIP322(Text + ".", signature));
            return;
        }

        // BIP-137: the first byte tells the type of address. NBitcoin knows signatures of the oldest type.
        var compact = Convert.FromBase64String(signature);
        Assert.InRange(compact[0], type == ScriptPubKeyType.Legacy ? 31 : 35, type == ScriptPubKeyType.Legacy ? 34 : 38);
        compact[0] = (byte)(31 + ((compact[0] - 27) & 3));
        Assert.True(owner.GetAddress(ScriptPubKeyType.Legacy, Network.Main).VerifyBIP322(Text, Convert.ToBase64String(compact)));
        Assert.False(owner.GetAddress(ScriptPubKeyType.Legacy, Network.Main).VerifyBIP322(Text + ".", Convert.ToBase64String(compact)));
    }
}
