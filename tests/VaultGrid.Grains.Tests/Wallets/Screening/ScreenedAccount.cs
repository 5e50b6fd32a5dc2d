using System.Security.Cryptography;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>An account whose payments are screened, with a payer that has pins, and a screener that isn't started yet.</summary>
internal sealed class ScreenedAccount(SweepSite site, SweptAccount swept, OwnCallPayer payer, ListScreener screener) : IAsyncDisposable
{
    private static readonly string[] Rules =
    [
        $"{SweptAccount.Sweeps} by local",
        $"{SweptAccount.TopUps} by local",
        "permit transfer to self on bitcoin:regtest fee-total 0.1 BTC in 1d by local",
        "permit transfer from m/44'/60'/0'/0/0 fee 0.01 ETH by local screened by screen",
        "permit transfer on bitcoin:regtest fee 0.01 BTC by local screened by screen",
        "permit transfer screened by screen",
    ];

    public SweptAccount Swept => swept;

    public WalletAccountStatus Status => swept.Status;

    public string Name => Status.Name;

    public OwnCallPayer Payer => payer;

    public ListScreener Screener => screener;

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    /// <summary>Its own address has 10 ETH or three coins of 1 BTC, unless deposits are screened.</summary>
    public static async Task<ScreenedAccount> OpenAsync(
        ScreeningSite screening,
        KeyCustody custody = KeyCustody.Shared,
        bool isBitcoin = false,
        bool holdsDeposits = false,
        string[]? rules = null,
        bool isReviewed = false
    )
    {
        var site = screening.Sweeps;
        var policy = site.PolicyOf(custody, rules ?? Rules);
        policy = policy with
        {
            Permissions = [.. policy.Permissions, KeyGrant.For(screening.Screener.Certificate, KeyOperations.Sign)],
            Rules = policy.Rules!.WithDepositScreener(holdsDeposits ? ListScreener.Name : null).Value.WithScreenedSweeps(true),
        };
        if (isReviewed)
            policy = policy with
            {
                Permissions = [KeyGrant.For(screening.Reviewer.Certificate, KeyOperations.Sign), .. policy.Permissions],
                Rules = policy.Rules.WithReviewers([screening.Reviewer.Certificate.Identity.Name]).Value,
            };
        var key = await site.MakeKeyAsync(custody, policy);

        // The wallet takes its keepers from the nodes that are known to hold the key.
        await Task.WhenAll(SweepSite.Clusters.All.Select(site.SynchroniseAsync));
        var swept = isBitcoin ? await OpenBitcoinAsync(site, custody, key) : await SweptAccount.OpenAsync(site, custody, key);
        var verifier = site.NewVerifier();
        var payer = (await OwnCallPayer.OpenAsync(site.Client, site.Identity, swept.Status.Name, verifier, Cancellation)).Value;
        var account = new ScreenedAccount(site, swept, payer, new ListScreener(site.Connect(screening.Screener), screening.Screener));
        if (!holdsDeposits)
            await account.FundAsync();
        return account;
    }

    public string NewPayee() =>
        Status.ExtendedPublicKey is null
            ? new EthereumAddress(RandomNumberGenerator.GetBytes(EthereumAddress.Size)).ToString()
            : BitcoinAddress.Of(LockingScript.P2wsh(RandomNumberGenerator.GetBytes(8)), BitcoinNetwork.Regtest)!.ToString();

    public PaymentOrder Order(string id, string? to = null, string amount = "0.1") =>
        new()
        {
            Id = id,
            To = to ?? NewPayee(),
            Amount = amount,
            Unlisted = true,
        };

    public void StartScreener() => screener.Start(Status);

    /// <summary>Repeats an own call until it no longer waits.</summary>
    public Task<PaymentStatus> PayAsync(PaymentOrder order) =>
        Wait.ForAsync($"a verdict on {order.Id}", async () =>
            (await payer.PayAsync(order, Cancellation)).Value is { State: not PaymentStates.Unsigned } payment ? payment : null
        );

    /// <summary>Orders a payment that gives way, and has it approved.</summary>
    public async Task<PaymentStatus> ApproveAsync(PaymentOrder order, string? account = null)
    {
        var payment = (await site.Wallet.SendAsync(account ?? Name, order with { GivesWay = true }, Cancellation)).Value;
        await ApproveAsync(payment.RequestId!.Value);
        return payment;
    }

