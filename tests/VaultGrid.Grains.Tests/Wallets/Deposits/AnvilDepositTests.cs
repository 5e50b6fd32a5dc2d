using System.Security.Cryptography;
using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>How tests pay an address on anvil or its stand-in, and what they have its node lack.</summary>
public abstract class AnvilDepositTests(WalletSite site) : DepositTests(site)
{
    protected const ulong Ether = EtherAmount.WeiPerEther;

    // CALL the address in the call data with the call's value.
    protected const string Forward = "6000600060006000346000355af1";

    protected const string Traces = "debug_traceBlockByHash";

    protected ChainSettings Settings => ((EvmLink)Site.Site.Service<WalletChains>().Find("local").Value).Client.Settings;

    /// <summary>An account with a customer, and a watcher that has nothing to read.</summary>
    private protected async Task<(TestAccount Account, EthereumAddress Alice)> OpenAsync()
    {
        var account = await Site.OpenAsync();
        var alice = Evm(await AddressAsync(account, "alice"));
        await SettleAsync(account);
        var head = await HeightAsync();
        await UntilWatchAsync(account, "nothing is unread", watch => watch.Unread is null && watch.Block == head);
        return (account, alice);
    }

    protected void ForbidTraces() => Site.Node.Fail(Traces, -32601, "the method does not exist");

    /// <summary>The node has no state of these blocks, by their hashes.</summary>
    protected void Prune(Func<long, bool> isPruned)
    {
        foreach (var method in (string[])["eth_call", "eth_getBalance"])
        {
            Site.Node.On(method, async call =>
            {
                var hash = (string?)(call.Parameters[1] as JsonObject)?["blockHash"];
                var number = hash is null
                    ? null
                    : (await Site.Chain.CallAsync("eth_getBlockByHash", hash, false)).GetProperty("number").GetString();
                await (
                    number is not null && isPruned(Convert.ToInt64(number, 16))
                        ? call.FailAsync(-32000, "missing trie node")
                        : call.PassAsync()
                );
            });
        }
    }

    protected async Task<long> HeightAsync() => (long)(await Site.Chain.Client.HeightAsync(Cancellation)).Value;

    /// <summary>A block in which an address gains coin beside all calls. The watcher gets no look before it has.</summary>
    protected async Task MineWithGainAsync(EthereumAddress address, ulong wei)
    {
        Site.Node.IsDown = true;
        await Site.Chain.MineAsync(1, Cancellation);
        var held = (await Site.Chain.Client.BalanceAsync(address, cancellationToken: Cancellation)).Value;
        await Site.Chain.FundAsync(address, held.Plus(wei), Cancellation);
        Site.Node.IsDown = false;
    }

    // A creation whose code is PUSH20 to, SELFDESTRUCT.
    protected Task<Receipt> PayByContractAsync(EthereumAddress to, ulong wei)
    {
        byte[] code = [0x73, .. to.AsSpan(), 0xff];
        return Site.Chain.TransactAsync(new EvmCall(null, code) { Value = wei }, Cancellation);
    }

    private protected static async Task<List<string>> AlarmsAsync(TestAccount account, string kind) =>
        [.. (await account.EventsAsync()).Where(news => news.Data.Alarm?.Kind == kind).Select(news => news.Data.Alarm!.Detail)];

    protected Task<Receipt> PayAsync(EthereumAddress to, ulong wei) =>
        Site.Chain.TransactAsync(new EvmCall(to) { Value = wei }, Cancellation);

    protected async Task<EthereumAddress> ContractAsync(string code)
    {
        var address = new EthereumAddress(RandomNumberGenerator.GetBytes(EthereumAddress.Size));
        await Site.Chain.CallAsync("anvil_setCode", address.ToString(), $"0x{code}");
        return address;
    }

    protected async Task CallAsync(EthereumAddress contract, EthereumAddress argument, ulong wei) =>
        await MinedAsync(await BeginCallAsync(contract, argument, wei));

    // With a gas limit of its own: an estimate would fail for a call that reverts, and starve inner calls.
    protected async Task<System.Text.Json.JsonElement> BeginCallAsync(EthereumAddress contract, EthereumAddress argument, ulong wei)
    {
        var sender = (await Site.Chain.CallAsync("eth_accounts"))[1].GetString();
        var call = new EvmCall(contract, Abi.Encode(argument)) { Value = wei }.ToJson();
        (call["from"], call["gas"], call["maxPriorityFeePerGas"]) = (sender, "0x40000", "0x3b9aca00");
        return await Site.Chain.CallAsync("eth_sendTransaction", call);
    }

    protected async Task<string> RawAsync(Receipt receipt) =>
        (await Site.Chain.CallAsync("eth_getRawTransactionByHash", receipt.Transaction.ToString())).GetString()!;

    protected async Task SendAsync(string raw) => await MinedAsync(await Site.Chain.CallAsync("eth_sendRawTransaction", raw));

    protected Task MinedAsync(System.Text.Json.JsonElement hash) =>
        VaultSite.UntilAsync("the transaction is in a block", async () =>
            (await Site.Chain.CallAsync("eth_getTransactionReceipt", hash.GetString())).ValueKind != System.Text.Json.JsonValueKind.Null
        );

    /// <summary>These blocks don't come with their transactions until the answer is completed.</summary>
    protected TaskCompletionSource HoldBlocks(Func<long, bool> isHeld)
    {
        var opening = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Site.Node.On("eth_getBlockByNumber", async call =>
        {
            if ((bool)call.Parameters[1]! && isHeld(Convert.ToInt64((string)call.Parameters[0]!, 16)))
                await opening.Task.WaitAsync(TestAccount.Patience, TestClock.Current);
            await call.PassAsync();
        });
        return opening;
    }

    protected static string Digits(EthereumAddress address) => Convert.ToHexString(address.AsSpan());
}
