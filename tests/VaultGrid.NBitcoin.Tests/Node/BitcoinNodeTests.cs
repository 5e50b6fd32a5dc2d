using System.Text.Json.Nodes;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.NBitcoin.Tests;

/// <summary>
/// The last proof: a node's wallet watches an account by its descriptors and makes PSBTs; the node mines what was signed.
/// </summary>
public sealed class BitcoinNodeTests(RegtestNode node) : IClassFixture<RegtestNode>
{
    private const ulong Coin = BitcoinAmount.SatoshiPerBitcoin;
    private const int Maturity = 100;

    [Theory]
    [InlineData(BitcoinAccountType.P2pkh, "legacy")]
    [InlineData(BitcoinAccountType.P2shP2wpkh, "p2sh-segwit")]
    [InlineData(BitcoinAccountType.P2wpkh, "bech32")]
    public async Task A_psbt_of_the_nodes_wallet_is_signed_and_mined(BitcoinAccountType type, string addresses)
    {
        node.Need();
        using var wallet = new TestWallet(7, type, coin: 1);
        using var payee = new TestWallet(8, coin: 1);
        var name = type.Name();
        await node.CallAsync("", "createwallet", name, true, true);
        var imported = await node.CallAsync(name, "importmulti", new JsonArray(Descriptor(wallet, 0), Descriptor(wallet, 1)));
        Assert.All(imported.EnumerateArray(), result => Assert.True(result.GetProperty("success").GetBoolean(), result.ToString()));

        // The node derives the same scripts from the descriptor.
        var first = (await node.CallAsync(name, "getnewaddress", "", addresses)).GetString();
        var script = (await node.CallAsync(name, "getaddressinfo", first)).GetProperty("scriptPubKey").GetString();
        Assert.Equal(wallet.Script(0, 0).ToString(), "0x" + script);

        // So much that all three rewards are needed, and some of it returns. (Rewards shrink every 150 blocks.)
        await node.MineAsync(3, wallet.Script(0, 0).Bytes);
        await node.MineAsync(Maturity, payee.Script(0, 1).Bytes);
        var amount = Math.Round(
            (await node.CallAsync(name, "getbalances")).GetProperty("watchonly").GetProperty("trusted").GetDecimal() * 0.9m,
            8
        );
        var to = (await node.CallAsync("", "deriveaddresses", Text(payee, 0), new JsonArray(0, 0)))[0].GetString()!;
        var made = await node.CallAsync(
            name,
            "walletcreatefundedpsbt",
            new JsonArray(),
            new JsonArray(new JsonObject { [to] = amount }),
            0,
            new JsonObject { ["includeWatching"] = true, ["change_type"] = addresses },
            true
        );

        var psbt = Psbt.Open(System.Text.Encoding.ASCII.GetBytes(made.GetProperty("psbt").GetString()!)).Value;
        var reading = PsbtReading.Of(psbt, wallet.Account.On(BitcoinNetwork.Regtest)).Value;
        Assert.Equal(3, reading.Parts.Length);
        var effect = Assert.Single(reading.Effects);
        Assert.Equal(
            ((ulong)(amount * Coin), BitcoinAccountType.P2wpkh.AddressOf(payee.Key(0, 0), BitcoinNetwork.Regtest).ToString()),
            (Satoshi(effect.Amount!.Value), effect.Beneficiary)
        );
        Assert.Equal((ulong)(made.GetProperty("fee").GetDecimal() * Coin), Satoshi(reading.Fee));
        await MinedAsync(psbt.WithSignatures(reading.Parts.Select(wallet.Sign)).Value.ToTransaction().Value);
    }

