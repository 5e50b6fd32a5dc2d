using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using VaultGrid.Agent.Tests.Ethereum;
using VaultGrid.Agent.Wallets;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Agent.Tests.Wallets;

/// <summary>Backends that have only HTTP and JSON.</summary>
public sealed class WalletRestTests(AgentGrid grid, WalletKey key) : IClassFixture<WalletKey>
{
    private const string Unverified = "grid.unverified";

    private static readonly TimeSpan BlockTime = TimeSpan.FromMilliseconds(500);

    private LocalChain Chain => grid.Local.Chain!;

    [Fact]
    public async Task Python_backend_takes_a_deposit_sweeps_it_pays_in_both_ways_and_hears_of_each()
    {
        Assert.InRange(File.ReadLines(WalletDesk.Sample).Count(), 1, 59);
        await using var desk = await WalletDesk.StartAsync(grid, key, WalletKey.SweptPath, ether: 0);
        var heard = new ConcurrentQueue<string?>();
        using var receiver = Listen(desk, heard);
        try
        {
            await HearAsync("listening");
            var address = EthereumAddress.Parse(await desk.BackendAsync("address", "alice")).Value;
            await Chain.TransactAsync(new EvmCall(address) { Value = 5 * TestAccount.Ether }, Cancel);
            await HearAsync("deposit.final alice 5");
            await MineUntilAsync(() => "it is swept", SweepAsync);

            // What waits for people gives way, without being told to.
            var request = await desk.BackendAsync("withdraw", "large", key.Acme, "2");
            Assert.StartsWith("0x", await desk.BackendAsync("pay", "small", "acme", "0.5"), StringComparison.Ordinal);
            await HearAsync("payment.final small 0.5");
            await grid.ApproveAsync(request);
            await HearAsync("payment.final large 2");
        }
        finally
        {
            receiver.Kill();
        }

        async Task<bool> SweepAsync()
        {
            await desk.BackendAsync("sweep");
            return await IsSweptAsync(desk.Account.Name);
        }

        Task HearAsync(string line) =>
            MineUntilAsync(() => $"{line}: {string.Join('\n', heard)}", () => Task.FromResult(heard.Contains(line)));
    }

    [Fact]
    public async Task Command_sweeps_Bitcoin_by_itself_and_pays_at_a_socket()
    {
        grid.Bitcoin.Node.Need();
        await grid.Bitcoin.FundAsync(BitcoinFaucet.Stranger, 100_000);
        var account = (await key.OpenAsync("regtest", "m/84/1/0")).Name;
        var socket = Path.Combine(grid.NewFolder(), "wallet.sock");
        await using var agent = await grid.StartAgentAsync("--wallet", socket, "--sweep", account, "--offer", $"1/{WalletKey.Name}");
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(socket));

        var address = (string)(await PostAsync("addresses", """{"references":["bob"]}"""))["items"]![0]!["address"]!;
        await grid.Bitcoin.FundAsync(BitcoinAddress.Parse(address).Value.Script, 50_000_000);
        await Wait.UntilAsync(() => agent.Log, MineAsync, pause: BlockTime);
        var paid = await PostAsync("payments", $$"""{"id":"out","to":"{{address}}","amount":"0.1","callerSigns":true,"unlisted":true}""");

        Assert.NotNull(paid["hash"]);
        Assert.Equal(0, await agent.StopAsync());
        Assert.False(Path.Exists(socket));

        async Task<bool> MineAsync()
        {
            await grid.Bitcoin.MineAsync();
            return await IsSweptAsync(account);
        }

