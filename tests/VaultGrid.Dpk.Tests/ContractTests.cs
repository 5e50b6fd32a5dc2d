using System.Text.Json.Nodes;
using VaultGrid.Chain.Evm;

namespace VaultGrid.Dpk.Tests;

public sealed class ContractTests(Site site) : IClassFixture<Site>
{
    private static readonly Lazy<Task<JsonNode>> Compiled = new(async () =>
    {
        var result = await NodeScripts.RunAsync("dpk-contract.mjs", "--print").WaitAsync(Patience * 2);
        Assert.True(result.ExitCode == 0, result.Error);
        return JsonNode.Parse(result.Output)!;
    });

    private static readonly DevicePublicKey Key = DeviceKeys.Generate().Public,
        OtherKey = DeviceKeys.Generate().Public;

    private RegistryContract Contract => site.Contract;

    private EthereumAddress Owner => site.Owner.Address;

    [Theory, InlineData("bin"), InlineData("abi.json")]
    public async Task What_is_committed_is_what_the_source_compiles_to(string ending) =>
        Assert.Equal(
            (string?)(await Compiled.Value)[ending],
            File.ReadAllText(Repository.PathOf("src", "addons", "dpk", "VaultGrid.Dpk", "Contract", $"KeyRegistry.{ending}"))
        );

    [Fact]
    public async Task Every_function_is_open_to_exactly_those_who_may_call_it()
    {
        var (listed, funded, pending, fresh) = (await site.ListedAsync(), await FundedAsync(), await FundedAsync(), DeviceId.NewUuid());
        var (successor, stranger) = (NewAddress(), NewAddress());
        await site.DoAsync(pending.Wallet, Contract.AddClient(pending.Id, Key, pending.Token));
        await site.DoAsync(Owner, Contract.TransferOwnership(successor));
        EthereumAddress[] everybody = [Owner, successor, listed.Wallet, funded.Wallet, pending.Wallet, stranger];
        Dictionary<string, (EvmCall Call, EthereumAddress[] Allowed, string Error)> functions = new()
        {
            ["acceptOwnership"] = (Contract.AcceptOwnership(), [successor], "NotSuccessor"),
            ["addClient"] = (Contract.AddClient(funded.Id, Key, funded.Token), [funded.Wallet], "NotHolder"),
            ["approveClient"] = (Contract.ApproveClient(pending.Token, pending.Id, Key.Hash), [Owner], "NotOwner"),
            ["delegateClient"] = (Contract.DelegateClient(fresh.Hash, fresh, listed.Id, 0), [Owner], "NotOwner"),
            ["fundClient"] = (Contract.FundClient(fresh.Hash, fresh, stranger, 0, 0), [Owner], "NotOwner"),
            ["payFee"] = (Contract.PayFee(fresh, stranger, 0), everybody, ""),
            ["revokeClient"] = (Contract.RevokeClient(listed.Id), [Owner, listed.Wallet], "NotHolder"),
            ["rotateClient"] = (Contract.RotateClient(listed.Id, Key), [listed.Wallet], "NotHolder"),
            ["storePKMKey"] = (Contract.StoreManagerKey(Key.Agreement), [Owner], "NotOwner"),
            ["transferOwnership"] = (Contract.TransferOwnership(stranger), [Owner], "NotOwner"),
        };

        var abi = JsonNode.Parse((string)(await Compiled.Value)["abi.json"]!)!.AsArray();
        Assert.Equal(
            abi.Where(item => $"{item!["type"]}" == "function" && $"{item["stateMutability"]}" != "view")
                .Select(item => $"{item!["name"]}"),
            functions.Keys
        );
        foreach (var (call, allowed, error) in functions.Values)
        {
            foreach (var caller in allowed)
                Assert.Null((await site.Chain.Client.CallAsync(call with { From = caller })).Refusal);
            foreach (var caller in everybody.Except(allowed))
                await RevertsAsync(error, caller, call);
        }
    }

    [Fact]
    public async Task A_front_runner_who_is_mined_first_neither_takes_nor_blocks_a_token()
    {
        var (device, runner) = (await FundedAsync(), await FundedAsync());
        await site.Chain.AutomineAsync(false);
        var honest = await PoolAsync(device.Wallet, Contract.AddClient(device.Id, Key, device.Token), gwei: 5);
        var ahead = await PoolAsync(runner.Wallet, Contract.AddClient(device.Id, OtherKey, device.Token), gwei: 50);
        await site.Chain.MineAsync();
        await site.Chain.AutomineAsync(true);

        Assert.Equal("0x0 0x0", await PlaceAndStatusAsync(ahead));
        Assert.Equal("0x1 0x1", await PlaceAndStatusAsync(honest));
        await RevertsAsync("NotHolder", runner.Wallet, Contract.AddClient(device.Id, OtherKey, runner.Token));
        await RevertsAsync("TokenOccupied", device.Wallet, Contract.AddClient(device.Id, OtherKey, device.Token));
        await RevertsAsync("KeyReplaced", Owner, Contract.ApproveClient(device.Token, device.Id, OtherKey.Hash));
        await RevertsAsync("NotPending", Owner, Contract.ApproveClient(device.Token, runner.Id, Key.Hash));

        using var registry = new KeyRegistry(site.Network);
        Refused(RefusalCode.DpkUnknown, await registry.LookupAsync(device.Id));
        await site.DoAsync(Owner, Contract.ApproveClient(device.Token, device.Id, Key.Hash));
        Assert.Equal(Key, (await registry.LookupAsync(device.Id)).Value);
    }

