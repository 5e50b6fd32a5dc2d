namespace VaultGrid.Enclave;

/// <summary>
/// The part of the store that changes without a step: counters and notes that a rollback may lose (Enclave/SPEC.md, "Rollback"). In format
/// 2 alarm counters alone.
/// </summary>
internal static class UnversionedPart
{
    /// <summary>Writes it in the state's format.</summary>
    public static byte[] Write(VaultState state)
    {
        if (!StoreFormat.HasSections(state))
            return state.StandingAlarms.ToBytes();
        var sections = new StoreSections()
            .With(StoreSections.Unversioned.Alarms, state.StandingAlarms.ToBytes())
            .With(StoreSections.Unversioned.Audit, state.Audit.ToBytes());
        foreach (var section in state.Unversioned.All)
            sections.With(section.Number, section.Encode());
        var writer = new WireWriter();
        sections.Write(writer);
        return writer.ToArray();
    }

    /// <summary>
    /// One state's unversioned part in another, with what isn't stored of it. Alarms stay about the devices of the first, which the other
    /// may have replaced.
    /// </summary>
    public static VaultState Copy(VaultState from, VaultState to) =>
        to with
        {
            Alarms = from.Alarms,
            Audit = from.Audit,
            Unversioned = from.Unversioned,
        };

    /// <summary>Reads it into a state that has its versioned part.</summary>
    public static Outcome<VaultState> Read(ReadOnlySpan<byte> bytes, uint format, VaultState state)
    {
        var reader = new WireReader(bytes);
        var sections =
            format >= StoreFormat.Sections
                ? StoreSections.Read(ref reader, (byte)Enum.GetValues<StoreSections.Unversioned>().Max())
                : new StoreSections().With(StoreSections.Unversioned.Alarms, reader.Rest());
        if (!reader.End("the store's unversioned part", out var refusal, RefusalCode.StoreTampered))
            return refusal;
        if (!AlarmCounters.Parse(sections[StoreSections.Unversioned.Alarms].Span, state.Keys).Is(out var alarms, out refusal))
            return refusal;
        if (!AuditMark.Parse(sections[StoreSections.Unversioned.Audit].Span).Is(out var audit, out refusal))
            return refusal;
        foreach (var section in state.Unversioned.All)
        {
            if (!section.Load(state, sections[section.Number].Span).Is(out state!, out refusal))
                return refusal;
        }

        return state with
        {
            Alarms = alarms,
            Audit = audit,
        };
    }
}