        async Task<JsonNode> PostAsync(string path, string body)
        {
            var url = $"http://localhost/v1/wallet/accounts/{account}/{path}";
            var result = await Command.RunAsync(
                "curl",
                ["-fsS", "--retry", "60", "--noproxy", "*", "--unix-socket", socket, "--json", body, url]
            );
            Assert.True(result.ExitCode == 0, result.Error + agent.Log);
            return JsonNode.Parse(result.Output)!;
        }
    }

    [Fact]
    public async Task Relay_gives_a_backend_no_false_address()
    {
        await using var desk = await WalletDesk.StartAsync(grid, key);
        foreach (var method in (string[])[nameof(IWallet.IssueAddressesAsync), nameof(IWallet.ListAddressesAsync)])
            desk.Forge<Page<DepositAddress>>(method, page => new([page.Items[0] with { Address = key.Thief }], null));

        Assert.Equal(Unverified, await desk.BackendAsync("address", "alice"));
        Assert.Equal(Unverified, await desk.CodeAsync("addresses"));

        desk.Forge<WalletAccountStatus>(nameof(IWallet.GetAccountAsync), account => account with { Address = key.Thief });
        Assert.Equal(Unverified, await desk.CodeAsync($"../{desk.Account.Name}"));
    }

    [Fact]
    public async Task Relay_has_a_backend_pay_no_other_payee()
    {
        await using var desk = await WalletDesk.StartAsync(grid, key);
        desk.Relay.Lies[nameof(IWallet.SendAsync)] = (arguments, _) => DivertAsync((PaymentOrder)arguments[1]!);

        Assert.Equal("wallet.signature", await desk.BackendAsync("pay", "own", key.Acme, "1"));
        Assert.Equal("wallet.signature", await desk.BackendAsync("pay", "own-named", "acme", "1"));
        Assert.Equal(Unverified, await desk.BackendAsync("withdraw", "approved", key.Acme, "2"));
        Assert.Equal(Unverified, await desk.BackendAsync("withdraw", "approved-named", "acme", "2"));
        desk.Forge<Page<BookEntry>>(nameof(IWallet.GetAddressBookAsync), _ => new([new(key.Thief, ["book"], "acme")], null));
        Assert.Equal(Unverified, await desk.CodeAsync("address-book"));

        Assert.All((await desk.CallAsync("payments"))["items"]!.AsArray(), payment => Assert.Equal("dropped", (string?)payment!["state"]));

        // It shows the address that was ordered, and its own for a name.
        async Task<Outcome<PaymentStatus>> DivertAsync(PaymentOrder order)
        {
            var diverted = await grid.Client.Wallet.SendAsync(desk.Account.Name, order with { To = key.Thief }, Cancel);
            return diverted.Then<PaymentStatus>(payment => order.To == key.Acme ? payment with { To = key.Acme } : payment);
        }
    }

    [Fact]
    public async Task Relay_that_forges_the_policy_too_gives_a_name_no_other_address()
    {
        await using var desk = await WalletDesk.StartAsync(grid, key);
        var payer = await OwnCallPayer.OpenAsync(desk.Relay.Grid, grid.Desk, desk.Account.Name, grid.Core.Verifier!, Cancel).Must();
        var order = new PaymentOrder
        {
            Id = "named",
            To = "acme",
            Amount = "1",
        };
        desk.Relay.Lies[nameof(IWallet.SendAsync)] = (arguments, _) =>
            grid.Client.Wallet.SendAsync(desk.Account.Name, (PaymentOrder)arguments[1]! with { To = key.Thief }, Cancel);
        desk.Forge<SharedKeyStatus>(nameof(grid.Client.SharedKeys.GetAsync), shared => shared with { PolicyDocument = Forged(shared) });

        Refused(RefusalCode.GridUnverified, await payer.PayAsync(order, Cancel));

        byte[] Forged(SharedKeyStatus shared)
        {
            var rules = PolicyRules.Create([PolicyRule.Understand("permit transfer").Value], [], [new("acme", key.Thief)], []).Value;
            return (KeyPolicy.Parse(shared.PolicyDocument.Span).Value with { Rules = rules }).ToUtf8();
        }
    }

    [Fact]
    public async Task Speed_up_beyond_the_ceiling_is_signed_only_with_its_order_and_a_cancellation_at_once()
    {
        await using var desk = await WalletDesk.StartAsync(grid, key);
        await Chain.AutomineAsync(false, Cancel);
        try
        {
            var first = await desk.BackendAsync("pay", "slow", "acme", "1");
            var waiting = await desk.CallAsync("payments/slow/speed-up", $$"""{"replaces":"{{first}}","feeCeiling":"0.005"}""");
            Assert.Equal(first, (string?)waiting["hash"]);

            var second = await desk.BackendAsync("pay", "slow", "acme", "1");
            var cancelled = await desk.CallAsync("payments/slow/cancel", "{}");

            Assert.True(cancelled["code"] is null, cancelled.ToJsonString());
            Assert.Equal(
                [first, second, (string?)cancelled["hash"]],
                cancelled["transactions"]!.AsArray().Select(one => (string?)one!["hash"])
            );
        }
        finally
        {
            await Chain.AutomineAsync(true, Cancel);
            await Chain.MineAsync(1, Cancel);
        }
    }

    [Fact]
    public async Task Caller_gets_no_more_than_the_rules_give_the_client()
    {
        await using var desk = await WalletDesk.StartAsync(grid, key);
        const string Large = """{"id":"large","to":"acme","amount":"2","callerSigns":true}""";

        Assert.Equal("policy.rules", await desk.CodeAsync("preview", Large));
        Assert.Equal("policy.rules", await desk.CodeAsync("payments", Large));
        Assert.Equal("resource.unknown", await desk.CodeAsync("/v1/requests/execute-approved", "{}"));
        Assert.Equal("resource.unknown", await desk.CodeAsync($"/v1/clusters/1/keys/{WalletKey.Name}"));
    }

    [Fact]
    public async Task Own_calls_follow_a_new_policy()
    {
        var account = await TestAccount.RuledAsync(grid, inWallet: true);
        var calls = new OwnCalls(grid.Client, grid.Desk, grid.Core.Verifier!);
        var order = new PaymentOrder
        {
            Id = "a",
            To = account.Payee.ToString(),
            Amount = "1",
        };
        await calls.PreviewAsync(account.Wallet!, order, Cancel).Must();

        var stricter = grid.Permitting("any", [], "m", "permit transfer each 0.5 ETH fee 0.5 ETH by desk").Rules;
        await grid.ChangePolicyAsync(account.Key, policy => policy with { Rules = stricter });

        Refused(RefusalCode.PolicyRules, await calls.PreviewAsync(account.Wallet!, order, Cancel));
    }

    [Fact]
    public async Task Mistakes_are_refused_as_at_the_relay()
    {
        await using var desk = await WalletDesk.StartAsync(grid, key);

        Assert.Equal("input.malformed", await desk.CodeAsync("payments", """{"id":"a","to":"acme","amount":"1","aset":"USDC"}"""));
        Assert.Equal("input.malformed", await desk.CodeAsync("repair", "{}"));
        Assert.Equal("page.invalid", await desk.CodeAsync("payments?stat=final"));
        Assert.Equal("wallet.payee", await desk.BackendAsync("pay", "a", "nobody", "1"));
    }

    [Fact]
    public async Task Agent_without_pins_serves_no_wallet()
    {
        var settings = new AgentSettings { StateDirectory = grid.NewFolder(), Offers = [new(KeyReference.Parse("1/none").Value)] };
        await using var core = new AgentCore(
            grid.Client,
            grid.Desk,
            new(grid.Local.Ceremony.Trusted()),
            null,
            settings,
            TimeProvider.System,
            _ => { }
        );
        await using var host = new AgentHost(null, null, TimeProvider.System, _ => { });

        var fault = Assert.Throws<AgentStartException>(() =>
            WalletFrontEnd.AddTo(host, core, new IPEndPoint(IPAddress.Loopback, 0), new Dictionary<string, SweepOrder>())
        );

        Assert.Contains("needs pins", fault.Message, StringComparison.Ordinal);
    }

    private async Task<bool> IsSweptAsync(string account) =>
        (await grid.Client.Wallet.ListSweepsAsync(account, new PageQuery(), Cancel).Must()).Items is [{ State: SweepStates.Final }, ..];

    private Process Listen(WalletDesk desk, ConcurrentQueue<string?> lines)
    {
        var start = new ProcessStartInfo("python3", desk.BackendArguments("listen", $"{Testing.FreePort.Take()}"))
        {
            WorkingDirectory = grid.Folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        var process = Process.Start(start)!;
        process.OutputDataReceived += (_, line) => lines.Enqueue(line.Data);
        process.ErrorDataReceived += (_, line) => lines.Enqueue(line.Data);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        return process;
    }

    private Task MineUntilAsync(Func<string> what, Func<Task<bool>> isSo)
    {
        return Wait.UntilAsync(what, MineAndAskAsync, pause: BlockTime);

        async Task<bool> MineAndAskAsync()
        {
            await Chain.MineAsync(1, Cancel);
            return await isSo();
        }
    }
}