    [Fact]
    public async Task Two_of_three_keys_spend_together()
    {
        node.Need();
        using var wallet = new SharedWallet(2, 3, coin: 1);
        await node.CallAsync("", "createwallet", "shared", true, true);
        var imported = await node.CallAsync(
            "shared",
            "importmulti",
            new JsonArray(Watched(wallet.Wallet.Of(0), 0), Watched(wallet.Wallet.Of(1), 1))
        );
        Assert.All(imported.EnumerateArray(), result => Assert.True(result.GetProperty("success").GetBoolean(), result.ToString()));
        var script = LockingScript.P2wsh(wallet.Wallet.ScriptAt(0, 3).Value.Span);
        await node.MineAsync(1, script.Bytes);
        await node.MineAsync(Maturity, wallet.Signers[0].Script(0, 0).Bytes);
        var to = (await node.CallAsync("", "deriveaddresses", wallet.Wallet.Of(0), new JsonArray(0, 0)))[0].GetString()!;
        var change = (await node.CallAsync("", "deriveaddresses", wallet.Wallet.Of(1), new JsonArray(0, 0)))[0].GetString()!;
        var made = await node.CallAsync(
            "shared",
            "walletcreatefundedpsbt",
            new JsonArray(),
            new JsonArray(new JsonObject { [to] = 0.01m }),
            0,
            new JsonObject { ["includeWatching"] = true, ["changeAddress"] = change },
            true
        );

        var psbt = Psbt.Open(System.Text.Encoding.ASCII.GetBytes(made.GetProperty("psbt").GetString()!)).Value;
        foreach (var signer in wallet.Signers.Take(2))
        {
            var reading = PsbtReading.Of(psbt, wallet.Account(signer)).Value;
            Assert.Equal(1_000_000UL, Satoshi(Assert.Single(reading.Effects).Amount!.Value));
            psbt = psbt.WithSignatures(reading.Parts.Select(signer.Sign)).Value;
        }

        await MinedAsync(psbt.ToTransaction().Value);
    }

    [Fact]
    public async Task A_taproot_output_is_spent_and_mined()
    {
        node.Need();
        using var wallet = new TestWallet(7, BitcoinAccountType.P2tr, coin: 1);
        var (draft, left) = (new PsbtDraft(), 0UL);
        foreach (var block in (await node.MineAsync(2, wallet.Script(0, 5).Bytes)).EnumerateArray())
        {
            // The first transaction of a block pays to whoever mined it.
            var raw = (await node.CallAsync("", "getblock", block.GetString(), 2)).GetProperty("tx")[0].GetProperty("hex").GetString()!;
            var reward = BitcoinTransaction.Parse(Convert.FromHexString(raw)).Value;
            draft.Spend(wallet, 5, new Outpoint(reward.Id, 0), reward.Outputs[0].Amount);
            left += reward.Outputs[0].Amount;
        }

        await node.MineAsync(Maturity, wallet.Script(0, 6).Bytes);
        var psbt = draft.Pay(wallet.Script(0, 7), left / 2).Return(wallet, 1, 0, (left / 2) - 10_000).Build(version: 2);
        var reading = PsbtReading.Of(psbt, wallet.Account.On(BitcoinNetwork.Regtest)).Value;
        await MinedAsync(psbt.WithSignatures(reading.Parts.Select(wallet.Sign)).Value.ToTransaction().Value);
    }

    private static ulong Satoshi(UInt256 amount) => amount.TryToUInt64(out var satoshi) ? satoshi : ulong.MaxValue;

    private static string Text(TestWallet wallet, uint branch) =>
        OutputDescriptor.Of(
            wallet.Account.Type,
            BitcoinNetwork.Regtest,
            wallet.Fingerprint,
            wallet.Account.Path,
            wallet.Account.Key,
            branch
        );

    private static JsonObject Descriptor(TestWallet wallet, uint branch) => Watched(Text(wallet, branch), branch);

    private static JsonObject Watched(string descriptor, uint branch) =>
        new()
        {
            ["desc"] = descriptor,
            ["timestamp"] = "now",
            ["range"] = new JsonArray(0, 20),
            ["watchonly"] = true,
            ["keypool"] = !descriptor.Contains("multi", StringComparison.Ordinal),
            ["internal"] = branch == 1,
        };

    private async Task MinedAsync(BitcoinTransaction transaction)
    {
        var id = (await node.CallAsync("", "sendrawtransaction", Convert.ToHexStringLower(transaction.ToBytes()))).GetString();
        Assert.Equal(transaction.Id.ToString(), id);
        var block = (await node.MineAsync(1, transaction.Outputs[0].Script))[0].GetString();
        var mined = (await node.CallAsync("", "getblock", block, 1)).GetProperty("tx").EnumerateArray().Select(entry => entry.GetString());
        Assert.Contains(id, mined);
    }
}
