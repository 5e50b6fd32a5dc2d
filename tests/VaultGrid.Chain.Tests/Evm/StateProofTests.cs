using VaultGrid.Crypto;

namespace VaultGrid.Chain.Tests;

public sealed class StateProofTests(AnvilFixture anvil) : EvmTest(anvil)
{
    private Hash256 PayersTokens => StorageSlot.OfMapping(StorageSlot.At(0), Abi.Word(Payer));

    [Fact]
    public async Task Accounts_and_storage_are_proven_and_so_is_their_absence()
    {
        var token = (await TokenAsync(77)).Contract!.Value;
        var proven = await Client.ProveAsync(token, [PayersTokens, StorageSlot.At(99)]).Value();
        Assert.Equal([Abi.Word(77UL), default], proven.Values);
        Assert.Equal(proven.Values[0], await Client.StorageAsync(token, PayersTokens).Value());
        Assert.Equal(Keccak256.Hash(await Client.CodeAsync(token).Value()), proven.CodeHash.ToArray());
        Assert.Equal(Ether, (await Client.ProveAsync(Payer, []).Value()).Balance);
        var nobody = await Client.ProveAsync(Payee, [StorageSlot.At(0)]).Value();
        Assert.Equal((UInt256.Zero, default(Hash256)), (nobody.Balance, nobody.Values[0]));

        await Local.MineAsync(2);
        Assert.Equal(proven.Header, await Client.HeaderAsync(BlockTag.Finalized).Value());
        Assert.Equal(proven.Values[0], (await Client.ProveAsync(token, [PayersTokens], proven.Header).Value()).Values[0]);
        await Client.HeaderAsync(BlockTag.At(1_000_000)).Refused(RefusalCode.ChainUnknown);
    }

    [Fact]
    public async Task Every_slot_of_a_trie_with_branches_and_extensions_is_proven()
    {
        // Creation code that stores n in slot n, from 200 down to 1.
        var contract = (await Local.TransactAsync(new EvmCall(null, Hex.Decode("0x60c85b808055600190038060025700")))).Contract!.Value;
        var numbers = Enumerable.Range(0, 400).Select(number => (ulong)number).ToList();
        var proven = await Client.ProveAsync(contract, [.. numbers.Select(number => StorageSlot.Plus(default, number))]).Value();
        Assert.Equal(numbers.Select(number => Abi.Word(number <= 200 ? number : 0)), proven.Values);
    }

    [Theory, InlineData("value"), InlineData("leaf"), InlineData("absence"), InlineData("account"), InlineData("past")]
    public async Task A_forged_proof_is_refused_and_another_node_is_asked(string forged)
    {
        var (token, alone, both) = ((await TokenAsync(0x77)).Contract!.Value, await ThroughAsync(1), await ThroughAsync(2));
        var beforeMinting = BlockTag.At(await Client.HeightAsync().Value() - 1);
        Nodes[0]
            .On("eth_getProof", async call =>
            {
                if (forged == "past")
                    call.Parameters[2] = beforeMinting.ToString();
                var answer = (await call.AskNodeAsync())["result"]!.DeepClone();
                var slot = answer["storageProof"]![0]!;
                var path = (forged == "account" ? answer["accountProof"] : slot["proof"])!.AsArray();
                slot["value"] = forged is "value" or "leaf" ? "0x78" : "0x0";
                if (forged == "leaf")
                    path[^1] = $"{path[^1]!.ToString()[..^2]}78";
                if (forged is "absence" or "account")
                    path.RemoveAt(path.Count - 1);
                await call.AnswerAsync(answer);
            });

        await alone.ProveAsync(token, [PayersTokens]).Refused(RefusalCode.ChainProof, "node 1");
        Assert.Equal(Abi.Word(0x77UL), (await both.ProveAsync(token, [PayersTokens]).Value()).Values[0]);
        Assert.Equal(2, Nodes[0].CountOf("eth_getProof"));
    }

    [Fact]
    public async Task A_node_that_mines_during_every_proof_of_its_newest_block_proves_it_afterwards()
    {
        var client = await ThroughAsync(1);
        Nodes[0]
            .On("eth_getProof", async call =>
            {
                if (call.Parameters[2]!.ToString() == BlockTag.At(await Client.HeightAsync().Value()).ToString())
                {
                    await Local.TransactAsync(new EvmCall(Payee) { Value = 1UL });
                    call.Parameters[2] = BlockTag.Latest.ToString();
                }

                await call.PassAsync();
            });

        Assert.Equal(Ether, (await client.ProveAsync(Payer, []).Value()).Balance);
    }

    [Fact]
    public async Task A_node_whose_state_is_ahead_of_its_newest_header_is_given_a_moment()
    {
        var (client, headers) = (await ThroughAsync(1), 0);
        await Local.CallAsync("anvil_setBalance", Payee.ToString(), "0x7");
        Nodes[0]
            .On("eth_getBlockByNumber", async call =>
            {
                // The header is the same when it is first read after the proof.
                if (Nodes[0].CountOf("eth_getProof") > 0 && ++headers == 2)
                    await Local.MineAsync();
                await call.PassAsync();
            });

        Assert.Equal(7UL, (await client.ProveAsync(Payee, []).Value()).Balance);
    }

    [Fact]
    public async Task A_header_with_another_state_root_under_the_true_hash_is_refused()
    {
        var client = await ThroughAsync(1);
        Nodes[0].Lie("eth_getBlockByNumber", With("stateRoot", Abi.Word(1UL).ToString()));
        await client.HeaderAsync().Refused(RefusalCode.ChainProof, "header");
    }
}
