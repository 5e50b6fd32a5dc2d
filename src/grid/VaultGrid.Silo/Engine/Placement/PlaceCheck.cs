using System.Collections.Frozen;
using Orleans.Metadata;

namespace VaultGrid.Silo.Engine.Placement;

/// <summary>
/// Fails a call that no silo can take: to an enclave whose silo is away, or to any grain once the last silo stops. Orleans would fail it
/// too, after trying again, and log an error with a stack trace for each.
/// </summary>
/// <remarks>A hosted service that is added after Orleans, so it hears that this silo stops before its place is gone.</remarks>
internal sealed class PlaceCheck(GridEngineOptions options, IServiceProvider services) : IOutgoingGrainCallFilter, IHostedService
{
    // Not injected: membership is itself built on grain calls, and so on their filters.
    private volatile IClusterMembershipService? _membership;
    private volatile SiloAddress? _leaving;
    private volatile Places? _places;
    private FrozenSet<GrainType> _attached = [];

    public Task StartAsync(CancellationToken cancellationToken)
    {
        _attached = options.AttachedGrains.Select(services.GetRequiredService<GrainTypeResolver>().GetGrainType).ToFrozenSet();
        _membership = services.GetRequiredService<IClusterMembershipService>();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        _leaving = services.GetRequiredService<ILocalSiloDetails>().SiloAddress;
        return Task.CompletedTask;
    }

    public Task Invoke(IOutgoingGrainCallContext context) =>
        HasPlace(context.TargetId)
            ? context.Invoke()
            : Task.FromException(new SiloUnavailableException($"no running silo can have the grain {context.TargetId}"));

    private bool HasPlace(GrainId grain)
    {
        if (_membership is not { } membership)
            return true;
        if (_attached.Contains(grain.Type))
            return Now(membership).Enclaves.Contains(grain.Key);
        return _leaving is null || grain.IsSystemTarget() || Now(membership).IsAnySiloLeft;
    }

    private Places Now(IClusterMembershipService membership)
    {
        var (snapshot, leaving) = (membership.CurrentSnapshot, _leaving);
        if (_places is { } known && known.Version == snapshot.Version && Equals(known.Without, leaving))
            return known;
        var silos = snapshot.Members.Values.Where(silo => silo.Status == SiloStatus.Active && !silo.SiloAddress.Equals(leaving)).ToList();
        return _places = new Places(
            snapshot.Version,
            leaving,
            silos.Count > 0,
            [.. silos.SelectMany(silo => AttachedEnclaves.Of(silo.Name)).Select(IdSpan.Create)]
        );
    }

    private sealed record Places(MembershipVersion Version, SiloAddress? Without, bool IsAnySiloLeft, HashSet<IdSpan> Enclaves);
}
