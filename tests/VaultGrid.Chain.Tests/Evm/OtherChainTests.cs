using System.Text.Json.Nodes;
using VaultGrid.Crypto;

namespace VaultGrid.Chain.Tests;

public sealed class OtherChainTests(AnvilFixture anvil) : EvmTest(anvil)
{
    private const string Block = "eth_getBlockByNumber",
        Proof = "eth_getProof";
    private const ulong FalseNonce = 9;

    [Fact]
    public async Task A_foreign_header_does_not_keep_a_false_nonce_from_being_found_out()
    {
        var receipt = await MinedAsync(await PaymentAsync());
        var client = await ThroughAsync(1);
        Nodes[0].Lie(Block, With("withdrawalsRoot", null));

        await client.HeaderAsync().Refused(RefusalCode.ChainProof, "its format isn't Ethereum's");
        Assert.Equal(1UL, await client.VerifyNonceAsync(Payer, FalseNonce).Value());
        Assert.Equal(receipt.BlockHash, await client.BlockHashAsync(receipt.BlockNumber).Value());
    }

    [Theory]
    [InlineData(null)]
    [InlineData("0x0000000000000000000000000000000000000000000000000000000000000000")]
    [InlineData("0x56e81f171bcc55a6ff8345e692c0f86e5b48e01b996cadc001622fb5e363b421")]
    public async Task On_a_chain_without_a_state_root_the_reported_nonce_stands(string? root)
    {
        var client = await ThroughAsync(1);
        Nodes[0].Lie(Block, With("stateRoot", root));

        Assert.Equal(3UL, await client.VerifyNonceAsync(Payer, 3).Value());
    }

    [Fact]
    public async Task A_node_cannot_claim_another_trie_once_a_proof_has_held()
    {
        var (seasoned, fresh) = (await ThroughAsync(1), await ThroughAsync(1));
        await seasoned.VerifyNonceAsync(Payer, 0).Value();
        Nodes[0].Lie(Proof, With("accountProof", new JsonArray("0x0a0b")));

        await seasoned.VerifyNonceAsync(Payer, FalseNonce).Refused(RefusalCode.ChainProof, "node 1");
        Assert.Equal(FalseNonce, await fresh.VerifyNonceAsync(Payer, FalseNonce).Value());
    }

    [Fact]
    public async Task A_proof_that_begins_at_the_state_root_and_breaks_off_is_a_forgery()
    {
        var client = await ThroughAsync(1);
        Nodes[0].Lie(Block, With("withdrawalsRoot", null));
        Nodes[0].Lie(Proof, proof => With("accountProof", new JsonArray(proof!["accountProof"]![0]!.DeepClone()))(proof));

        await client.VerifyNonceAsync(Payer, FalseNonce).Refused(RefusalCode.ChainProof);
    }

    [Theory]
    [InlineData("finalized block not found")]
    [InlineData("Unknown block")]
    [InlineData("invalid argument 0: hex string without 0x prefix")]
    [InlineData(null)]
    public async Task A_missing_finalised_block_is_told_with_the_way_out(string? error)
    {
        var (client, counting) = (await ThroughAsync(1), await ThroughAsync(1, settings => settings.Confirmations = 1));
        Nodes[0].On(Block, call => error is null ? call.AnswerAsync(null) : call.FailAsync(-32000, error));

        await client.FinalHeightAsync().Refused(RefusalCode.ChainUnknown, "set Confirmations");
        Assert.Equal(await Client.HeightAsync().Value(), await counting.FinalHeightAsync().Value());
    }

    [Fact]
    public async Task Finality_that_stays_at_the_first_block_is_told_once_the_chain_is_no_longer_young()
    {
        var client = await ThroughAsync(1);
        Nodes[0].Lie(Block, With("number", "0x0"));
        Nodes[0].Lie("eth_blockNumber", _ => "0x80");
        Assert.Equal(0UL, await client.FinalHeightAsync().Value());

        Nodes[0].Lie("eth_blockNumber", _ => "0x81");
        await client.FinalHeightAsync().Refused(RefusalCode.ChainUnknown, "none of 129 blocks): if the chain has none, set Confirmations");
    }

    [Fact]
    public async Task Pruned_state_is_told_as_such()
    {
        var old = await Client.HeightAsync().Value();
        await Local.MineAsync(140);

        await Client.NonceAsync(Payer, BlockTag.At(old)).Refused(RefusalCode.ChainRefused, $"it doesn't have the state of block {old}");
    }

    [Theory]
    [InlineData("missing trie node 5a1b (path ) state 0x5a1b is not available")]
    [InlineData("No state available for block 0x5a1b")]
    [InlineData("World state unavailable")]
    public async Task A_node_without_the_newest_state_is_worth_asking_again(string words)
    {
        var client = await ThroughAsync(1);
        Nodes[0].Fail("eth_getBalance", -32000, words);

        await client.BalanceAsync(Payer).Refused(RefusalCode.ChainUnavailable, "it doesn't have the newest state yet");
    }

    [Theory]
    [InlineData("0x60006000fd", RefusalCode.ChainReverted)]
    [InlineData("0xfe", RefusalCode.ChainReverted)]
    [InlineData("0x01", RefusalCode.ChainReverted)]
    [InlineData("0x0c", RefusalCode.ChainReverted)]
    [InlineData("0x00", RefusalCode.ChainUnknown)]
    [InlineData("0x", RefusalCode.ChainUnknown)]
    public async Task A_token_that_gives_no_balance_is_told_from_a_node_that_fails(string code, RefusalCode expected)
    {
        await Local.CallAsync("anvil_setCode", Payee.ToString(), code);

        await Client.BalanceAsync(Payer, new Asset("GONE", 6, Payee)).Refused(expected);
    }

    [Fact]
    public async Task A_revert_that_comes_as_a_result_is_not_read_as_a_balance()
    {
        var client = await ThroughAsync(1);
        Nodes[0].Lie("eth_call", _ => Hex.Encode(Abi.Call(new("Error(string)"), "paused")));

        await client.BalanceAsync(Payer, new Asset("USDC", 6, Payee)).Refused(RefusalCode.ChainReverted, "paused");
    }
}
