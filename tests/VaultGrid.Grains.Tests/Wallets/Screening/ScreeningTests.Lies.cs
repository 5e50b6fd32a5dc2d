using Npgsql;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Storage.Postgres;
using VaultGrid.Silo.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

// The silo believes its database, so a false row there makes it bring the enclaves what a hostile silo would.
public sealed partial class ScreeningTests
{
    [Theory, InlineData(KeyCustody.Copied), InlineData(KeyCustody.Shared)]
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
            (other, 2, sheet => VerdictOn(sheet, Site.Grid.Identity)),
            (other, 3, sheet => VerdictOn(sheet, Site.Grid.Identity) with { Certificate = genuine.Certificate }),
            (other, 4, sheet => VerdictOn(sheet, screening.Screener, clears: false)),
            (other, 5, sheet => VerdictOn(sheet, screening.Screener, hoursAgo: 2)),
        ];
        foreach (var (to, nonce, lie) in lies)
            Assert.Equal(RefusalCode.ScreeningWaits, (await CallUnderAsync(account, to, nonce, lie))?.Code);
    }

    // An own call beside the wallet, which the silo takes for cleared.
    private async Task<Refusal?> CallUnderAsync(ScreenedAccount account, string to, ulong nonce, Func<Hash256, ScreeningVerdict?> verdict)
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
        }.EncodeUnsigned();
        var subject = new SigningSubject.Document(SigningAlgorithm.EthereumTransaction, Hash256.Sha256(transaction));
        var asked = new SubjectParameters(subject, DerivationPath.Parse(account.Status.Path).Value);
        var call = OwnCall.ToSign(
            Site.Grid.Identity,
            account.Status.Key!.Value,
            account.Status.Clusters,
            asked,
            transaction,
            DateTimeOffset.UtcNow
        );
        var calling = Site.Grid.Client.ExecuteApprovedAsync(call, [], Cancellation);

        var waiting = await Wait.ForAsync("the call waits", async () =>
            (await account.ScreeningsAsync(ScreeningStates.Waiting)).SingleOrDefault()
        );
        await using var source = NpgsqlDataSource.Create(Site.Database);
        var store = new ScreeningStore(new PostgresTables(source, prepares: false), new GridStateSerializer(GrainAssemblies.All));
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
