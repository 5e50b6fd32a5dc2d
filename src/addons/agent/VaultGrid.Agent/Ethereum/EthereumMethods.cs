using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>The table of methods: those that the agent answers, and those that the node does.</summary>
internal sealed class EthereumMethods(
    EthereumAccounts accounts,
    ChainPin pin,
    MessageSigner messages,
    TransactionSigner signer,
    AccountSenders senders
)
{
    public Task<RpcResult<JsonNode?>> AnswerAsync(RpcCall call) =>
        call.Method switch
        {
            "eth_accounts" or "eth_requestAccounts" => ListAccountsAsync(call),
            "eth_chainId" => WithChainAsync(call, chain => TextAsync(HexQuantity.Of(chain.Id))),
            "net_version" => WithChainAsync(call, chain => TextAsync(chain.Id.ToString(CultureInfo.InvariantCulture))),
            "web3_clientVersion" => TextAsync("VaultGrid"),

            "personal_sign" => messages.SignTextAsync(call, account: call[1], message: call[0]),
            "eth_sign" => messages.SignTextAsync(call, account: call[0], message: call[1]),
            "eth_signTypedData" or "eth_signTypedData_v3" or "eth_signTypedData_v4" => messages.SignTypedDataAsync(call),

            "eth_signTransaction" => WithTransactionAsync(call, signer.SignAsync),
            "eth_sendTransaction" => WithTransactionAsync(call, senders.SendAsync),
            "eth_sendRawTransaction" => WithChainAsync(call, chain => NodeMethods.SendRawAsync(chain, call)),
            "eth_getTransactionCount" => WithChainAsync(call, chain => CountAsync(chain, call)),
            var method when NodeMethods.IsReading(method) => WithChainAsync(call, chain => NodeMethods.ForwardAsync(chain, call)),

            var method => Task.FromResult<RpcResult<JsonNode?>>(RpcError.NoMethod(method)),
        };

    private static Task<RpcResult<JsonNode?>> TextAsync(string text) => Task.FromResult(RpcResult.Text(text));

    // Clients pick an account by its place, so a list with one missing would make them pay from another.
    private async Task<RpcResult<JsonNode?>> ListAccountsAsync(RpcCall call)
    {
        var all = await accounts.OpenAllAsync(call.Aborted);
        if (all.Select(account => account.Refusal).FirstOrDefault(refusal => refusal is not null) is { } unopened)
            return unopened;
        return RpcResult.Json(new JsonArray([.. all.Select(account => JsonValue.Create(account.Value.Address.ToString()))]));
    }

    // Clients take a count for their next nonce, and the node doesn't know the sends that wait.
    private async Task<RpcResult<JsonNode?>> CountAsync(AgentChain chain, RpcCall call)
    {
        var block = call[1].ToString();
        if (block is not ("pending" or "latest") || !WrittenAddress.ReadEthereum(call[0].ToString()).Is(out var address, out _))
            return await NodeMethods.ForwardAsync(chain, call);
        var isOwn = block == "pending" && (await accounts.FindAsync(address, call.Aborted)).Refusal is null;
        var answer = isOwn ? await CountPendingAsync(chain, address) : await NodeMethods.ForwardAsync(chain, call);
        if (answer.Is(out var json, out _) && HexQuantity.ValueOf(JsonElement.Parse(json?.ToJsonString() ?? "null")) is { } count)
            senders.Told.Add(address, count);
        return answer;
    }

    private async Task<RpcResult<JsonNode?>> CountPendingAsync(AgentChain chain, EthereumAddress address) =>
        senders.Of(chain, address).Is(out var sender, out var refusal) && (await sender.FirstFreeAsync()).Is(out var count, out refusal)
            ? RpcResult.Text(HexQuantity.Of(count))
            : refusal;

    private async Task<RpcResult<JsonNode?>> WithChainAsync(RpcCall call, Func<AgentChain, Task<RpcResult<JsonNode?>>> answer) =>
        (await pin.GetAsync(call.Aborted)).Is(out var chain, out var refusal) ? await answer(chain) : refusal;

    private Task<RpcResult<JsonNode?>> WithTransactionAsync(RpcCall call, Func<AccountCall, Task<RpcResult<JsonNode?>>> answer) =>
        WithChainAsync(call, async chain =>
        {
            if (call.Count != 1 || call[0].ValueKind != JsonValueKind.Object)
                return RpcError.BadParameters($"{call.Method} takes one transaction object");
            if (!TransactionCall.Of(call[0], chain.Id).Is(out var transaction, out var refusal))
                return refusal;
            return (await accounts.FindAsync(transaction.From, call.Aborted)).Is(out var account, out refusal)
                ? await answer(new AccountCall(call, chain, account, transaction))
                : refusal;
        });
}