    // A refusal may close the request at any moment.
    public async Task ApproveAsync(RequestId request, Range? admins = null)
    {
        var filed = (await site.Client.GetRequestAsync(request, Cancellation)).Value;
        if (filed.State != "open")
            return;
        var document = RequestDocument.Parse(filed.Request!.Value.Span).Value;
        foreach (var admin in Enumerable.Range(0, 2).Take(admins ?? ..))
            _ = await site.Client.ApproveAsync(request, site.Grid.Approve(document, admin), Cancellation);
    }

    public async Task<PaymentStatus> GetAsync(string id) => (await site.Wallet.GetPaymentAsync(Name, id, Cancellation)).Value;

    /// <summary>Mines until a payment has ended.</summary>
    public async Task<PaymentStatus> EndOfAsync(string id)
    {
        PaymentStatus payment = null!;
        await Wait.UntilAsync(
            () => $"{id} is {payment.State}: {payment.Detail}",
            HasEndedAsync,
            TestAccount.Patience,
            TimeSpan.FromMilliseconds(200)
        );
        return payment;

        async Task<bool> HasEndedAsync()
        {
            await swept.MineAsync();
            return PaymentStates.IsEnd((payment = await GetAsync(id)).State);
        }
    }

    public async Task<IReadOnlyList<ScreeningStatus>> ScreeningsAsync(string state) =>
        (await site.Wallet.ListScreeningsAsync(Status.Clusters[0], Status.Key!.Value, new() { State = state }, Cancellation)).Value.Items;

    public Task<Outcome<ScreeningStatus>> AddAsync(ScreeningVerdict verdict) =>
        site.Wallet.AddVerdictAsync(Status.Clusters[0], Status.Key!.Value, verdict, Cancellation);

    /// <summary>An administrator's word for a sheet.</summary>
    public Task<Outcome<ScreeningStatus>> ReleaseAsync(Hash256 sheet, int admin, Hash256? freeze = null)
    {
        var (signer, statement) = (
            site.Grid.Admins.Admins[admin],
            VerdictStatement.For(sheet, true, TestClock.Now, "a namesake").Qualified(DepositMeasure.None, freeze)
        );
        var signature = ((ECDsa)signer.Key).SignData(statement.ToBytes(), HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
        return AddAsync(ScreeningVerdict.Of(statement, "a namesake", signer.Der, signature) with { Freeze = freeze });
    }

    public Task ScreenDepositsByAsync(string? name) =>
        ChangePolicyAsync(policy => policy with { Rules = policy.Rules!.WithDepositScreener(name).Value });

    public async Task ChangePolicyAsync(Func<KeyPolicy, KeyPolicy> change)
    {
        var key = (await site.Client.GetKeyAsync(VaultSite.Cluster, Status.KeyId!.Value, Cancellation)).Value;
        var policy = KeyPolicy.Parse(key.PolicyDocument.Span).Value;
        var next = change(policy) with { Number = policy.Number + 1, Predecessor = key.Policy };
        await site.Grid.DoAsync(site.Grid.Admins.ChangePolicy(key.Key, policy, next), next.ToUtf8());
        await site.SynchroniseAsync(VaultSite.Cluster);
    }

    public ValueTask DisposeAsync() => screener.DisposeAsync();

    private static async Task<SweptAccount> OpenBitcoinAsync(SweepSite site, KeyCustody custody, KeyId key)
    {
        await site.Bitcoin.FundAsync(BitcoinFaucet.Stranger, 100_000);
        var main = await site.OpenAsync(key, "main", "regtest", SweepSite.PathsOf(custody, "m/84'/1'/0'"));
        return await SweptAccount.OfAsync(site, main, gas: null);
    }

    private async Task FundAsync()
    {
        if (Status.ExtendedPublicKey is null)
        {
            await site.Chain.FundAsync(SweptAccount.AddressOf(Status.Address), 10 * EtherAmount.WeiPerEther, Cancellation);
            return;
        }

        await site.Bitcoin.FundAsync(BitcoinAddress.Parse(Status.Address).Value.Script, 100_000_000, 100_000_000, 100_000_000);
        await swept.UntilAsync("its coins are there", async () =>
            (await site.Wallet.GetBalancesAsync(Name, Cancellation)).Is(out var page, out _) && page.Items[0].Available == "3"
        );
    }
}
