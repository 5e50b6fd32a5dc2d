using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Grains.Tests.Sessions;
using VaultGrid.Silo.History;

namespace VaultGrid.Grains.Tests.History;

public sealed class JournalRetentionTests
{
    private static CancellationToken Cancellation => VaultSite.Cancellation;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Old_journals_go_after_a_restart_unless_they_gave_a_request_its_signature(bool onPostgres)
    {
        var sessions = new WatchedSessions();
        await using var site = await VaultSite.StartClustersAsync(
            2,
            1,
            services => services.AddSingleton<IIncomingGrainCallFilter>(sessions),
            onPostgres ? [VaultSite.OnPostgres] : []
        );
        var key = await site.DealAsync(2);
        var signed = (await site.ExecuteAsync(site.SignTogether(key, 1))).EnsureDone().Signature!.Session!.Value;
        Assert.NotNull((await site.ExecuteAsync(site.SignTogether(key, 2, "m/44/61/0/0/0"))).Refusal);

        // Callers that were cancelled never come back to have their journals kept or forgotten.
        var approved = site.Admins.Approved(site.SignTogether(key, 3));
        ImmutableArray<GivenApproval> approvals = [.. approved.Approvals.Select(one => new GivenApproval(one.Certificate, one.Signature))];
        var order = new SessionOrder(key.Key, [.. key.Threshold!.Clusters], approved.Request, approvals, default);
        Assert.NotNull((await AbandonedAsync(order)).Signature);
        Assert.NotNull((await AbandonedAsync(order with { Approvals = [] })).Refusal);

        await site.StopSiloAsync();
        await site.StartSiloAsync();
        Assert.Equal(4, await sessions.JournalsAsync(site));
        var retention = site.Service<JournalRetention>();
        Assert.Equal(0, await retention.RemoveAsync(DateTimeOffset.UtcNow.AddDays(-1), Cancellation));
        Assert.Equal(3, await retention.RemoveAsync(DateTimeOffset.UtcNow, Cancellation));

        Assert.Equal(1, await sessions.JournalsAsync(site));
        Assert.Null((await site.Grid.GetSessionAsync(signed, Cancellation)).Refusal);
        Assert.Empty(await site.Service<IStoredJournals>().ListUnclaimedAsync(Cancellation));

        Task<SessionReport> AbandonedAsync(SessionOrder abandoned) =>
            site
                .Grains.GetGrain<ISigningSessionGrain>(Hash256.Sha256(Guid.NewGuid().ToByteArray()).ToString())
                .RunAsync(abandoned, Cancellation);
    }
}