    [Fact]
    public async Task Not_even_the_owner_overwrites_an_entry_or_uses_a_token_twice()
    {
        var first = await FundedAsync();
        var (id, second, unused) = (first.Id, await FundedAsync(first.Id), DeviceId.NewUuid().Hash);
        await RevertsAsync(
            "KeyMalformed",
            first.Wallet,
            Contract.Call("addClient(string,bytes,bytes32)", id.ToString(), new byte[161], first.Token)
        );
        await site.DoAsync(first.Wallet, Contract.AddClient(id, Key, first.Token));
        await site.DoAsync(second.Wallet, Contract.AddClient(id, OtherKey, second.Token));
        await site.DoAsync(Owner, Contract.ApproveClient(first.Token, id, Key.Hash));
        await RevertsAsync("IdentityTaken", Owner, Contract.ApproveClient(second.Token, id, OtherKey.Hash));
        await RevertsAsync("IdentityTaken", Owner, Contract.DelegateClient(unused, id, id, 0));

        await site.DoAsync(Owner, Contract.RevokeClient(id));
        await RevertsAsync("NotListed", first.Wallet, Contract.RotateClient(id, Key));
        await RevertsAsync("NotListed", Owner, Contract.DelegateClient(unused, DeviceId.NewUuid(), id, 0));
        await RevertsAsync("NotPending", Owner, Contract.ApproveClient(first.Token, id, Key.Hash));
        await RevertsAsync("TokenOccupied", Owner, Contract.FundClient(first.Token, id, first.Wallet, 0, 0));
        await RevertsAsync("FeeUnpaid", Owner, Contract.FundClient(unused, id, first.Wallet, 1, 0));
    }

    [Fact]
    public async Task No_wallet_is_given_more_than_was_paid_for_it()
    {
        var (id, wallet) = (DeviceId.NewUuid(), NewAddress());
        await site.Chain.TransactAsync(Contract.PayFee(id, wallet, 100));
        await RevertsAsync("GrantAboveFee", Owner, Contract.FundClient(id.Hash, id, wallet, 100, 101));
        await RevertsAsync("FeeUnpaid", Owner, Contract.FundClient(id.Hash, id, NewAddress(), 100, 100));
        await site.DoAsync(Owner, Contract.FundClient(id.Hash, id, wallet, 100, 100));
        await RevertsAsync("FeeUnpaid", Owner, Contract.FundClient(DeviceId.NewUuid().Hash, id, wallet, 1, 1));
    }

    [Fact]
    public async Task Gas_is_the_same_among_10_and_among_100000_devices()
    {
        var crowded = new RegistryContract(
            (await site.Chain.TransactAsync(new(null, Convert.FromHexString((string)(await Compiled.Value)["crowded"]!)))).Contract!.Value
        );
        var few = await GasAsync(10);
        Assert.True(few > 100_000 && few < 500_000, $"{few} gas");
        Assert.Equal(few, await GasAsync(100_000));

        async Task<UInt256> GasAsync(ulong devices)
        {
            var call = crowded.Call("measure(uint256,bytes)", devices, Key.ToBytes()).ToJson();
            call["gas"] = "0x200000000";
            return UInt256.FromBigEndian(Hex.Decode((await site.Chain.CallAsync("eth_call", call, "latest")).ToString()));
        }
    }

    private static EthereumAddress NewAddress() => new(DeviceId.NewUuid().Hash.ToArray().AsSpan(0, EthereumAddress.Size));

    private async Task<(DeviceId Id, EthereumAddress Wallet, Hash256 Token)> FundedAsync(DeviceId? id = null)
    {
        var device = (Id: id ?? DeviceId.NewUuid(), Wallet: NewAddress(), Token: DeviceId.NewUuid().Hash);
        await site.Chain.TransactAsync(Contract.PayFee(device.Id, device.Wallet, EtherAmount.WeiPerEther / 10));
        await site.DoAsync(
            Owner,
            Contract.FundClient(device.Token, device.Id, device.Wallet, EtherAmount.WeiPerEther / 10, EtherAmount.WeiPerEther / 10)
        );
        return device;
    }

    private async Task RevertsAsync(string error, EthereumAddress caller, EvmCall call) =>
        Assert.Contains(error, Refused(RefusalCode.ChainReverted, await site.Chain.Client.CallAsync(call with { From = caller })));

    private async Task<string> PoolAsync(EthereumAddress from, EvmCall call, long gwei)
    {
        var json = (call with { From = from }).ToJson();
        (json["gas"], json["gasPrice"]) = ("0x40000", $"0x{gwei * 1_000_000_000:x}");
        return (await site.Chain.CallAsync("eth_sendTransaction", json)).ToString();
    }

    private async Task<string> PlaceAndStatusAsync(string transaction)
    {
        var receipt = await site.Chain.CallAsync("eth_getTransactionReceipt", transaction);
        return $"{receipt.GetProperty("transactionIndex")} {receipt.GetProperty("status")}";
    }
}
