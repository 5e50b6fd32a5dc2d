using Microsoft.Extensions.Logging.Abstractions;
using VaultGrid.Grains.Approvals;
using VaultGrid.Silo.History;

namespace VaultGrid.Grains.Tests.History;

/// <summary>Requests that expired long ago go, with everything that was kept for them.</summary>
public sealed class RetentionTests
{
    [Fact]
    public async Task An_old_request_is_gone_after_a_start_too_and_the_audit_log_still_tells_of_it()
    {
        await using var site = await VaultSite.StartWithKeyAsync(2);
        var done = (await site.ExecuteAsync(site.SignRequest())).EnsureDone();
        var retention = new HistoryRetention(
            site.Grains,
            site.Service<IRequestHistory>(),
            TimeSpan.FromDays(1),
            TimeProvider.System,
            NullLogger<HistoryRetention>.Instance
        );
        Assert.Equal(0, await retention.RemoveAsync(DateTimeOffset.UtcNow, VaultSite.Cancellation));
        Assert.Null((await site.Grid.GetRequestAsync(done.RequestId, VaultSite.Cancellation)).Refusal);

        Assert.InRange(await retention.RemoveAsync(done.Expires.AddDays(8), VaultSite.Cancellation), 2, 10);
        await site.StopSiloAsync();
        await site.StartSiloAsync();
        Assert.Equal(RefusalCode.RequestUnknown, (await site.Grid.GetRequestAsync(done.RequestId, VaultSite.Cancellation)).Refusal?.Code);
        Assert.Empty((await site.Grid.ListRequestsAsync(new Client.RequestQuery(), VaultSite.Cancellation)).Value.Items);
        _ = (await site.Grid.GetAuditLogAsync(VaultSite.Cluster, VaultSite.Cancellation)).Value;
        var log = (await site.Grid.ListAuditAsync(VaultSite.Cluster, new PageQuery { Limit = 100 }, VaultSite.Cancellation)).Value;
        Assert.Contains(log.Items, entry => entry.Request == done.Hash);
        (await site.ExecuteAsync(site.SignRequest(1))).EnsureDone();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Nothing_is_left_of_requests_that_went(bool onPostgres)
    {
        await using var site = await VaultSite.StartWithKeyAsync(1, onPostgres ? [VaultSite.OnPostgres] : []);
        var done = (await site.ExecuteAsync(site.SignRequest())).EnsureDone();
        await site.StoreAsReleasedAsync(done.RequestId);
        var states = onPostgres
            ? "SELECT count(*) FROM OrleansStorage WHERE GrainTypeString = 'request'"
            : "SELECT count(*) FROM grain_state WHERE name = 'request'";
        Assert.Equal(1L, await site.SqlAsync(states));
        var retention = new HistoryRetention(
            site.Grains,
            site.Service<IRequestHistory>(),
            TimeSpan.FromDays(1),
            TimeProvider.System,
            NullLogger<HistoryRetention>.Instance
        );
        Assert.InRange(await retention.RemoveAsync(done.Expires.AddDays(8), VaultSite.Cancellation), 1, 10);
        Assert.Equal(0L, await site.SqlAsync(states));
        Assert.Equal(0L, await site.SqlAsync("SELECT count(*) FROM request_history"));
    }

    [Fact]
    public async Task A_request_that_can_not_go_holds_up_no_other()
    {
        await using var site = await VaultSite.StartWithKeyAsync(1);
        var damaged = (await site.ExecuteAsync(site.SignRequest())).EnsureDone();
        var sound = (await site.ExecuteAsync(site.SignRequest(1))).EnsureDone();
        await site.SqlAsync($"UPDATE request_history SET papers = x'7b' WHERE request_id = '{damaged.RequestId.Value}'");
        var retention = new HistoryRetention(
            site.Grains,
            site.Service<IRequestHistory>(),
            TimeSpan.FromDays(1),
            TimeProvider.System,
            NullLogger<HistoryRetention>.Instance
        );
        Assert.InRange(await retention.RemoveAsync(sound.Expires.AddDays(8), VaultSite.Cancellation), 1, 10);
        Assert.Equal(
            damaged.RequestId,
            Assert.Single((await site.Grid.ListRequestsAsync(new Client.RequestQuery(), VaultSite.Cancellation)).Value.Items).RequestId
        );
    }
}
