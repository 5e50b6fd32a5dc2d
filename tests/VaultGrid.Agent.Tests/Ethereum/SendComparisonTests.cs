using System.Text.Json;
using VaultGrid.Agent.Ethereum;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Tests.Ethereum;

/// <summary>What the agent compares to pay a send once and as it was asked, with one field changed at a time.</summary>
public sealed class SendComparisonTests
{
    private const string Address = "0x3535353535353535353535353535353535353535";
    private const string Other = "0x3636363636363636363636363636363636363636";

    private static readonly SendRecord Send = SendRecord.FromJson(SendRecordTests.Version1)!;

    [Theory]
    [InlineData("from", Other, false, false)]
    [InlineData("to", Other, false, false)]
    [InlineData("value", "0x2", false, false)]
    [InlineData("data", "0x01", false, false)]
    [InlineData("nonce", "0x5", true, false)]
    [InlineData("gas", "0x6000", true, true)]
    [InlineData("gasPrice", "0x2", true, true)]
    public void Calls_are_one_payment_if_only_nonce_or_price_differ(string member, string value, bool isSame, bool reprices)
    {
        var first = CallWith("value", "0x1").Value;
        var second = CallWith(member, value).Value;

        Assert.Equal((isSame, reprices), (first.Intent == second.Intent, second.Reprices(first.Draft)));
    }

    [Fact]
    public void Call_for_another_chain_is_refused() =>
        Assert.Equal(RefusalCode.TransactionMalformed, CallWith("chainId", "0x2").Refusal?.Code);

    [Fact]
    public void Only_the_same_intent_repeats_a_send_and_only_until_it_is_answered()
    {
        var unanswered = Send with { State = SendState.Accepted };

        Assert.True(unanswered.IsRepeatedBy(Send.Intent, Send.Nonce));
        Assert.False(unanswered.IsRepeatedBy(default, Send.Nonce));
        Assert.False(Send.IsRepeatedBy(Send.Intent, Send.Nonce));
    }

    [Fact]
    public void Send_with_a_new_nonce_has_no_signature_yet() =>
        Assert.Null((Send with { Transaction = Send.Transaction.WithNonce(10) }).Signed);

    [Theory]
    [InlineData(null, 3, 3, true)]
    [InlineData(3UL, 3, 3, true)]
    [InlineData(4UL, 3, 3, false)]
    [InlineData(null, 3, 4, false)]
    public async Task Wallet_must_reserve_the_very_transaction_and_the_wanted_nonce(ulong? wanted, long told, ulong built, bool isTaken)
    {
        var payment = Filled.Sparse<PaymentStatus>() with { Nonce = told, Unsigned = Send.Transaction.WithNonce(built).EncodeUnsigned() };

        var reserved = await LedgerShowing(payment).ReserveAsync(Send.Id, Send.Transaction, wanted, Send.Expires, since: 0);

        Assert.Equal(isTaken, reserved.Refusal is null);
    }

    [Fact]
    public async Task Wallet_is_believed_only_about_a_hash_that_the_agent_has_signed()
    {
        Assert.IsType<Standing.Taken>(await StandingAsync(Send.Signed!.Hash));
        Assert.IsType<Standing.Contested>(await StandingAsync(Hash256.Sha256([1])));

        static async Task<Standing> StandingAsync(Hash256 hash)
        {
            var payment = Filled.Sparse<PaymentStatus>() with { State = PaymentStates.Sent, Hash = hash.ToString() };
            return (await LedgerShowing(payment).FindAsync(Send, isNonceGiven: false, since: 0)).Value;
        }
    }

    [Fact]
    public void Moved_send_is_found_for_a_day_by_its_intent_and_given_nonce_also_after_a_restart()
    {
        var folder = Directory.CreateTempSubdirectory("vga-");
        var time = new ManualTime();
        new RecentPayments(folder.FullName, time, Assert.Fail).Note(Send with { GivenNonce = 8, Request = default }, Send.Signed!.Hash);
        var restarted = new RecentPayments(folder.FullName, time, Assert.Fail);
        folder.Delete(recursive: true);

        time.Advance(TimeSpan.FromHours(23));
        Assert.Equal(Send.Hash, restarted.FindMoved(Send.Intent, given: 8));
        Assert.Null(restarted.FindMoved(Send.Intent, given: 9));
        Assert.Null(restarted.FindMoved(default, given: 8));
        time.Advance(TimeSpan.FromHours(1));
        Assert.Null(restarted.FindMoved(Send.Intent, given: 8));
    }

    private static Outcome<TransactionCall> CallWith(string member, string value)
    {
        var members = new Dictionary<string, string>
        {
            ["from"] = Address,
            ["to"] = Address,
            ["value"] = "0x1",
            ["gas"] = "0x5500",
            ["gasPrice"] = "0x1",
            [member] = value,
        };
        return TransactionCall.Of(JsonSerializer.SerializeToElement(members), chainId: 1);
    }

    private static WalletLedger LedgerShowing(PaymentStatus payment)
    {
        var wallet = System.Reflection.DispatchProxy.Create<IWallet, LyingRelay>();
        foreach (var method in new[] { nameof(IWallet.SendAsync), nameof(IWallet.GetPaymentAsync), nameof(IWallet.CancelAsync) })
            ((LyingRelay)wallet).Lies[method] = (_, _) => Task.FromResult<Outcome<PaymentStatus>>(payment);
        return new WalletLedger(wallet, "hot", EthereumAddress.Parse(Address).Value);
    }
}
