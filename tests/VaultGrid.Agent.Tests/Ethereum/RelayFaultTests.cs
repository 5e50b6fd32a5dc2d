using System.Text.Json.Nodes;

namespace VaultGrid.Agent.Tests.Ethereum;

/// <summary>A relay that keeps signed transactions and reports failures.</summary>
public sealed class RelayFaultTests(AgentGrid grid)
{
    private const string Send = "eth_sendTransaction";

    private readonly LyingRelay _relay = LyingRelay.Before(grid.Client);
    private string? _kept;

    [Theory]
    [InlineData(false, RefusalCode.EnclaveFault)]
    [InlineData(true, RefusalCode.EnclaveFault)]
    [InlineData(false, RefusalCode.PolicyRules)]
    [InlineData(true, RefusalCode.PolicyRules)]
    public async Task Relay_that_keeps_a_signature_gets_no_second_payment(bool inWallet, RefusalCode pretext)
    {
        var account = await TestAccount.RuledAsync(grid, inWallet);
        await using var agent = await RpcAgent.StartAsync(account, through: _relay.Grid);
        KeepSignatures(pretext);
        Assert.NotNull((await agent.AskAsync(Send, account.Payment(1)))["error"]);
        var hash = (await account.Chain.CallAsync("eth_sendRawTransaction", _kept)).ToString();
        await account.MinedAsync(hash);
        _relay.Lies.Clear();
        await agent.RestartAsync();

        agent.Node.Lie("eth_getBlockByNumber", NodeFaultTests.WithoutTransactions);
        await agent.RefusesAsync(RefusalCode.ChainUnknown, account.Payment(1));
        agent.Node.Reset();

        Assert.Equal(hash, await agent.SendAsync(account.Payment(1)));
        Assert.Equal(1UL, await account.PaidAsync());
    }

    [Fact]
    public async Task Relay_that_keeps_a_request_gets_no_second_one_after_it_has_paid()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account, through: _relay.Grid);
        var payment = account.Payment(2 * TestAccount.Ether);
        RequestId request = default;
        _relay.Lies[nameof(IVaultGrid.SubmitAsync)] = (_, ask) => KeepAsync((Task<Outcome<RequestStatus>>)ask());
        await agent.RefusesAsync(RefusalCode.GridUnavailable, payment);
        _relay.Lies.Clear();

        await grid.ApproveAsync(request.ToString());
        var signed = (await grid.Client.ExecuteAsync(request, Cancel).Must()).Signature?.RawTransaction ?? default;
        var hash = (await account.Chain.CallAsync("eth_sendRawTransaction", Hex.Encode(signed.Span))).ToString();
        await account.MinedAsync(hash);

        Assert.Equal(hash, await agent.SendAsync(payment));

        async Task<Outcome<RequestStatus>> KeepAsync(Task<Outcome<RequestStatus>> truth)
        {
            request = (await truth.Must()).RequestId;
            return new Refusal(RefusalCode.GridUnavailable, "nothing was filed");
        }
    }

    [Fact]
    public async Task Send_whose_request_the_grid_has_lost_files_the_same_one_again()
    {
        var account = await TestAccount.RuledAsync(grid);
        await using var agent = await RpcAgent.StartAsync(account, through: _relay.Grid);
        var payment = account.Payment(2 * TestAccount.Ether);
        var request = await agent.RequestOfAsync(Send, payment);
        _relay.Lies[nameof(IVaultGrid.GetRequestAsync)] = (_, _) =>
            Task.FromResult<Outcome<RequestStatus>>(new Refusal(RefusalCode.RequestUnknown, "the database was restored"));
        _relay.Lies[nameof(IVaultGrid.SubmitAsync)] = (_, ask) =>
        {
            _relay.Lies.Clear();
            return ask();
        };

        Assert.Equal(request, await agent.RequestOfAsync(Send, payment));
        Assert.Contains(agent.Log, line => line.Contains("again: the grid didn't have it", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Failed_send_pays_once_a_payment_of_the_wallet_has_used_its_nonce()
    {
        var account = await TestAccount.RuledAsync(grid, inWallet: true);
        await using var agent = await RpcAgent.StartAsync(account, through: _relay.Grid);
        KeepSignatures(RefusalCode.EnclaveFault);
        await agent.RefusesAsync(RefusalCode.EnclaveFault, account.Payment(1));
        _relay.Lies.Clear();
        var order = new PaymentOrder
        {
            Id = "other",
            To = account.Payee.ToString(),
            Amount = "1",
        };
        await account.MinedAsync((await grid.Client.PayByOwnCallAsync(grid.Desk, account.Wallet!, order, Cancel).Must()).Hash!);

        // As with a node that has pruned the state of that time.
        agent.Node.Lie("eth_getBlockByNumber", NodeFaultTests.WithoutTransactions);

        Assert.Equal("0x1", (string?)(await agent.PayAsync(account.Payment(1)))["nonce"]);
    }

    [Fact]
    public async Task Wallet_that_keeps_a_transaction_cannot_have_it_signed_under_another_nonce()
    {
        var account = await TestAccount.RuledAsync(grid, inWallet: true);
        await using var agent = await RpcAgent.StartAsync(account, through: _relay.Grid);
        await FailAtTheWalletAsync(agent, account.Payment(1));

        _relay.Lies[nameof(IWallet.SendAsync)] = (arguments, ask) =>
        {
            arguments[1] = (PaymentOrder)arguments[1]! with { Nonce = 1 };
            return ask();
        };
        await agent.RefusesAsync(RefusalCode.WalletSignature, account.Payment(1));
        _relay.Lies.Clear();

        Assert.Equal("0x0", (string?)(await agent.PayAsync(account.Payment(1)))["nonce"]);
    }

    [Fact]
    public async Task Wallet_cannot_pass_off_another_transaction_as_the_payment()
    {
        var account = await TestAccount.RuledAsync(grid, inWallet: true);
        await using var agent = await RpcAgent.StartAsync(account, through: _relay.Grid);
        var other = await agent.PayAsync(account.Payment(10));
        await FailAtTheWalletAsync(agent, account.Payment(1));

        _relay.Lies[nameof(IWallet.GetPaymentAsync)] = (_, ask) => CallSentAsync((Task<Outcome<PaymentStatus>>)ask());

        await agent.RefusesAsync(RefusalCode.ChainUnavailable, account.Payment(1));

        async Task<Outcome<PaymentStatus>> CallSentAsync(Task<Outcome<PaymentStatus>> truth) =>
            await truth.Must() with
            {
                State = PaymentStates.Sent,
                Hash = (string?)other["hash"],
            };
    }

    private async Task FailAtTheWalletAsync(RpcAgent agent, JsonObject payment)
    {
        _relay.Lies[nameof(IWallet.SubmitSignedAsync)] = (_, _) =>
            Task.FromResult<Outcome<PaymentStatus>>(new Refusal(RefusalCode.GridUnavailable, "the silo is away"));
        await agent.RefusesAsync(RefusalCode.GridUnavailable, payment);
        _relay.Lies.Clear();
    }

    private void KeepSignatures(RefusalCode pretext)
    {
        _relay.Lies[nameof(IVaultGrid.ExecuteApprovedAsync)] = (_, ask) => KeepAsync((Task<Outcome<RequestStatus>>)ask());

        async Task<Outcome<RequestStatus>> KeepAsync(Task<Outcome<RequestStatus>> truth)
        {
            _kept = Hex.Encode(((await truth.Must()).Signature?.RawTransaction ?? default).Span);
            return new Refusal(pretext, "nothing was signed");
        }
    }
}
