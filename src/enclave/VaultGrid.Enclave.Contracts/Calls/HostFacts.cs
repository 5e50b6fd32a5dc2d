using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>What an enclave's host says of itself. It is unsigned advice for operators: the host can make all of it up.</summary>
/// <param name="Time">The host's own clock, even where that is below the enclave's time.</param>
/// <param name="Machine">The same for all enclaves on one running kernel, and new after each boot; default if there is none to ask.</param>
/// <param name="FreeBytes">The room that is left on the store's volume.</param>
/// <param name="TotalBytes">That volume's size; 0 if it is unknown.</param>
public sealed record HostFacts(DateTimeOffset Time, Hash256 Machine, ulong FreeBytes, ulong TotalBytes)
{
    private const long Plenty = 16L << 30;

    /// <summary>True if less than a quarter of a volume is left, and less than 16 GiB.</summary>
    public static bool IsLow(long freeBytes, long totalBytes) => freeBytes < Math.Min(totalBytes / 4, Plenty);

    /// <summary>Writes it in VaultGrid's binary encoding.</summary>
    public static void Write(WireWriter writer, HostFacts facts)
    {
        ArgumentNullException.ThrowIfNull(writer);
        ArgumentNullException.ThrowIfNull(facts);
        writer.Time(facts.Time).Hash(facts.Machine).U64(facts.FreeBytes).U64(facts.TotalBytes);
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public static HostFacts Read(ref WireReader reader) => new(reader.Time(), reader.Hash(), reader.U64(), reader.U64());
}
