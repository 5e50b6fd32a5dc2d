using System.Text.Json.Nodes;

namespace VaultGrid.Dpk.Tests;

public sealed class PrivateNetworkTests(Site site) : IClassFixture<Site>
{
    [Fact]
    public async Task Transaction_is_done_at_its_confirmations_although_no_block_is_finalized()
    {
        await using var node = await NodeProxy.StartAsync(site.Chain.Url);
        node.On("eth_getBlockByNumber", call =>
            $"{call.Parameters[0]}" is "finalized" or "safe" ? call.FailAsync(-39001, "Unknown block") : call.PassAsync()
        );

        // Blocks come only when the sender asks for the height.
        node.On("eth_blockNumber", async call =>
        {
            await site.Chain.MineAsync();
            await call.PassAsync();
        });
        var network = site.Network with { Nodes = [node.Url], Reading = RegistryReading.Full, Confirmations = 5 };
        using var registry = new KeyRegistry(network);
        using var sender = new TransactionSender(registry.Chain, site.Owner);
        var hash = default(Hash256);
        node.On("eth_sendRawTransaction", call =>
        {
            hash = EthereumTransaction.DecodeSigned(Hex.Decode((string)call.Parameters[0]!)).Value.Hash;
            return call.PassAsync();
        });

        Assert.Null((await sender.SendAsync(site.Contract.PayFee(DeviceId.NewUuid(), site.Owner.Address, 1), InTime)).Refusal);
        Assert.InRange((await site.Chain.Client.StatusAsync(hash)).Value.Confirmations, 5ul, ulong.MaxValue);
    }

    [Fact]
    public async Task Light_reading_of_an_unknown_header_format_names_the_way_out()
    {
        var device = await site.ListedAsync();
        await using var node = await NodeProxy.StartAsync(site.Chain.Url);
        node.Lie("eth_getBlockByNumber", block =>
        {
            block!["extraData"] = JsonValue.Create("0xc101");
            return block;
        });
        var network = site.Network with { Nodes = [node.Url, new Uri(node.Url, "/?second")] };
        using var light = new KeyRegistry(network);
        using var full = new KeyRegistry(network with { Reading = RegistryReading.Full });

        Assert.Contains("choose the reading 'full'", Refused(RefusalCode.ChainProof, await light.LookupAsync(device.Id)));
        Assert.Equal(device.PublicKey, (await full.LookupAsync(device.Id)).Value);
    }
}
