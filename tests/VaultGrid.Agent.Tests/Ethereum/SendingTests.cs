using System.Text.Json.Nodes;
using VaultGrid.Agent.Ethereum;

namespace VaultGrid.Agent.Tests.Ethereum;

/// <summary>Custodies, types and nonces, with an honest node.</summary>
public sealed class SendingTests(AgentGrid grid)
{
    private const ulong Ether = TestAccount.Ether;

    [Theory]
    [InlineData(KeyCustody.Dealt)]
    [InlineData(KeyCustody.Shared)]
    [InlineData(KeyCustody.Domain)]
    public async Task Key_of_any_custody_pays(KeyCustody custody)
    {
        var account = await TestAccount.OfCustodyAsync(grid, custody);
        await using var agent = await RpcAgent.StartAsync(account);

        await agent.PayAsync(account.Payment(5));

        Assert.Equal(5UL, await account.PaidAsync());
        Assert.Equal(132, (await agent.ResultAsync("personal_sign", "hello", account.Address.ToString())).Length);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Each_type_is_mined_with_the_gas_and_fees_that_the_call_gives(bool inWallet)
    {
        var account = await TestAccount.OfCustodyAsync(grid, KeyCustody.Copied);
        account = inWallet ? await account.OpenInWalletAsync() : account;

        // A call that may wait has more than a minute: anvil computes for many seconds at its first blob.
        await using var agent = await RpcAgent.StartAsync(account, wait: TimeSpan.FromMinutes(2));
        var accesses = JsonNode.Parse($$"""[{"address":"{{account.Payee}}","storageKeys":[]}]""");
        var delegation = JsonNode.Parse(
            $$"""[{"chainId":"0x7a69","address":"{{account.Payee}}","nonce":"0x0","yParity":"0x0","r":"0x1","s":"0x1"}]"""
        );
        (string Type, JsonObject Call)[] cases =
        [
            ("0x0", account.Payment(1, ("type", "0x0"))),
            ("0x1", account.Payment(1, ("gasPrice", "0x174876e800"), ("accessList", accesses))),
            ("0x2", account.Payment(1, ("gas", "0x6000"), ("maxFeePerGas", "0x174876e800"))),
            ("0x2", account.Payment(1, ("maxPriorityFeePerGas", "0x174876e800"), ("nonce", "0x3"))),
            ("0x2", account.Payment(0, ("to", null), ("input", "0x60016000f3"))),
            ("0x4", account.Payment(1, ("authorizationList", delegation))),
        ];

        foreach (var (type, call) in cases)
        {
            var mined = await agent.PayAsync(call);
            Assert.Equal(type, (string?)mined["type"]);
            foreach (
                var name in ((string[])["gas", "gasPrice", "maxFeePerGas", "maxPriorityFeePerGas", "nonce", "input"]).Where(
                    call.ContainsKey
                )
            )
                Assert.Equal((string?)call[name], (string?)mined[name]);
        }

        // Of a blob of zeros, the commitment and all proofs are the point at infinity.
        var infinity = "0xc0" + new string('0', 94);
        var blobs = account.Payment(
            1,
            ("maxFeePerBlobGas", "0x100"),
            ("blobs", new JsonArray(Hex.Encode(new byte[131_072]))),
            ("commitments", new JsonArray(infinity)),
            ("proofs", new JsonArray([.. Enumerable.Range(0, 128).Select(_ => JsonValue.Create(infinity))]))
        );
        if (inWallet)
            await agent.RefusesAsync(RefusalCode.InputUnsupported, blobs);
        else
            Assert.Equal("0x3", (string?)(await agent.PayAsync(blobs))["type"]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Refused_sends_leave_no_gap(bool inWallet)
    {
        var account = await TestAccount.WithRulesAsync(grid, inWallet, payee =>
            [$"permit transfer to {payee} each 20 ETH total 2 ETH in 1d fee 0.1 ETH by desk"]
        );
        await using var agent = await RpcAgent.StartAsync(account);

        // No rule has the first. The second is above the total, and no approver can help it.
        JsonObject[] refused =
        [
            account.Payment(1, ("to", TestAccount.NewAddress().ToString())),
            account.Payment(3 * Ether),
            account.Payment(2, ("gas", "0x100")),
            account.Payment(3, ("gasPrice", "0x1")),
        ];
        var calls = refused.SelectMany(call => (JsonObject[])[call, account.Payment(10), account.Payment(10)]);
        var answers = await Task.WhenAll(calls.Select(call => agent.AskAsync("eth_sendTransaction", call)));

        Assert.All(answers.Where((_, index) => index % 3 == 0), answer =>
            Assert.True((int?)answer["error"]?["code"] is -32003 or -32602, $"{answer}")
        );
        foreach (var answer in answers.Where((_, index) => index % 3 != 0))
            await account.MinedAsync((string?)answer["result"] ?? throw new InvalidOperationException($"{answer}"));
        Assert.Equal((80UL, 8UL), (await account.PaidAsync(), await account.NonceAsync()));
    }

    [Fact]
    public async Task Gap_can_be_closed_however_many_sends_wait_behind_it()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);
        var journal = Directory.CreateDirectory(Path.Combine(agent.State, "ethereum", $"31337-{account.Address}")).FullName;
        var answered = SendRecord.FromJson(SendRecordTests.Version1)! with { Wallet = null };
        foreach (var number in Enumerable.Range(0, 1024))
        {
            var record = answered with { Id = $"rpc-{number}" };
            var partial = Path.Combine(journal, record.Id);
            await File.WriteAllTextAsync(partial, record.ToJson(), Cancel);

            // The agent is running, and may open the journal at any time.
            File.Move(partial, partial + ".json");
        }

        await agent.RestartAsync();

        await agent.RefusesAsync(RefusalCode.WalletLimit, account.Payment(1, ("nonce", "0x1")));
        await agent.PayAsync(account.Payment(1, ("nonce", "0x0")));
    }

    [Fact]
    public async Task Wallet_refuses_a_nonce_that_its_payments_cannot_reach()
    {
        var account = await TestAccount.RuledAsync(grid, inWallet: true);
        await using var agent = await RpcAgent.StartAsync(account);

        await agent.RefusesAsync(RefusalCode.WalletConflict, account.Payment(1, ("nonce", "0x400")));
    }

    [Fact]
    public async Task Sends_share_the_nonces_of_the_wallet()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account);
        await agent.PayAsync(account.Payment(1));
        account = await account.OpenInWalletAsync();
        var (wallet, name) = (grid.Client.Wallet, account.Wallet!);
        await wallet.AdoptAsync(name, new() { Nonce = 0, None = true }, Cancel).Must();
        var order = new PaymentOrder
        {
            Id = "waiting",
            To = account.Payee.ToString(),
            Amount = "2",
        };
        var waiting = await wallet.SendAsync(name, order, Cancel).Must();
        var payer = await OwnCallPayer.OpenAsync(grid.Client, grid.Desk, name, Cancel).Must();

