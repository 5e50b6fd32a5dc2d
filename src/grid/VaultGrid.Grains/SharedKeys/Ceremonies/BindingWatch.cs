namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// Spares the nodes the questions of <see cref="KeyBindings"/> while a key is calm, since a client may read its status before each payment.
/// Only the finding that nobody is bound is kept, so it hides no ceremony that has been stuck for longer than a few seconds.
/// </summary>
internal sealed class BindingWatch(SharedKeyDesk desk, IGrainFactory grains)
{
    private static readonly TimeSpan CalmLasts = TimeSpan.FromSeconds(5);

    private (Situation Situation, long At)? _calm;

    public async Task<BindingReport?> FindAsync(
        KnownKey key,
        CeremonyOrder? inTurn,
        ShareCensus shares,
        HoldingCensus holdings,
        CancellationToken cancellationToken
    )
    {
        var now = new Situation(key.Version.Number, inTurn, shares.Told.Count(told => told.Said is not null));
        if (_calm is { } calm && calm.Situation == now && desk.Time.GetElapsedTime(calm.At) < CalmLasts)
            return null;

        var began = desk.Time.GetTimestamp();
        var bindings = new KeyBindings(desk, grains, key.Version);
        var asking = bindings.OfOthersAsync(cancellationToken);
        var ofHolders = await bindings.OfHoldersAsync(shares, holdings, cancellationToken);
        var ofOthers = await asking;
        _calm = ofHolders.Count + ofOthers.Count == 0 ? (now, began) : null;
        return await bindings.FindAsync(ofHolders, ofOthers, cancellationToken);
    }

    private sealed record Situation(uint Version, CeremonyOrder? InTurn, int Answering);
}
