using VaultGrid.Agent.Tests.Ethereum;
using VaultGrid.Agent.Wallets;
using VaultGrid.Model.Rules;

namespace VaultGrid.Agent.Tests.Wallets;

/// <summary>The agent's own calls behind a relay that changes one thing in an answer.</summary>
public sealed class OwnCallLieTests(AgentGrid grid)
{
    private readonly LyingRelay _relay = LyingRelay.Before(grid.Client);
    private readonly string _stranger = TestAccount.NewAddress().ToString();

    private OwnCalls Calls => field ??= new(_relay.Grid, grid.Desk, grid.Core.Verifier!);

    [Fact]
    public async Task Address_book_is_compared_with_the_policy_in_every_entry()
    {
        var account = await TestAccount.RuledAsync(grid, inWallet: true);
        var (acme, other) = (account.Payee.ToString(), TestAccount.NewAddress().ToString());
        NamedAddress[] book = [new("book", acme), new("acme", acme), new("book", other)];
        var rules = PolicyRules.Create([PolicyRule.Understand("permit transfer").Value], [], book, []).Value;
        await grid.ChangePolicyAsync(account.Key, policy => policy with { Rules = rules });
        var truth = new BookEntry(acme, ["book", "acme"], "acme");
        BookEntry[] lies = [new(other, [], "acme"), new(other, [], "book"), new(other, ["acme"], null), new(_stranger, [], null)];

        await ShowAsync(truth).Must();
        foreach (var lie in lies)
            Refused(RefusalCode.GridUnverified, await ShowAsync(truth, lie));

        Task<Outcome<Page<BookEntry>>> ShowAsync(params BookEntry[] entries)
        {
            Answer(nameof(IWallet.GetAddressBookAsync), new Page<BookEntry>(entries, null));
            return Calls.GetBookAsync(account.Wallet!, Cancel);
        }
    }

    [Fact]
    public async Task Payment_that_is_shown_as_sent_is_compared_with_its_order()
    {
        var account = await TestAccount.RuledAsync(grid, inWallet: true);
        var sent = await Calls.PayAsync(account.Wallet!, OrderOf(account), Cancel).Must();

        Answer(nameof(IWallet.SendAsync), sent with { To = _stranger });
        Refused(RefusalCode.GridUnverified, await Calls.PayAsync(account.Wallet!, OrderOf(account), Cancel));

        Answer(nameof(IWallet.SendAsync), sent with { Amount = "0.5" });
        Refused(RefusalCode.GridUnverified, await Calls.PayAsync(account.Wallet!, OrderOf(account), Cancel));
    }

    [Fact]
    public async Task Payment_in_the_place_of_a_cancellation_is_not_signed()
    {
        var account = await TestAccount.RuledAsync(grid, inWallet: true);
        var payment = await grid.Client.Wallet.SendAsync(account.Wallet!, OrderOf(account) with { CallerSigns = true }, Cancel).Must();
        var disguised = payment with { Transactions = [payment.Transactions[0] with { Cancels = true }] };

        Assert.Null((await Calls.SignCancellationAsync(account.Wallet!, payment, Cancel).Must()).Hash);
        Refused(RefusalCode.WalletSignature, await Calls.SignCancellationAsync(account.Wallet!, disguised, Cancel));
    }

    private static PaymentOrder OrderOf(TestAccount account) =>
        new()
        {
            Id = "rent",
            To = account.Payee.ToString(),
            Amount = "1",
        };

    private void Answer<T>(string method, T answer)
        where T : notnull => _relay.Lies[method] = (_, _) => Task.FromResult<Outcome<T>>(answer);
}
