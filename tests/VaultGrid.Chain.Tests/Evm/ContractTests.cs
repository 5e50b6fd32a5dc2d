using System.Text.Json.Nodes;
using VaultGrid.Crypto;

namespace VaultGrid.Chain.Tests;

public sealed class ContractTests(AnvilFixture anvil) : EvmTest(anvil)
{
    [Fact]
    public void Nested_arguments_are_encoded_as_ethers_does()
    {
        var data = Abi.Call(
            new("f(uint8,(address,bool),(string,bytes)[],bytes32,uint256[])"),
            7UL,
            AbiArgument.Tuple(EthereumAddress.Parse("0x70997970C51812dc3A010C7d01b50e0d17dc79C8").Value, true),
            AbiArgument.Array(AbiArgument.Tuple("Zürich", new byte[33]), AbiArgument.Tuple("", new byte[32])),
            Abi.Word(9UL),
            AbiArgument.Array()
        );

        // Of Interface.encodeFunctionData in ethers 6.15.
        Assert.Equal("0x388145a00257bc32dee6a314ff7b7da3ced03ea1b449f4b247b0d60505168d11", Hex.Encode(Keccak256.Hash(data)));
        Assert.Throws<ArgumentException>(() => Abi.Call(new("f(uint8)"), 256UL));
    }

    [Fact]
    public async Task Tokens_are_paid_and_swept_and_the_log_says_so()
    {
        var token = await TokenAsync(5_000_000);
        var contract = token.Contract!.Value;
        Assert.Equal(token, await Client.TokenAsync(contract).Value());
        var receipt = await MinedAsync(
            Sign((await Client.PrepareAsync(EvmCall.Transfer(Payer, Payee, token, 1_500_000), 0).Value()).Transaction)
        );
        Assert.Equal(1_500_000UL, Erc20.Paid(receipt, contract, Payer, Payee));
        Assert.Equal(0UL, Erc20.Paid(receipt, Payee, Payer, Payee));

        // The payee spends everything between the estimate and the block, which makes the transfer dearer.
        var sweep = await Client.PrepareSweepAsync(Payer, Payee, token, 1).Value();
        await Local.CallAsync(
            "anvil_setStorageAt",
            contract.ToString(),
            StorageSlot.OfMapping(StorageSlot.At(0), Abi.Word(Payee)).ToString(),
            default(Hash256).ToString()
        );
        Assert.True((await MinedAsync(Sign(sweep.Transaction))).Succeeded);
        Assert.Equal(3_500_000UL, await Client.BalanceAsync(Payee, token).Value());
        Assert.False((await MinedAsync(Sign(sweep.WithNonce(2).Transaction))).Succeeded);
    }

    [Fact]
    public async Task A_transfer_that_would_not_pay_what_is_meant_is_refused()
    {
        var (token, client) = (await TokenAsync(5_000_000), await ThroughAsync(1));
        await Transfer(token, 6_000_000).Refused(RefusalCode.ChainFunds, "has 5 USDC and needs 6 USDC");
        await Transfer(token with { Decimals = 18 }, 1).Refused(RefusalCode.ChainMismatch, "has 6 decimals");
        await Transfer(token with { Contract = Payee }, 1).Refused(RefusalCode.ChainUnknown, "check that the contract is at that address");

        TransfersReturn(default(Hash256).ToString());
        await Transfer(token, 1).Refused(RefusalCode.ChainReverted, "false");
        TransfersReturn("0x");
        await Transfer(token, 1).Value();

        Task<Outcome<PreparedTransaction>> Transfer(Asset asset, ulong amount) =>
            client.PrepareAsync(EvmCall.Transfer(Payer, Payee, asset, amount), 0);
        void TransfersReturn(string result) =>
            Nodes[0].On("eth_call", call => call.Parameters[0]!["from"] is null ? call.PassAsync() : call.AnswerAsync(result));
    }

    [Fact]
    public async Task A_simulation_gives_the_contracts_reason()
    {
        var (token, client) = (await TokenAsync(5), await ThroughAsync(1));
        await Client
            .PrepareAsync(EvmCall.Transfer(Payer, default, token, 1), 0)
            .Refused(RefusalCode.ChainReverted, "fail: nobody owns the zero address");
        await Client
            .EstimateAsync(EvmCall.Transfer(Payer, Payee, token, 9))
            .Refused(RefusalCode.ChainReverted, $"ERC20InsufficientBalance({Payer}, 5, 9)");
        await Client
            .CallAsync(new(token.Contract, Abi.Call(new("mint(address,uint256)"), Payer, UInt256.MaxValue)))
            .Refused(RefusalCode.ChainReverted, "a number overflows");

        // As Nethermind writes it.
        var paused = new AbiFunction("Paused(string)");
        Nodes[0]
            .On("eth_call", call =>
                call.FailAsync(-32015, "VM execution error.", $"Reverted {Hex.Encode(Abi.Call(paused, "today\e[2J"))}")
            );
        var refusal = await client.CallAsync(new(Payee) { Errors = [paused] }).Refused(RefusalCode.ChainReverted, "Paused(today");
        Assert.DoesNotContain('\e', refusal.Detail);
    }

    [Fact]
    public async Task Logs_come_whole_in_pages_as_small_as_the_strictest_node_wants()
    {
        var (token, client) = (await TokenAsync(5), await ThroughAsync(2));
        for (var amount = 1UL; amount <= 6; amount++)
            await Local.MintAsync(token, Payee, amount);
        Nodes[0]
            .On("eth_getLogs", async call =>
                await (
                    (await call.AskNodeAsync())["result"]!.AsArray().Count > 2
                        ? call.FailAsync(-32005, "query returned more than 2 results")
                        : call.PassAsync()
                )
            );

        var (filter, height, found) = (
            Erc20.TransfersTo([token.Contract!.Value], Payee),
            await Client.HeightAsync().Value(),
            new List<EventLog>()
        );
        for (var next = 0UL; next <= height; )
        {
            var page = await client.LogsAsync(filter, next, ulong.MaxValue).Value();
            Assert.InRange(page.Through, next, height);
            found.AddRange(page.Logs);
            next = page.Through + 1;
        }

        Assert.Equal([1UL, 2UL, 3UL, 4UL, 5UL, 6UL], found.Select(log => Erc20.TransferOf(log)!.Amount));
        Assert.Equal(height, (await client.LogsAsync(filter, height + 1, ulong.MaxValue).Value()).Through);
        Nodes[0].Lie("eth_getLogs", _ => new JsonArray());
        await client.LogsAsync(filter, height, height).Refused(RefusalCode.ChainDisputed);
    }
}
