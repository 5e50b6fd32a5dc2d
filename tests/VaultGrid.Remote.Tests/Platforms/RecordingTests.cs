using VaultGrid.Chain;
using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.LocalGrid;
using VaultGrid.Model.Effects;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

public sealed class RecordingTests(RegtestNode regtest) : IClassFixture<RegtestNode>
{
    [Fact]
    public async Task A_payment_is_recorded_by_the_platform_that_has_its_chain_and_paid_for_once()
    {
        await using var site = new RemoteSite();
        await using var chain = await LocalChain.StartAsync(site.Folder);
        var node = site.AddNode("alps");
        site.AddPlatform("north");
        var south = site.AddPlatform("south", settings => settings with { Chains = new() { ["local"] = chain.Settings() } });
        _ = site.Emulate(node);
        var device = await site.AddDeviceAsync("laptop", "customer");
        await RemoteSite.ChangeAsync(device, new UserCommand.CreateKey("k"), node.Card).Must();
        var signed = await RemoteSite.SignAsync(device, "k", Payment(0), node.Card).Must();

        Refused(RefusalCode.ChainRefused, await device.Platforms.RecordAsync(signed.Chain, signed.Transaction!));
        await chain.FundAsync(
            EthereumAddress.Of((await device.DeriveAsync(await device.FindAsync("k").Must(), FirstAccount).Must()).PublicKey),
            2_000_000_000_000_000_000
        );
        var receipt = await device.Platforms.RecordAsync(signed.Chain, signed.Transaction!).Must();

        Assert.Equal((await chain.Client.StatusAsync(Hash256.Parse(receipt.Transaction)).Must()).Receipt!.BlockNumber, receipt.Block);
        Assert.Equal(receipt.Block, (await device.Platforms.RecordAsync(signed.Chain, signed.Transaction!).Must()).Block);
        Assert.Contains(device.Home.History.Entries(), entry => (entry.Where, entry.Id) == ("south", receipt.Transaction));
        Assert.Equal(
            1,
            (await device.Platforms.StatementAsync(south.Home.Card, DateTimeOffset.UtcNow).Must()).Days.Sum(day =>
                (int)day.Usage.Recordings
            )
        );
    }

    [Theory]
    [InlineData(1, "m/84'/1'/0'"), InlineData(3, "m/86/1/0")]
    public async Task A_PSBT_is_signed_by_a_whole_key_or_by_shares_and_a_Bitcoin_node_takes_it(int holders, string at)
    {
        regtest.Need();
        var chain = new ChainSettings
        {
            Network = BitcoinNetwork.Regtest,
            Addresses = 4,
            Timeout = TimeSpan.FromSeconds(90),
            Nodes = [new() { Url = regtest.Url, CredentialsFile = regtest.CookieFile }],
        };
        await using var site = new RemoteSite();
        NodeCard[] nodes = [.. Enumerable.Range(1, holders).Select(number => site.AddNode($"node-{number}").Card)];
        site.AddPlatform("north", settings => settings with { Chains = new() { ["regtest"] = chain } });
        foreach (var node in site.Nodes)
            _ = site.Emulate(node);
        var device = await site.AddDeviceAsync("laptop", "customer");
        UserCommand make =
            holders == 1
                ? new UserCommand.CreateKey("k")
                : new UserCommand.GenerateKey("k", SigningAlgorithm.Taproot, 2, [.. nodes.Select(node => node.Identity)]);
        await RemoteSite.ChangeAsync(device, make, nodes).Must();
        var (path, stranger) = (DerivationPath.Parse(at).Value, LockingScript.P2wsh([0x51]));
        var account = await device.DeriveAsync(await device.FindAsync("k").Must(), path).Must();
        for (var index = 0u; index < 2; index++)
            await regtest.MineAsync(1, BitcoinAccount.TypeOf(path)!.Value.ScriptOf(account.Derive(0, index).Value.PublicKey).Bytes);
        await regtest.MineAsync(100, stranger.Bytes);
        using var client = new BitcoinChain(chain);
        var sweep = await client.PrepareSweepAsync(BitcoinAccount.Of(path, account).Value, stranger, FeeRate.PerVByte(20)).Must();

        var signed = await RemoteSite
            .SignAsync(device, "k", new Signable(SigningAlgorithm.BitcoinTransaction, path, sweep.Psbt.ToBytes(), account), nodes)
            .Must();
        var receipt = await device.Platforms.RecordAsync("bitcoin:regtest", signed.Transaction!).Must();

        Assert.Equal(2, signed.Parts.Count);
        Assert.Equal(receipt.Transaction, (await regtest.CallAsync("", "getrawmempool"))[0].GetString());
    }
}
