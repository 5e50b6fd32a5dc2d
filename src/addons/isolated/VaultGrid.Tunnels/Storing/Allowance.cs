namespace VaultGrid.Tunnels;

/// <summary>How much of each total of a key's rules one node may sign by itself.</summary>
/// <param name="Divisor">It has one in so many parts of each total; 0 for no part.</param>
/// <param name="Since">It knows nothing of what was signed before, so its part of a total is used up until one window later.</param>
public sealed record Allowance(uint Divisor, DateTimeOffset Since) : IWired<Allowance>
{
    public static Allowance Whole { get; } = new(1, DateTimeOffset.UnixEpoch);

    public static Allowance None { get; } = new(0, DateTimeOffset.UnixEpoch);

    /// <summary>No part where the half is too small to be written.</summary>
    public Allowance Halved() => this with { Divisor = Divisor > uint.MaxValue / 2 ? 0 : 2 * Divisor };

    public static Allowance Read(ref WireReader reader) => new(reader.U32(), reader.Time());

    public void Write(WireWriter writer) => writer.U32(Divisor).Time(Since);
}
