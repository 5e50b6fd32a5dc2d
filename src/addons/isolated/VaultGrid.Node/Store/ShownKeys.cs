namespace VaultGrid.Node;

/// <summary>
/// When each device of an account last proved that it has its key, by sending or approving an order. A card proves nothing: its device may
/// have been wiped since.
/// </summary>
internal sealed class ShownKeys : IWired<ShownKeys>
{
    private static readonly TimeSpan Validity = TimeSpan.FromDays(7),
        Resolution = TimeSpan.FromHours(1);

    private readonly Dictionary<Hash256, DateTimeOffset> _last = [];

    public static ShownKeys Read(ref WireReader reader)
    {
        var shown = new ShownKeys();
        for (var left = reader.Count(DeviceSet.Limit); left > 0; left--)
            shown._last[reader.Hash()] = reader.Time();
        return shown;
    }

    public void Write(WireWriter writer) => writer.List(_last, (to, device) => to.Hash(device.Key).Time(device.Value));

    public bool Has(DeviceMember member, DateTimeOffset now) => IsWithin(Validity, member, now);

    /// <summary>True where that is news: a device that asks all day doesn't have its account written each time.</summary>
    public bool Note(DeviceMember member, DateTimeOffset now)
    {
        if (IsWithin(Resolution, member, now))
            return false;
        _last[member.Card.Identity.Id] = now;
        return true;
    }

    public void KeepOnly(DeviceSet devices)
    {
        foreach (var gone in _last.Keys.Where(device => devices.Find(device) is null).ToList())
            _last.Remove(gone);
    }

    private bool IsWithin(TimeSpan span, DeviceMember member, DateTimeOffset now) =>
        _last.TryGetValue(member.Card.Identity.Id, out var last) && (now - last).Duration() < span;
}
