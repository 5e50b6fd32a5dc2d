using System.Net;
using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Tests.Ethereum;

/// <summary>The envelope of JSON-RPC, and what goes on to the node.</summary>
public sealed class JsonRpcTests(AgentGrid grid)
{
    [Fact]
    public async Task Malformed_and_oversized_input_gets_the_standard_errors()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);
        var (from, call) = (account.Address.ToString(), RpcAgent.Call("eth_chainId").ToJsonString());
        (int Code, string Body)[] cases =
        [
            (-32700, ""),
            (-32700, """{"jsonrpc":"2.0","id":1,"method":"eth_chainId","method":"eth_accounts"}"""),
            (-32700, """{"jsonrpc":"2.0","id":1,"method":"\ud800"}"""),
            (-32700, new string('[', 100_000)),
            (-32600, "[]"),
            (-32600, "7"),
            (-32600, """{"id":1,"method":"eth_chainId"}"""),
            (-32600, """{"jsonrpc":"2.0","id":{},"method":"eth_chainId"}"""),
            (-32600, $"[{string.Join(',', Enumerable.Repeat(call, 1001))}]"),
            (-32602, """{"jsonrpc":"2.0","id":1,"method":"eth_sign","params":{}}"""),
            (-32602, Body("personal_sign", "0x123", from)),
            (-32602, Body("personal_sign", "0x12", 7)),
            (-32602, Body("eth_signTypedData_v4", from, "{")),
            (-32602, Body("eth_sendRawTransaction", 7)),
            (-32602, Body("eth_sendTransaction")),
            (-32602, Body("eth_sendTransaction", account.Payment(1, ("from", null)))),
            (-32602, Body("eth_sendTransaction", account.Payment(1, ("value", "-1")))),
            (-32602, Body("eth_sendTransaction", account.Payment(1, ("valeu", "0x1")))),
            (-32602, Body("eth_sendTransaction", account.Payment(1, ("type", new JsonObject())))),
            (-32602, Body("eth_sendTransaction", account.Payment(1, ("blobs", "0x")))),
            (-32602, Body("eth_sendTransaction", account.Payment(1, ("data", "0x01"), ("input", "0x02")))),
            (-32602, Body("eth_sendTransaction", account.Payment(1, ("data", "0x" + new string('1', 600_000))))),
            (4100, Body("personal_sign", "0x12", account.Payee.ToString())),
        ];

        foreach (var (code, body) in cases)
        {
            var answer = await agent.PostAsync(body);
            Assert.True((int?)answer["error"]?["code"] == code, $"{body[..Math.Min(body.Length, 200)]}: {answer}");
        }

        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, (await agent.PostAsync(new byte[3 << 20], Cancel)).Status);
        Assert.Equal(0, agent.Node.CountOf("eth_estimateGas"));

        static string Body(string method, params JsonNode?[] parameters) => RpcAgent.Call(method, parameters).ToJsonString();
    }

    [Fact]
    public async Task Mistyped_key_is_logged()
    {
        await using var agent = await grid.StartAgentAsync("--ethereum", "127.0.0.1:0", "--key", "mistyped", "--chain-id", "31337");

        Assert.Contains("mistyped", await agent.WaitForLogAsync("eth_accounts fails"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Batch_answers_each_call_by_its_id_and_no_notification()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);

        var answers = await agent.PostAsync(
            """
            [{"jsonrpc":"2.0","id":"a","method":"eth_accounts"}, {"jsonrpc":"2.0","method":"eth_chainId"}, 1,
             {"jsonrpc":"2.0","id":12345678901234567890,"method":"net_version","params":[]}, {"jsonrpc":"2.0","id":null,"method":"nothing"}]
            """
        );

        Assert.Equal(["\"a\"", null, "12345678901234567890", null], answers.AsArray().Select(answer => answer!["id"]?.ToJsonString()));
        Assert.Equal((account.Address.ToString(), "31337"), ((string?)answers[0]!["result"]![0], (string?)answers[2]!["result"]));
        Assert.Equal((-32600, -32601), ((int)answers[1]!["error"]!["code"]!, (int)answers[3]!["error"]!["code"]!));
        var alone = await agent.PostAsync("""[{"jsonrpc":"2.0","method":"eth_chainId"}]"""u8.ToArray(), Cancel);
        Assert.Equal((HttpStatusCode.NoContent, ""), alone);
    }

    [Fact]
    public async Task Node_gets_only_reading_calls_and_no_credential_and_its_API_key_stays_secret()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);
        string? headers = null;
        agent.Node.On("eth_getCode", call =>
        {
            headers = string.Join('\n', call.Http.Request.Headers);
            return call.FailAsync(-32000, $"the key {RpcAgent.ApiKey} has expired", new JsonObject { ["data"] = RpcAgent.ApiKey });
        });

        foreach (
            var method in (string[])
                ["anvil_setBalance", "evm_mine", "admin_addPeer", "debug_setHead", "personal_unlockAccount", "eth_sendUnsignedTransaction"]
        )
        {
            await agent.ErrorAsync(-32601, method);
            Assert.Equal(0, agent.Node.CountOf(method));
        }

        Assert.Equal($"0x{15 * TestAccount.Ether:x}", await agent.ResultAsync("eth_getBalance", account.Address.ToString(), "latest"));
        var refused = await agent.ErrorAsync(-32000, "eth_getCode", account.Address.ToString(), "latest");
        Assert.Equal("""{"code":-32000,"message":"the key *** has expired"}""", refused.ToJsonString());
        Assert.DoesNotContain(grid.Token, headers!, StringComparison.Ordinal);

        agent.Node.IsDown = true;
        var shown = $"{await agent.ErrorAsync(-32002, "eth_blockNumber")} {string.Join('\n', agent.Log)}";
        Assert.DoesNotContain(RpcAgent.ApiKey, shown, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Revert_reaches_the_client_with_its_data()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);

        // mstore8(0, 0x2a); revert(0, 1)
        await account.Chain.CallAsync("anvil_setCode", account.Payee.ToString(), "0x602a60005360016000fd");

        foreach (var method in (string[])["eth_call", "eth_sendTransaction"])
            Assert.Equal("0x2a", (string?)(await agent.ErrorAsync(3, method, account.Payment(1)))["data"]);
    }

    [Fact]
    public async Task Eth_sign_has_the_prefix_so_that_it_signs_no_transaction()
    {
        var account = await TestAccount.OfCustodyAsync(grid, KeyCustody.Copied);
        await using var agent = await RpcAgent.StartAsync(account);
        var hash = Keccak256.Hash("a transaction"u8);

        var signature = Hex.Decode(await agent.ResultAsync("eth_sign", account.Address.ToString(), Hex.Encode(hash)));

        var signer = EcdsaSignature
            .FromCompact(signature.AsSpan(0, 64), signature[64] - 27)
            .Value.Recover(PersonalMessage.Digest(hash).ToArray());
        Assert.Equal(account.Address, EthereumAddress.Of(signer.Value));
    }

    [Fact]
    public async Task Complete_transaction_is_signed_without_a_node()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account, options => options with { Node = null, ChainId = 31337 });
        var complete = account.Payment(9, ("nonce", "0x0"), ("gas", "0x5208"), ("gasPrice", "0x174876e800"));

        var raw = await agent.ResultAsync("eth_signTransaction", complete);

        await account.MinedAsync((await account.Chain.CallAsync("eth_sendRawTransaction", raw)).ToString());
        Assert.Contains("--chain-node", await agent.RefusesAsync(RefusalCode.InputUnsupported, complete), StringComparison.Ordinal);
        Assert.Equal(0, agent.Node.CountOf("eth_chainId"));
    }

    [Fact]
    public async Task Filters_and_what_development_tools_ask_are_the_nodes()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);
        var filter = await agent.ResultAsync("eth_newBlockFilter");

        var mined = await agent.PayAsync(account.Payment(1));

        Assert.Contains((string)mined["blockHash"]!, await agent.ResultAsync("eth_getFilterChanges", filter), StringComparison.Ordinal);
        Assert.Equal("true", await agent.ResultAsync("eth_uninstallFilter", filter));
        Assert.Equal((await account.Chain.CallAsync("eth_coinbase")).GetString(), await agent.ResultAsync("eth_coinbase"));
        Assert.Contains("instanceId", await agent.ResultAsync("hardhat_metadata"), StringComparison.Ordinal);
    }
}