        await agent.RefusesAsync(RefusalCode.WalletConflict, account.Payment(1, ("nonce", $"0x{waiting.Nonce:x}")));
        var paying = Task.WhenAll(
            Enumerable.Range(0, 5).Select(number => payer.PayAsync(order with { Id = $"own-{number}", Amount = "1" }, Cancel).Must())
        );
        var hashes = await Task.WhenAll(Enumerable.Range(0, 5).Select(_ => agent.SendAsync(account.Payment(1))));
        var others = await paying;
        var next = await agent.ResultAsync("eth_signTransaction", account.Payment(1));
        await grid.ApproveAsync(waiting.RequestId.ToString()!);

        foreach (var hash in hashes.Concat(others.Select(payment => payment.Hash!)))
            await account.MinedAsync(hash);
        Assert.Equal(((7 * Ether) + 6, 12UL), (await account.PaidAsync(), await account.NonceAsync()));
        Assert.Equal(12UL, Crypto.Ethereum.EthereumTransaction.DecodeSigned(Hex.Decode(next)).Value.Transaction.Nonce);
        var history = await wallet.ListPaymentsAsync(name, new PageQuery(), Cancel).Must();
        Assert.Subset(history.Items.Select(payment => payment.Hash).ToHashSet(), hashes.ToHashSet<string?>());
    }

    [Fact]
    public async Task Wallet_takes_only_a_transaction_that_its_order_describes()
    {
        var account = await (await TestAccount.OfCustodyAsync(grid, KeyCustody.Copied)).OpenInWalletAsync();
        var transaction = new Crypto.Ethereum.Eip155Transaction
        {
            ChainId = 31337,
            Nonce = 9,
            To = account.Payee,
            Value = Ether,
            GasLimit = 21_000,
            GasPrice = 100_000_000_000,
        };
        var order = new PaymentOrder
        {
            Id = "built",
            To = account.Payee.ToString(),
            Amount = "1",
            CallerSigns = true,
            Transaction = transaction.EncodeUnsigned(),
        };
        PaymentOrder[] others =
        [
            order with
            {
                Amount = "2",
            },
            order with
            {
                To = account.Address.ToString(),
            },
            order with
            {
                Asset = "USDC",
            },
            order with
            {
                CallerSigns = false,
            },
            order with
            {
                Transaction = null,
                Nonce = 3,
            },
        ];

        foreach (var other in others)
            Refused(RefusalCode.InputMalformed, await grid.Client.Wallet.SendAsync(account.Wallet!, other, Cancel));
        Assert.Equal(0, (await grid.Client.Wallet.SendAsync(account.Wallet!, order, Cancel).Must()).Nonce);
        Assert.Equal(0, (await grid.Client.Wallet.SendAsync(account.Wallet!, order, Cancel).Must()).Nonce);
    }
}
