using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Tests.Wallets;

// What a screened key may spend. `AskGateAsync` asks for a signature beside the wallet, and never sends it.
public sealed partial class ScreeningTests
{
    private const ulong Ether = 1_000_000_000_000_000_000;
    private const ulong GateGas = 60_000;
    private const string TransferSelector = "a9059cbb";
    private const string ApproveSelector = "095ea7b3";
    private const string UnknownSelector = "12345678";

    private static readonly string[] GateRules =
    [
        "permit transfer from m/44'/60'/0'/0/0 fee 0.01 ETH by local screened by screen",
        "permit transfer on bitcoin:regtest fee 0.01 BTC by local screened by screen",
        "permit transfer with 1 of desk",
    ];

    [Fact, OnLoop]
    public async Task Signatures_take_together_no_more_than_is_cleared()
    {
        await using var account = await OpenWithDepositsAsync(isBitcoin: false, true, false);

        Assert.Equal(RefusalCode.ScreeningHeld, await AskGateAsync(account, Taking((2 * Ether) + 1, nonce: 0)));
        Assert.Equal(RefusalCode.PolicyRules, await AskGateAsync(account, Taking(Ether, nonce: 5, gasPrice: Ether / GateGas)));
        Assert.Null(await AskGateAsync(account, Taking(Ether, nonce: 0)));
        Assert.Equal(RefusalCode.ScreeningHeld, await AskGateAsync(account, Taking(Ether + 1, nonce: 1)));
        Assert.Null(await AskGateAsync(account, Taking(Ether, nonce: 1)));
        Assert.Null(await AskGateAsync(account, Taking(Ether - 1, nonce: 0)));
        Assert.Equal(RefusalCode.ScreeningHeld, await AskGateAsync(account, Taking(GateGas, nonce: 2)));

        // Only a transfer of nothing to the account itself is a cancellation, which may cost more than is left.
        var dearer = Taking(Ether + 1, nonce: 1, to: account.Status.Address);
        Assert.Equal(RefusalCode.ScreeningHeld, await AskGateAsync(account, dearer));
    }

    [Fact, OnLoop]
    public async Task Gate_passes_nothing_that_could_reach_a_held_token_or_unwatched_funds()
    {
        await using var account = await OpenWithDepositsAsync(isBitcoin: false, true);
        await Site.Chain.MintAsync(Site.Gold, SweptAccount.AddressOf(account.Status.Address), 20, Cancellation);
        await account.Swept.UntilAsync("the token is seen", async () => (await account.Swept.DepositsAsync()).Count == 2);
        var gold = $"{Site.Gold.Contract}";
        var arguments = $"{Sanctioned[2..].PadLeft(64, '0')}{21:x64}";
        Eip1559Transaction[] unbounded =
        [
            Taking(GateGas, to: gold, data: TransferSelector + arguments),
            Taking(GateGas, to: gold, data: ApproveSelector + arguments),
            Taking(GateGas, to: gold, data: UnknownSelector),
            Taking(GateGas, chainId: 1),
        ];

        foreach (var transaction in unbounded)
            Assert.Equal(RefusalCode.ScreeningHeld, await AskGateAsync(account, transaction));

        await UntilDepositsAsync(account, DepositStates.Final, DepositStates.Final);
        await FreezeAsync(account, (await account.Swept.DepositsAsync()).Single(deposit => deposit.Contract is not null));
        Assert.Equal(RefusalCode.ScreeningHeld, await AskGateAsync(account, Taking(GateGas, data: UnknownSelector)));
    }

