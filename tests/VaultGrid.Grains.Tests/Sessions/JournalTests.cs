using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Signing;

namespace VaultGrid.Grains.Tests.Sessions;

/// <summary>Every journal that is kept is named by its request, and goes with it.</summary>
public sealed class JournalTests
{
    private static CancellationToken Cancellation => VaultSite.Cancellation;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Whatever_becomes_of_a_request_at_two_silos_no_journal_outlives_it(bool onPostgres)
    {
        var (sessions, gateways) = (new WatchedSessions(), new TrippedGateways());
        await using var site = await VaultSite.StartClustersAsync(
            2,
            1,
            services => services.AddSingleton<IIncomingGrainCallFilter>(sessions).AddSingleton<IClusterGateways>(gateways),
            onPostgres ? [VaultSite.OnPostgres] : []
        );
        var key = await site.DealAsync(2);
        RequestDesk[] desks =
        [
            .. Enumerable.Range(0, 2).Select(_ => ActivatorUtilities.CreateInstance<RequestDesk>(site.Service<IServiceProvider>())),
        ];
        var (good, forbidden, forged, busy) = (
            site.SignTogether(key, 1),
            site.SignTogether(key, 2, "m/44/61/0/0/0"),
            site.SignTogether(key, 3),
            site.SignTogether(key, 4)
        );

        Assert.Single((await AtBothAsync(good)).Select(answer => answer.ToOutcome().Value.Session).Distinct());
        Assert.All(await AtBothAsync(forbidden), answer => Assert.NotNull(answer.Refusal));
        Assert.All(await AtBothAsync(forged, isForged: true), answer =>
            Assert.Equal(RefusalCode.ApprovalInvalid, answer.ToOutcome().Code())
        );
        gateways.Before = (_, _, _) => Task.FromResult<Refusal?>(new Refusal(RefusalCode.EnclaveBusy, "busy"));
        for (var again = 0; again < 2; again++)
            Assert.All(await AtBothAsync(busy), answer => Assert.NotNull(answer.Refusal));

        // Journals that were only in memory are written when the silo stops.
        await site.StopSiloAsync();
        await site.StartSiloAsync();
        Assert.Equal(3, await sessions.JournalsAsync(site));
        foreach (var request in (SignRequest[])[good, forbidden, busy])
            await site.Grains.GetGrain<IApprovalRequestGrain>(request.Id.ToString()).ForgetAsync(DateTimeOffset.MaxValue, Cancellation);
        Assert.Equal(0, await sessions.JournalsAsync(site));

        Task<Answer<RequestReport>[]> AtBothAsync(SignRequest request, bool isForged = false)
        {
            var (submission, approvals) = site.Approved(request);
            var command = new ExecuteRequest(
                new SubmitRequest(submission.Request, default, VaultSite.Caller),
                [.. approvals.Select(given => new GivenApproval(given.Certificate, (isForged ? approvals[0] : given).Signature))]
            );
            return Task.WhenAll(desks.Select(desk => desk.ExecuteApprovedAsync(request.Id, command, Cancellation)));
        }
    }

    [Fact]
    public async Task A_signature_whose_journal_can_not_be_kept_is_answered()
    {
        var sessions = new WatchedSessions { Fails = method => method == nameof(ISigningSessionGrain.KeepAsync) };
        await using var site = await VaultSite.StartWithDealtKeyAsync(2, services =>
            services.AddSingleton<IIncomingGrainCallFilter>(sessions)
        );
        (await site.ExecuteAsync(site.SignTogether(site.Dealt))).EnsureDone();
    }
}
