namespace VaultGrid.Tunnels;

/// <summary>What one platform has for a node.</summary>
public sealed record Parcel(Hash256 Platform, bool WantsNonces, IReadOnlyList<Envelope> Envelopes) : IWired<Parcel>
{
    /// <summary>The most bytes of envelopes, in one parcel and in one cycle.</summary>
    public const int Room = 127 * 1024;

    /// <summary>More envelopes than there is room for.</summary>
    internal const int Limit = 2048;

    public static Parcel Read(ref WireReader reader) => new(reader.Hash(), reader.Flag(), reader.All<Envelope>(Limit));

    public void Write(WireWriter writer) => writer.Hash(Platform).Flag(WantsNonces).All(Envelopes);
}
