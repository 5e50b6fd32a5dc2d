using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using static VaultGrid.Client.VerdictKind;

namespace VaultGrid.Sdk.Tests;

/// <summary>Each comparison of the .NET verifier, by an event that only this comparison refutes. It needs anvil, and no grid.</summary>
public sealed class EvmClaimTests : IAsyncLifetime
{
    // Anvil's second and third accounts.
    private const string Payer = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";
    private const string Stranger = "0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC";
    private const string Payee = "0x3535353535353535353535353535353535353535";
    private const string Contract = "0x3636363636363636363636363636363636363636";
    private const string Symbol = "GOLD";
    private const ulong Amount = 2 * EtherAmount.WeiPerEther;
    private static readonly string NoHash = $"0x{new string('a', 64)}";

    private readonly AnvilFixture _anvil = new();
    private readonly HashSet<string> _booked = [];
    private ChainSettings _settings = null!;

    private LocalChain Chain => _anvil.Chain;

    public async ValueTask InitializeAsync()
    {
        await _anvil.InitializeAsync();
        await Chain.AutomineAsync(false, Cancel);
        _settings = Chain.Settings();
        _settings.Confirmations = 2;
        _settings.Tokens[Symbol] = new() { Address = Contract, Decimals = 18 };
    }

    public ValueTask DisposeAsync() => _anvil.DisposeAsync();

    [Fact]
    public async Task Deposit_is_compared_in_every_field()
    {
        var deposit = DepositOf(await FinaliseAsync(await SendAsync(Payee, Amount)));
        var transfers = await ExpectAsync(Confirmed, deposit);

        await ExpectAsync(Contradicted, deposit with { Chain = "eip155:1" });
        await ExpectAsync(Contradicted, deposit with { Address = Stranger });
        await ExpectAsync(Contradicted, deposit with { Address = Stranger }, new ExpectedDeposit(Stranger));
        await ExpectAsync(Contradicted, deposit with { Asset = Symbol });
        await ExpectAsync(Contradicted, deposit with { Asset = Symbol, Contract = Contract });
        await ExpectAsync(Contradicted, deposit with { Amount = "3" });
        await ExpectAsync(Contradicted, deposit with { Units = "2" });
        await ExpectAsync(Contradicted, deposit with { Decimals = 6 });
        await ExpectAsync(Contradicted, deposit with { BlockHash = NoHash });
        await ExpectAsync(Contradicted, deposit with { Hash = NoHash });
        await ExpectAsync(Contradicted, deposit with { Position = "log 0" });
        await ExpectAsync(Contradicted, ByBalance(deposit));
        await ExpectAsync(Unprovable, deposit with { State = DepositStates.Held });
        await ExpectAsync(Unprovable, deposit, new ExpectedDeposit(Payee) { GasAccount = Payer });

        _booked.UnionWith(transfers);
        await ExpectAsync(Contradicted, deposit);
    }

    [Fact]
    public async Task Coin_from_a_contract_is_confirmed_once_and_only_whole()
    {
        // CALL(gas, the payee, the call's value, no data).
        await Chain.CallAsync("anvil_setCode", Contract, $"0x60006000600060003473{Payee[2..]}5af100");
        var call = DepositOf(await FinaliseAsync(await SendAsync(Contract, Amount))) with { Position = "call 1" };
        var gain = ByBalance(call);

        await ExpectAsync(Contradicted, gain with { Amount = "3" });
        Assert.Equal(await ExpectAsync(Confirmed, call), await ExpectAsync(Confirmed, gain));

        _settings.Traces = false;
        await ExpectAsync(Contradicted, gain with { Amount = "3" });
        await ExpectAsync(Unprovable, gain with { Amount = "1" });
        Assert.Equal(await ExpectAsync(Confirmed, call), await ExpectAsync(Confirmed, gain));
    }

