using VaultGrid.Relay;
using VaultGrid.Silo.Storage.Postgres;

namespace VaultGrid.Silo.Health;

/// <summary>Notices that PostgreSQL takes no more writes, or that its list of silos has gone back.</summary>
internal sealed class DatabaseWatch(PostgresPool pool, IMembershipTable table, IClusterMembershipService membership, ILocalSiloDetails own)
    : IJobSource
{
    private readonly TaskCompletionSource _forgotten = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>
    /// Completes once the list of silos has gone back. Orleans ignores an older list, so the silos that start afterwards would form a
    /// second grid beside this one.
    /// </summary>
    public Task Forgotten => _forgotten.Task;

    public IEnumerable<PeriodicJob> Jobs => [new("database-check", TimeSpan.FromSeconds(10), CheckAsync)];

    private async Task CheckAsync(CancellationToken cancellationToken)
    {
        // The snapshot is taken first: each of its versions was committed, so a later read of a sound table isn't older.
        var known = membership.CurrentSnapshot;
        await pool.CheckAsync(cancellationToken);
        var stored = await table.ReadAllAsync(cancellationToken);
        if (HasGoneBack(known, stored))
            _forgotten.TrySetResult();
    }

    // Silos that have started since a restore may have brought the table's version up again.
    private bool HasGoneBack(ClusterMembershipSnapshot known, MembershipTableData stored)
    {
        var listed = stored.Members.Select(row => row.Item1).Where(silo => silo.Status == SiloStatus.Active);
        var active = listed.Select(silo => silo.SiloAddress).ToHashSet();
        var knownActive = known.Members.Values.Where(silo => silo.Status == SiloStatus.Active).Select(silo => silo.SiloAddress);
        return stored.Version.Version < known.Version.Value
            || (stored.Version.Version == known.Version.Value && !active.SetEquals(knownActive))
            || !active.Contains(own.SiloAddress);
    }
}