    [Fact, OnLoop]
    public async Task Funds_that_no_watcher_saw_come_are_spent_only_on_the_quorums_waiver()
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, KeyCustody.Copied, rules: GateRules);
        await account.ScreenDepositsByAsync(ListScreener.Name);
        var policy = (await Site.Client.GetKeyAsync(VaultSite.Cluster, account.Status.KeyId!.Value, Cancellation)).Value.PolicyDocument;
        var waiver = $"{ScreeningWaiver.Prefix} our own funds";

        Assert.Equal(RefusalCode.ScreeningHeld, await RequestAsync("rent", approvers: 2));
        Assert.Equal(RefusalCode.ScreeningHeld, await RequestAsync(waiver, approvers: 1));
        Assert.Null(await RequestAsync(waiver, approvers: 2));

        Task<RefusalCode?> RequestAsync(string purpose, int approvers)
        {
            var subject = new SigningSubject.EthereumTransaction(Taking(Ether, nonce: 0).EncodeUnsigned());
            var request = Site.Grid.Admins.Sign(account.Status.Key!.Value, KeyPolicy.Parse(policy.Span).Value, subject);
            var (submission, approvals) = Site.Grid.Approved(request with { Purpose = purpose });
            return AskGateAsync(() => submission, [.. approvals.Take(approvers)]);
        }
    }

    [Fact, OnLoop]
    public async Task Coin_that_is_frozen_after_its_payment_was_built_is_not_signed_for()
    {
        await using var account = await OpenWithDepositsAsync(isBitcoin: true, true, true);
        var psbt = await BuildPsbtAsync(account, "3");
        Assert.Null(await AskGateAsync(account, psbt));

        await FreezeAsync(account, (await account.Swept.DepositsAsync())[0]);

        Assert.Equal(RefusalCode.ScreeningHeld, await AskGateAsync(account, psbt));
    }

    [Fact, OnLoop]
    public async Task Deposit_that_is_frozen_after_its_coin_was_spent_keeps_its_amount_of_the_other_coins()
    {
        await using var account = await OpenWithDepositsAsync(isBitcoin: true, true);
        var spent = Assert.Single(await account.Swept.DepositsAsync());
        await account.PayAsync(account.Order("first", amount: PaymentOrder.All));
        await account.EndOfAsync("first");
        await DepositAsync(account, account.Status.Address);
        await DepositAsync(account, account.Status.Address);
        await account.Swept.UntilFinalAsync(3);

        // Of the four coins that are left, this takes two and its fee.
        var psbt = await BuildPsbtAsync(account, "2");
        await FreezeAsync(account, spent);

        Assert.Equal(RefusalCode.ScreeningHeld, await AskGateAsync(account, psbt));
        Assert.Null((await Site.Wallet.CancelAsync(account.Name, "built", new(), Cancellation)).Refusal);
        Assert.Equal(RefusalCode.ScreeningHeld, await AskGateAsync(account, psbt));
        Assert.Equal(
            RefusalCode.ChainFunds,
            (await account.Payer.PayAsync(account.Order("much", amount: "2"), Cancellation)).Refusal?.Code
        );
        Assert.NotNull((await account.PayAsync(account.Order("rest", amount: "1.99"))).Hash);
    }

    [Fact, OnLoop]
    public async Task Deposit_that_is_not_final_yet_is_not_signed_away()
    {
        await using var account = await OpenWithDepositsAsync(isBitcoin: false, true);
        await DepositAsync(account, account.Status.Address);

        Assert.Equal(RefusalCode.ScreeningHeld, await AskGateAsync(account, Taking((2 * Ether) + 1)));
        Assert.Null(await AskGateAsync(account, Taking(2 * Ether)));
    }

    [Fact, OnLoop]
    public async Task Only_a_refused_deposit_is_returned_whole_once_and_under_approvals()
    {
        await using var account = await OpenWithDepositsAsync(isBitcoin: false, true, false);
        var refused = (await RefusedAsync(account)).Deposit!.Id;
        var cleared = (await account.Swept.DepositsAsync()).Single(deposit => deposit.Id != refused).Id;
        var order = account.Order(DepositReturns.IdsOf(refused).First(), amount: PaymentOrder.All);
        Assert.Equal("2", (await Site.Wallet.GetBalancesAsync(account.Name, Cancellation)).Value.Items[0].Available);

        Assert.Equal(RefusalCode.WalletConflict, await OrderAsync(order with { Id = DepositReturns.IdsOf(cleared).First() }));
        Assert.Equal(RefusalCode.WalletConflict, await OrderAsync(order with { Amount = "1" }));
        Assert.Equal(RefusalCode.WalletConflict, await OrderAsync(order with { Asset = "GOLD" }));
        Assert.Equal(RefusalCode.WalletConflict, await OrderAsync(order with { CallerSigns = true }));
        Assert.Null(await OrderAsync(order));
        Assert.Equal(RefusalCode.WalletConflict, await OrderAsync(order with { Id = DepositReturns.IdsOf(refused).ElementAt(1) }));

        async Task<RefusalCode?> OrderAsync(PaymentOrder asked) =>
            (await Site.Wallet.SendAsync(account.Name, asked, Cancellation)).Refusal?.Code;
    }

    [Theory, OnLoop, InlineData(false), InlineData(true)]
    public async Task Payment_that_has_no_nonce_reserves_its_funds(bool isBitcoin)
    {
        await using var account = await OpenWithDepositsAsync(isBitcoin, true);
        var order = account.Order("first", amount: "1.5") with { GivesWay = true };

        Assert.Null((await Site.Wallet.SendAsync(account.Name, order, Cancellation)).Value.Nonce);

        Assert.Equal(
            RefusalCode.ChainFunds,
            (await Site.Wallet.SendAsync(account.Name, order with { Id = "second" }, Cancellation)).Refusal?.Code
        );
    }

    // One deposit of two coins for each verdict, on the account's own address. The screener clears whatever comes later.
    private async Task<ScreenedAccount> OpenWithDepositsAsync(bool isBitcoin, params bool[] verdicts)
    {
        var account = await ScreenedAccount.OpenAsync(
            screening,
            KeyCustody.Copied,
            isBitcoin,
            holdsDeposits: true,
            GateRules,
            isReviewed: true
        );
        await Site.Wallet.WatchAsync(account.Name, new WatchOrder(), Cancellation);
        foreach (var _ in verdicts)
            await DepositAsync(account, account.Status.Address);
        await UntilDepositsAsync(account, [.. verdicts.Select(_ => DepositStates.Held)]);
        foreach (var (held, clears) in (await account.ScreeningsAsync(ScreeningStates.Waiting)).Zip(verdicts))
            await account.AddAsync(VerdictOn(held.Id, screening.Screener, clears));
        account.StartScreener();
        return account;
    }

    private async Task FreezeAsync(ScreenedAccount account, DepositStatus deposit)
    {
        var reviewer = ReviewerOf(account, screening.Reviewer);
        await DecideAsync(reviewer, (await reviewer.FindAsync(deposit.Id, Cancellation)).Value, ReviewDecision.Freeze);
    }

    private Task<byte[]> BuildPsbtAsync(ScreenedAccount account, string amount)
    {
        var order = account.Order("built", amount: amount) with { CallerSigns = true };
        return Wait.ForAsync("the order is cleared", async () =>
            (await Site.Wallet.SendAsync(account.Name, order, Cancellation)).Value.Unsigned?.ToArray()
        );
    }

    private Eip1559Transaction Taking(
        ulong weiWithFee,
        ulong nonce = 0,
        string? to = null,
        string data = "",
        ulong gasPrice = 1,
        ulong? chainId = null
    ) =>
        new()
        {
            ChainId = chainId ?? Site.Chain.ChainId,
            Nonce = nonce,
            To = SweptAccount.AddressOf(to ?? Sanctioned),
            Value = weiWithFee - (GateGas * gasPrice),
            Data = Convert.FromHexString(data),
            GasLimit = GateGas,
            MaxFeePerGas = gasPrice,
            MaxPriorityFeePerGas = 1,
        };

    private Task<RefusalCode?> AskGateAsync(ScreenedAccount account, Eip1559Transaction transaction) =>
        AskGateAsync(account, transaction.EncodeUnsigned());

    private Task<RefusalCode?> AskGateAsync(ScreenedAccount account, byte[] transaction)
    {
        var from = account.Status;
        var asked = PaymentCheck.Read(from, transaction, account.Payer.Policy.Book).Value.Asked;
        return AskGateAsync(() => OwnCall.ToSign(Site.Identity, from.Key!.Value, from.Clusters, asked, transaction, TestClock.Now), []);
    }

    private async Task<RefusalCode?> AskGateAsync(Func<RequestSubmission> request, RequestApproval[] approvals)
    {
        RefusalCode? code = null;
        await Wait.UntilAsync("the watcher has caught up", async () =>
        {
            code = (await Site.Client.ExecuteApprovedAsync(request(), approvals, Cancellation)).Refusal?.Code;
            return code != RefusalCode.ScreeningWaits;
        });
        return code;
    }
}