    [Fact]
    public async Task Loss_takes_another_block_that_is_final()
    {
        var final = BlockOf(await FinaliseAsync(await SendAsync(Payee, Amount)));
        using var verifier = new EventVerifier(_settings);

        Assert.Equal(Contradicted, (await verifier.VerifyLossAsync(final, Cancel)).Kind);
        Assert.Equal(Confirmed, (await verifier.VerifyLossAsync(new(final.Number, NoHash), Cancel)).Kind);
        Assert.Equal(Pending, (await verifier.VerifyLossAsync(new(final.Number + 1, NoHash), Cancel)).Kind);
    }

    [Theory, InlineData(null), InlineData(Symbol)]
    public async Task Paid_payment_is_compared_in_every_field(string? asset)
    {
        await LetTokenDeliverAsync(Amount);
        var (paid, order) = await PayAsync(asset);
        var transfers = await ExpectAsync(Confirmed, paid, order);

        await ExpectAsync(Contradicted, paid with { Chain = "eip155:1" }, order);
        await ExpectAsync(Contradicted, paid with { To = Stranger }, order);
        await ExpectAsync(Contradicted, paid with { To = Stranger }, order with { To = Stranger });
        await ExpectAsync(Contradicted, paid with { Amount = "1" }, order);
        await ExpectAsync(Contradicted, paid with { Amount = "1" }, order with { Amount = "1" });
        await ExpectAsync(Contradicted, paid with { Contract = Stranger }, order);
        await ExpectAsync(Contradicted, paid with { Fee = "1" }, order);
        await ExpectAsync(Contradicted, paid with { Hash = NoHash }, order);
        await ExpectAsync(Contradicted, paid with { Block = paid.Block! with { Hash = NoHash } }, order);
        await ExpectAsync(Contradicted, paid, order with { From = Stranger });
        await ExpectAsync(Contradicted, paid, order with { Nonce = 1 });
        await ExpectAsync(Contradicted, paid with { State = PaymentStates.Cancelled }, order);
        await ExpectAsync(Contradicted, paid with { State = PaymentStates.Reverted }, order);
        await ExpectAsync(Contradicted, paid with { State = PaymentStates.Dropped }, order);
        await ExpectAsync(Unprovable, paid with { State = PaymentStates.Sent }, order);
        if (asset is null)
            await ExpectAsync(Contradicted, paid, order with { Data = new byte[] { 1 } });

        _booked.UnionWith(transfers);
        await ExpectAsync(Contradicted, paid, order);
        await ExpectAsync(Confirmed, paid with { State = PaymentStates.Dropped }, order);
    }

    [Theory, InlineData(null), InlineData(Symbol)]
    public async Task Failed_payment_is_not_final_and_is_refunded_only_by_its_nonce(string? asset)
    {
        // The payee reverts every call.
        await Chain.CallAsync("anvil_setCode", Payee, "0x60006000fd");
        await LetTokenDeliverAsync(0);
        var (failed, order) = await PayAsync(asset);

        await ExpectAsync(Contradicted, failed, order);
        await ExpectAsync(Confirmed, failed with { State = PaymentStates.Reverted }, order);
        await ExpectAsync(Unprovable, failed with { State = PaymentStates.Reverted }, order with { Nonce = null });
    }

    [Fact]
    public async Task Token_that_delivers_a_part_has_neither_paid_nor_failed()
    {
        await LetTokenDeliverAsync(Amount - 1);
        var (payment, order) = await PayAsync(Symbol);

        await ExpectAsync(Contradicted, payment, order);
        await ExpectAsync(Unprovable, payment with { State = PaymentStates.Reverted }, order);
    }

    [Fact]
    public async Task Drop_is_judged_by_the_final_transaction_with_its_sender_and_nonce()
    {
        // In its block, the payment has nonce 1 and comes after a stranger's nonces 0 and 1.
        foreach (var sender in (string[])[Stranger, Stranger, Payer])
            await SendAsync(sender, 0, from: sender);
        var (paid, order) = await PayAsync(asset: null);
        var dropped = paid with { State = PaymentStates.Dropped };

        await ExpectAsync(Confirmed, dropped, order with { Nonce = 0 });
        await ExpectAsync(Contradicted, dropped, order with { Nonce = 1 });
        await ExpectAsync(Unprovable, dropped, order with { Nonce = 2 });

        _settings.Confirmations++;
        await ExpectAsync(Pending, dropped, order with { Nonce = 0 });
    }

