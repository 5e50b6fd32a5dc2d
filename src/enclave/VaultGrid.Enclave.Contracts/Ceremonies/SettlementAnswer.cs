using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Where an enclave is in a settlement (<see cref="SettleCeremonyCall"/>).</summary>
/// <param name="Said">Its own last statements, and those of others that it relies on. They are for all members.</param>
/// <param name="Outcome">The hash of the version that was agreed on, or zeros for none; null before that.</param>
/// <param name="Sealed">The version that it has sealed a share of; null for none.</param>
public sealed record SettlementAnswer(IReadOnlyList<SignedStatement> Said, Hash256? Outcome, KeyVersion? Sealed)
{
    /// <summary>The most statements of an honest answer: the seals, the proof of a lock, and a few of the enclave's own.</summary>
    public static int MostWords(int receivers) => (2 * receivers) + 4;

    /// <summary>Writes it in VaultGrid's binary encoding.</summary>
    public static void Write(WireWriter writer, SettlementAnswer answer)
    {
        ArgumentNullException.ThrowIfNull(writer);
        ArgumentNullException.ThrowIfNull(answer);
        writer.List(answer.Said, SignedStatement.Write).List<Hash256>(answer.Outcome is { } hash ? [hash] : [], (to, one) => to.Hash(one));
        WriteVersion(writer, answer.Sealed);
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public static SettlementAnswer Read(ref WireReader reader) =>
        new(
            reader.List(MostWords(HolderSet.Limit), SignedStatement.Read),
            reader.List(1, (ref WireReader from) => from.Hash()) is [var outcome] ? outcome : null,
            ReadVersion(ref reader)
        );

    internal static void WriteVersion(WireWriter writer, KeyVersion? version) =>
        writer.List<KeyVersion>(version is null ? [] : [version], (to, one) => to.Bytes(one.ToBytes()));

    internal static KeyVersion? ReadVersion(ref WireReader reader) =>
        reader.List(1, KeyVersion.ReadEnclosed) is [var version] ? version : null;
}
