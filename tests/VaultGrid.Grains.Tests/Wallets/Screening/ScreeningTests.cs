using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Screenings;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Screening as its users' calls go: through relay, silo and enclaves, onto the chains.</summary>
public sealed partial class ScreeningTests(ScreeningSite screening) : IClassFixture<ScreeningSite>, IAsyncDisposable
{
    private static CancellationToken Cancellation => VaultSite.Cancellation;

    private SweepSite Site => screening.Sweeps;

    public ValueTask DisposeAsync() => screening.RenewIfFailedAsync();

    // The silo believes its database, so a false row there makes it bring the enclaves what a hostile silo would.
    [Theory, OnLoop, InlineData(KeyCustody.Copied), InlineData(KeyCustody.Shared)]
    public async Task Silo_that_leaves_out_forges_replays_or_reuses_a_verdict_gets_no_signature(KeyCustody custody)
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, custody);
        var (payee, other) = (account.NewPayee(), account.NewPayee());
        ScreeningVerdict genuine = null!;
        Assert.Null(await CallUnderAsync(account, payee, nonce: 0, sheet => genuine = VerdictOn(sheet, screening.Screener)));

        (string To, ulong Nonce, Func<Hash256, ScreeningVerdict?> Lie)[] lies =
        [
            (payee, 1, _ => genuine),
            (other, 0, _ => genuine),
            (other, 1, _ => null),
            (other, 2, sheet => VerdictOn(sheet, Site.Identity)),
            (other, 3, sheet => VerdictOn(sheet, Site.Identity) with { Certificate = genuine.Certificate }),
            (other, 4, sheet => VerdictOn(sheet, screening.Screener, clears: false)),
            (other, 5, sheet => VerdictOn(sheet, screening.Screener, hoursAgo: 2)),
        ];
        foreach (var (to, nonce, lie) in lies)
            Assert.Equal(RefusalCode.ScreeningWaits, (await CallUnderAsync(account, to, nonce, lie))?.Code);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Sweeper_signs_only_for_clearances_that_it_has_verified(bool isBitcoin)
    {
        await using var account = await ScreenedAccount.OpenAsync(screening, isBitcoin: isBitcoin, holdsDeposits: true);
        account.StartScreener();
        await DepositAsync(account, await account.Swept.AddressOfAsync("alice"));
        await account.Swept.UntilFinalAsync(1);
        if (!isBitcoin)
            await SignOwnSweepAsync(account, "alice");
        var sweep = await Wait.ForAsync("its transfer is ordered", async () =>
            (await Site.Wallet.SweepAsync(account.Name, account.Swept.Order, Cancellation)).Value.Items is [{ Transfer: not null } one]
                ? one
                : null
        );
        var clearance = Assert.Single(sweep.Clearances!);
        var sheet = ScreeningSheet.Parse(clearance.Sheet.Span).Value;
        var smaller = sheet with { Uses = [sheet.Uses[0], "another coin"], Lines = [sheet.Lines[0] with { Amount = 1 }] };
        ScreeningStatus[][] lies =
        [
            [],
            [clearance with { Verdicts = [VerdictOn(clearance.Id, Site.Identity)] }],
            [clearance with { Verdicts = [VerdictOn(clearance.Id, screening.Screener, clears: false)] }],
            [clearance with { Sheet = smaller.ToBytes(), Verdicts = [VerdictOn(smaller.Hash(), screening.Screener)] }],
        ];

        // In Bitcoin a cancellation is the same transaction.
        var transfer = sweep.Transfer! with { Transactions = [sweep.Transfer.Transactions[0] with { Cancels = isBitcoin }] };
        foreach (var lie in lies)
        {
            var page = Task.FromResult<Outcome<Page<SweepStatus>>>(
                new Page<SweepStatus>([sweep with { Clearances = lie, Transfer = transfer }], null)
            );
            var wallet = Liar.Of(Site.Wallet, nameof(IWallet.SweepAsync), page);
            var grid = Liar.Of<IVaultGrid>(Site.Client, $"get_{nameof(IVaultGrid.Wallet)}", wallet);
            var sweeper = (await Sweeper.OpenAsync(grid, Site.Identity, account.Name, Cancellation)).Value;
            var answered = Assert.Single((await sweeper.SweepAsync(account.Swept.Order, Cancellation)).Value);
            Assert.Contains("more than the key's screener has cleared", answered.Detail, StringComparison.Ordinal);
        }

        await account.Swept.SweepUntilAsync(SweepStates.Final);
        var cleared = await account.ScreeningsAsync(ScreeningStates.Cleared);
        Assert.Contains(cleared, one => SweepMark.Of(ScreeningSheet.Parse(one.Sheet.Span).Value) is { StaysInKey: true });
    }

    // As a program does that builds its own transactions. It is never sent.
    private async Task SignOwnSweepAsync(ScreenedAccount account, string customer)
    {
        var path = (await Site.Wallet.GetAddressAsync(account.Name, customer, null, Cancellation)).Value.Path;
        await Wait.ForAsync("a sweep beside the wallet is signed", async () =>
        {
            var call = CallToPay(account, path, account.Status.Address, nonce: 0, DerivationPath.Parse(account.Status.Path).Value);
            return (await Site.Client.ExecuteApprovedAsync(call, [], Cancellation)).Is(out var signed, out _) ? signed : null;
        });
    }

    private RequestSubmission CallToPay(ScreenedAccount account, string path, string to, ulong nonce, DerivationPath? payeePath = null)
    {
        var transaction = new Eip1559Transaction
        {
            ChainId = Site.Chain.ChainId,
            Nonce = nonce,
            GasLimit = 21000,
            To = SweptAccount.AddressOf(to),
            Value = 1,
            MaxFeePerGas = 100,
            MaxPriorityFeePerGas = 1,
        };
        return CallToSign(account, path, transaction.EncodeUnsigned(), payeePath);
    }

    private RequestSubmission CallToSign(ScreenedAccount account, string path, byte[] transaction, DerivationPath? payeePath = null)
    {
        var subject = new SigningSubject.Document(SigningAlgorithm.EthereumTransaction, Hash256.Sha256(transaction));
        var asked = new SubjectParameters(subject with { PayeePath = payeePath }, DerivationPath.Parse(path).Value);
        return OwnCall.ToSign(Site.Identity, account.Status.Key!.Value, account.Status.Clusters, asked, transaction, TestClock.Now);
    }

    // An own call beside the wallet, which the silo takes for cleared.
    private async Task<Refusal?> CallUnderAsync(ScreenedAccount account, string to, ulong nonce, Func<Hash256, ScreeningVerdict?> verdict)
    {
        var call = CallToPay(account, account.Status.Path, to, nonce);
        var calling = Site.Client.ExecuteApprovedAsync(call, [], Cancellation);

        var waiting = await Wait.ForAsync("the call waits", async () =>
            (await account.ScreeningsAsync(ScreeningStates.Waiting)).SingleOrDefault()
        );
        var inbox = await Site.Client.ListRequestsAsync(new() { Awaits = RequestQuery.Anybody }, Cancellation);
        Assert.DoesNotContain(inbox.Value.Items, request => request.RequestId == waiting.RequestId);
        var store = Site.Grid.Service<IScreeningStore>();
        var stored = (await store.FindAsync([waiting.Id], Cancellation)).Single();
        var cleared = stored.Screening with
        {
            State = ScreeningState.Cleared,
            Verdicts = verdict(waiting.Id) is { } one
                ? [new("client/screen", true, one.Time, one.Reason, one.Certificate, one.Signature)]
                : [],
        };
        Assert.True(await store.SaveAsync(stored with { Screening = cleared, Version = stored.Version + 1 }));
        return (await calling).Refusal;
    }
}
