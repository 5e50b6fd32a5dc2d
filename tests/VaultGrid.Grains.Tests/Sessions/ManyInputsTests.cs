using Microsoft.Extensions.DependencyInjection;

namespace VaultGrid.Grains.Tests.Sessions;

/// <summary>A transaction of many inputs, each of which clusters sign in a session.</summary>
[OnLoop]
public sealed class ManyInputsTests
{
    private const string Coins = "m/84/1/0";

    [Fact]
    public async Task What_one_call_has_no_time_for_the_next_ones_sign()
    {
        await using var site = await VaultSite.StartClustersAsync(2, 1, null, ("VaultGrid:Grains:SigningPatience", "00:00:00.001"));
        var (request, psbt) = await SpendFourAsync(site);
        for (var signed = 1; signed < 4; signed++)
        {
            Assert.Equal(RefusalCode.GridUnavailable, (await site.ExecuteAsync(request, psbt)).Code());
            var status = (await site.Grid.GetRequestAsync(request.Id, VaultSite.Cancellation)).Value;
            Assert.Equal(("open", signed), (status.State, status.Signatures!.Count));
            Assert.Null(status.SignedBitcoin!.Transaction);
        }

        var done = (await site.ExecuteAsync(request, psbt)).EnsureDone();
        Assert.Equal(4, done.Signatures!.Count);
        Assert.NotNull(done.SignedBitcoin!.Transaction);
    }

    [Fact]
    public async Task Only_the_journal_that_the_request_names_is_kept()
    {
        var sessions = new WatchedSessions();
        await using var site = await VaultSite.StartClustersAsync(2, 1, services =>
            services.AddSingleton<IIncomingGrainCallFilter>(sessions)
        );
        var (request, psbt) = await SpendFourAsync(site);
        var done = (await site.ExecuteAsync(request, psbt)).EnsureDone();

        Assert.Equal((4, 1), (sessions.Run.Count, await sessions.JournalsAsync(site)));
        Assert.Null((await site.Grid.GetSessionAsync(done.Session!.Value, VaultSite.Cancellation)).Refusal);
    }

    [Fact]
    public async Task A_silo_that_goes_between_two_inputs_costs_no_signature()
    {
        var sessions = new WatchedSessions();
        await using var site = await VaultSite.StartClustersAsync(2, 1, services =>
            services.AddSingleton<IIncomingGrainCallFilter>(sessions)
        );
        var (request, psbt) = await SpendFourAsync(site);
        sessions.Fails = method => sessions.Run.Count == 2 && method != nameof(ISigningSessionGrain.KeepAsync);
        Assert.Equal(RefusalCode.GridUnavailable, (await site.ExecuteAsync(request, psbt)).Code());
        Assert.Equal(2, (await site.Grid.GetRequestAsync(request.Id, VaultSite.Cancellation)).Value.Signatures!.Count);

        sessions.Fails = _ => false;
        Assert.Equal((4, 4), ((await site.ExecuteAsync(request, psbt)).EnsureDone().Signatures!.Count, sessions.Run.Count));
    }

    private static async Task<(SignRequest Request, byte[] Psbt)> SpendFourAsync(VaultSite site)
    {
        var policy = TestGrid.Policy(KeyId.Parse("coins"), 2, site.Admins.Admins, null, Coins + "/*/*") with
        {
            Algorithms = [SigningAlgorithm.BitcoinTransaction],
        };
        var key = await site.DealAsync(2, policy: policy);
        var path = DerivationPath.Parse(Coins).Value;
        var account = ExtendedPublicKey
            .Parse((await site.Grid.GetAccountAsync(new ClusterId(1), key.KeyId, path, VaultSite.Cancellation)).Value.ExtendedPublicKey)
            .Value;
        var psbt = WatchedCoins.Spending(account, 0, 1, 2, 3);
        return (
            site.SignTogether(
                key,
                path: Coins,
                subject: new SigningSubject.Document(SigningAlgorithm.BitcoinTransaction, Hash256.Sha256(psbt), account)
            ),
            psbt
        );
    }
}
