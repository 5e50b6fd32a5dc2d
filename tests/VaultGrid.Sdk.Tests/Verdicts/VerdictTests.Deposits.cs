using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Sdk.Tests;

// Deposits on anvil.
public sealed partial class VerdictTests
{
    [Fact]
    public async Task Deposit_is_confirmed_once_and_no_forgery_of_it_is()
    {
        var account = await grid.OpenAsync();
        var expected = await AddressAsync(account);
        var imitation = await Chain.DeployTokenAsync("USDC", 6, Cancel);
        var fake = await Chain.MintAsync(imitation, EthereumAddress.Parse(expected.Address).Value, 2_500_000, Cancel);
        await Chain.MintAsync(Usdc, EthereumAddress.Parse(expected.Address).Value, 2_500_000, Cancel);
        await SendAsync(expected.Address, 1_500_000_000_000_000_000);
        var deposits = await DepositsAsync(account.Name, 2, MineAsync);
        var (coin, token) = (deposits.Single(one => one.Contract is null), deposits.Single(one => one.Contract is not null));
        using var both = OnAnvil();

        foreach (var deposit in deposits)
        {
            var transfer = Assert.Single((await both.ExpectAsync(Confirmed, deposit, expected)).Transfers);
            Assert.Equal($"deposit/eip155:31337/{deposit.Hash}/{deposit.Position}", transfer);
            await both.ExpectAsync(Confirmed, deposit with { Units = null, Decimals = null }, expected);

            var other = NewAddress();
            await both.ExpectAsync(Contradicted, deposit, new(other));
            await both.ExpectAsync(Contradicted, deposit with { Address = other }, new(other));
            DepositStatus[] forged =
            [
                deposit with
                {
                    Chain = "eip155:1",
                },
                deposit with
                {
                    Address = other,
                },
                deposit with
                {
                    Amount = "25",
                    Units = null,
                },
                deposit with
                {
                    Amount = "25",
                },
                deposit with
                {
                    Units = "1",
                },
                deposit with
                {
                    Decimals = 2,
                },
                deposit with
                {
                    Asset = deposit == coin ? "USDC" : "ETH",
                },
                deposit with
                {
                    Hash = NoHash,
                },
                deposit with
                {
                    Hash = null,
                },
                deposit with
                {
                    Position = "log 1",
                },
                deposit with
                {
                    Position = "call 1",
                },
                deposit with
                {
                    Position = $"balance in block {deposit.Block}",
                    Hash = null,
                },
                deposit with
                {
                    BlockHash = NoHash,
                },
                deposit with
                {
                    Block = -1,
                },
                deposit with
                {
                    Block = (long)fake.BlockNumber,
                    BlockHash = $"{fake.BlockHash}",
                },
            ];
            foreach (var forgery in forged)
                await both.ExpectAsync(Contradicted, forgery, expected);
            await both.ExpectAsync(Pending, deposit with { Block = 1_000_000 }, expected);
            await both.ExpectAsync(Unprovable, deposit with { State = DepositStates.Seen }, expected);

            both.Booked.Add(transfer);
            await both.ExpectAsync(Contradicted, deposit with { Id = "another" }, expected);
            await both.ExpectAsync(Contradicted, deposit with { Hash = $"0x{deposit.Hash![2..].ToUpperInvariant()}" }, expected);
        }

        both.Booked.Clear();
        var imitated = token with { Hash = $"{fake.Transaction}", Block = (long)fake.BlockNumber, BlockHash = $"{fake.BlockHash}" };
        await both.ExpectAsync(Contradicted, imitated, expected);
        await both.ExpectAsync(Contradicted, imitated with { Contract = imitation.ContractAddress }, expected);
        await both.ExpectAsync(Unprovable, imitated with { Contract = imitation.ContractAddress, Asset = "OTHER" }, expected);
        await both.ExpectAsync(Unprovable, coin, expected with { GasAccount = Customer });

        using var patient = OnAnvil(settings => settings.Confirmations = 1000);
        await patient.ExpectAsync(Pending, coin, expected);
        using var misplaced = OnAnvil(settings => settings.ChainId = 5);
        await misplaced.ExpectAsync(Pending, coin with { Chain = "eip155:5" }, expected);
        await using var proxy = await NodeProxy.StartAsync(Chain.Url);
        proxy.IsDown = true;
        using var alone = OnAnvil(settings => settings.Nodes[0].Url = proxy.Url);
        await alone.ExpectAsync(Pending, coin, expected);
    }