    private static PaymentBlock BlockOf(Receipt receipt) => new((long)receipt.BlockNumber, $"{receipt.BlockHash}");

    private static DepositStatus ByBalance(DepositStatus deposit) =>
        deposit with
        {
            Hash = null,
            Position = $"balance in block {deposit.Block}",
        };

    private static DepositStatus DepositOf(Receipt receipt) =>
        Filled.Sparse<DepositStatus>() with
        {
            Chain = "eip155:31337",
            State = DepositStates.Final,
            Address = Payee,
            Asset = "ETH",
            Amount = "2",
            Hash = $"{receipt.Transaction}",
            Position = "value",
            Block = (long)receipt.BlockNumber,
            BlockHash = $"{receipt.BlockHash}",
        };

    // Whatever it is asked, the token logs Transfer(caller, payee, units).
    private async Task LetTokenDeliverAsync(ulong units)
    {
        const string Topic = "ddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef";
        await Chain.CallAsync("anvil_setCode", Contract, $"0x67{units:x16}60005273{Payee[2..]}337f{Topic}60206000a300");
    }

    private async Task<(PaymentStatus Final, OrderedPayment Order)> PayAsync(string? asset)
    {
        var transfer = Hex.Encode(Erc20.Transfer(EthereumAddress.Parse(Payee).Value, Amount));
        var hash = await (asset is null ? SendAsync(Payee, Amount) : SendAsync(Contract, 0, transfer));
        var receipt = await FinaliseAsync(hash);
        var final = Filled.Sparse<PaymentStatus>() with
        {
            Chain = "eip155:31337",
            State = PaymentStates.Final,
            To = Payee,
            Amount = "2",
            Contract = asset is null ? null : Contract,
            Hash = $"{hash}",
            Block = BlockOf(receipt),
            Fee = EtherAmount.ToEther(receipt.Fee),
        };
        return (final, new(Payer, Payee, "2") { Asset = asset, Nonce = 0 });
    }

    private async Task<Hash256> SendAsync(string to, ulong wei, string data = "0x", string from = Payer)
    {
        var call = new JsonObject
        {
            ["from"] = from,
            ["to"] = to,
            ["value"] = $"0x{wei:x}",
            ["data"] = data,
            ["gas"] = "0x40000",
        };
        return Hash256.Parse((await Chain.CallAsync("eth_sendTransaction", call)).ToString());
    }

    // The transaction's block becomes the last final one.
    private async Task<Receipt> FinaliseAsync(Hash256 transaction)
    {
        await Chain.MineAsync(2, Cancel);
        return (await Chain.Client.ReceiptAsync(transaction, Cancel).Must()).Receipt!;
    }

    private Task<IReadOnlyList<string>> ExpectAsync(VerdictKind kind, DepositStatus deposit, ExpectedDeposit? expected = null) =>
        ExpectAsync(kind, verifier => verifier.VerifyDepositAsync(deposit, expected ?? new(Payee), IsBookedAsync, Cancel));

    private Task<IReadOnlyList<string>> ExpectAsync(VerdictKind kind, PaymentStatus payment, OrderedPayment order) =>
        ExpectAsync(kind, verifier => verifier.VerifyPaymentAsync(payment, order, IsBookedAsync, Cancel));

    private async Task<IReadOnlyList<string>> ExpectAsync(VerdictKind kind, Func<EventVerifier, Task<Verdict>> ask)
    {
        using var verifier = new EventVerifier(_settings);
        var verdict = await ask(verifier);
        Assert.True(verdict.Kind == kind, $"{verdict.Kind} instead of {kind}: {verdict.Reason}");
        return verdict.Transfers;
    }

    private Task<bool> IsBookedAsync(string transfer) => Task.FromResult(_booked.Contains(transfer));
}