    [Fact]
    public async Task Coin_from_a_contract_counts_once_by_its_trace_or_by_the_balance()
    {
        var account = await grid.OpenAsync();
        var expected = await AddressAsync(account);

        // CALL(gas, the address, 1 wei, no data), twice. The second contract reverts afterwards.
        var pay = $"6000600060006000600173{expected.Address[2..]}5af150";
        var (forwarder, reverter) = (NewAddress(), NewAddress());
        await Chain.CallAsync("anvil_setCode", forwarder, $"0x{pay}{pay}00");
        await Chain.CallAsync("anvil_setCode", reverter, $"0x{pay}60006000fd");
        await SendAsync(reverter, 1);
        var failed = await Chain.CallAsync("eth_getBlockByNumber", "latest", false);
        await SendAsync(forwarder, 2);
        var calls = await DepositsAsync(account.Name, 2, MineAsync);
        var balance = calls[0] with
        {
            Hash = null,
            Position = $"balance in block {calls[0].Block}",
            Amount = "0.000000000000000002",
            Units = "2",
        };
        var tooMuch = balance with { Amount = "0.000000000000000003", Units = "3" };
        var undone = calls[0] with
        {
            Position = "call 1",
            Hash = failed.GetProperty("transactions")[0].GetString(),
            Block = Convert.ToInt64(failed.GetProperty("number").GetString(), 16),
            BlockHash = failed.GetProperty("hash").GetString()!,
        };

        using var tracing = OnAnvil();
        Assert.Equal(2, (await tracing.ExpectAsync(Confirmed, balance, expected)).Transfers.Count);
        await tracing.ExpectAsync(Contradicted, tooMuch, expected);
        await tracing.ExpectAsync(Contradicted, undone, expected);
        await tracing.ExpectAsync(Contradicted, undone with { Position = "value", Address = reverter }, new(reverter));
        foreach (var call in calls)
        {
            tracing.Booked.UnionWith((await tracing.ExpectAsync(Confirmed, call, expected)).Transfers);
            await tracing.ExpectAsync(Contradicted, balance, expected);
        }

        await using var proxy = await NodeProxy.StartAsync(Chain.Url);
        proxy.Fail("debug_traceBlockByHash", -32601, "the method debug_traceBlockByHash does not exist/is not available");
        using var forbidden = OnAnvil(settings => settings.Nodes[0].Url = proxy.Url);
        await forbidden.ExpectAsync(Pending, calls[0], expected);

        using var untraced = OnAnvil(settings => (settings.Traces, settings.Nodes[0].Url) = (false, proxy.Url));
        await untraced.ExpectAsync(Unprovable, calls[0], expected);
        await untraced.ExpectAsync(Contradicted, tooMuch, expected);
        await untraced.ExpectAsync(Contradicted, undone, expected);
        untraced.Booked.UnionWith((await untraced.ExpectAsync(Confirmed, balance, expected)).Transfers);
        await untraced.ExpectAsync(Contradicted, balance with { Hash = calls[0].Hash, Position = "call 1" }, expected);
    }

    [Fact]
    public async Task Coin_beside_all_calls_is_confirmed_by_its_blocks_balance_and_not_without_a_block()
    {
        var expected = await AddressAsync(await grid.OpenAsync());
        await Chain.MineAsync(1, Cancel);
        var block = await Chain.Client.HeightAsync(Cancel).Must();
        await Chain.FundAsync(EthereumAddress.Parse(expected.Address).Value, 5, Cancel);
        await MineAsync(3);
        var bridged = new DepositStatus
        {
            Id = "bridged",
            Account = "any",
            Chain = "eip155:31337",
            State = DepositStates.Final,
            Address = expected.Address,
            Asset = "ETH",
            Amount = "0.000000000000000005",
            Position = $"balance in block {block}",
            Block = (long)block,
            BlockHash = $"{await Chain.Client.BlockHashAsync(block, Cancel).Must()}",
            BlockTime = default,
            Seen = default,
            Changed = default,
        };

        using var both = OnAnvil();
        await both.ExpectAsync(Contradicted, bridged with { Amount = "0.000000000000000006" }, expected);
        await both.ExpectAsync(Unprovable, bridged with { Position = "unexplained balance 1" }, expected);
        both.Booked.UnionWith((await both.ExpectAsync(Confirmed, bridged, expected)).Transfers);
        await both.ExpectAsync(Contradicted, bridged with { Id = "again" }, expected);
    }

    [Fact]
    public async Task A_strangers_missing_receipt_and_a_bootloaders_frames_change_no_verdict()
    {
        var account = await grid.OpenAsync();
        var expected = await AddressAsync(account);
        await Chain.AutomineAsync(false, Cancel);
        foreach (var to in (string[])[expected.Address, NewAddress()])
            await Chain.CallAsync(
                "eth_sendTransaction",
                new JsonObject
                {
                    ["from"] = Customer,
                    ["to"] = to,
                    ["value"] = "0x7",
                }
            );
        var paid = Assert.Single(await DepositsAsync(account.Name, 1, MineAsync));
        await using var proxy = await NodeProxy.StartAsync(Chain.Url);
        using var both = OnAnvil(settings => settings.Nodes[0].Url = proxy.Url);

        proxy.Lie("debug_traceBlockByHash", traces =>
        {
            foreach (var trace in traces!.AsArray())
                trace!["result"] = JsonNode.Parse(
                    $$"""{"type":"call","from":"0x{{0:x40}}","to":"0x{{0x8001:x40}}","calls":[{{trace["result"]}}]}"""
                );
            return traces;
        });
        await both.ExpectAsync(Contradicted, paid with { Position = "call 1" }, expected);

        proxy.Lie("eth_getBlockReceipts", receipts => new JsonArray(receipts![0]!.DeepClone()));
        proxy.Lie("eth_getTransactionReceipt", _ => null);
        await both.ExpectAsync(Confirmed, paid, expected);
    }

    [Fact]
    public async Task Loss_is_confirmed_when_another_block_is_final_in_its_place()
    {
        await SendAsync(NewAddress(), 1);
        var height = await Chain.Client.HeightAsync(Cancel).Must();
        var booked = new PaymentBlock((long)height, $"{await Chain.Client.BlockHashAsync(height, Cancel).Must()}");
        using var both = OnAnvil();
        await Chain.ReorganiseAsync(1, Cancel);
        await both.ExpectLossAsync(Pending, booked);

        await MineAsync(3);
        await both.ExpectLossAsync(Confirmed, booked);
        await both.ExpectLossAsync(Contradicted, booked with { Hash = $"{await Chain.Client.BlockHashAsync(height, Cancel).Must()}" });
    }
}
