namespace VaultGrid.Enclave;

/// <summary>
/// A change that is appended as one record beside the store: a new shared key, the time floor, or a change outside the versioned part; from
/// format 9 on also any other new key, and changes of sections. The record is
/// <c>length (4) ‖ step ‖ length (4) ‖ unversioned part ‖ secrets</c>; the step is empty where there is none. A change that replaces or
/// removes a key must rewrite the whole store instead, so that the destroyed secret remains in no file.
/// </summary>
internal static class StoreStep
{
    /// <summary>Writes a step; false where the whole store has to be written.</summary>
    /// <param name="to">Where it is written.</param>
    /// <param name="disk">The state on disk.</param>
    /// <param name="next">The state that follows, with its version.</param>
    /// <param name="format">The format that the store's file names.</param>
    /// <param name="hash">The hash of the versioned part after it: that before it and the step, hashed.</param>
    public static bool TryWrite(SecretBuffer to, VaultState disk, VaultState next, uint format, out Hash256 hash)
    {
        hash = default;
        var added = ReferenceEquals(next.Keys, disk.Keys) ? null : next.Keys.AddedTo(disk.Keys);
        if (
            !IsSameBut(next with { Keys = disk.Keys, Versioned = disk.Versioned, Version = disk.Version, TimeFloor = disk.TimeFloor }, disk)
        )
            return false;
        if (added is null && !ReferenceEquals(next.Keys, disk.Keys))
            return false;

        var changes = ChangedSections(next, disk).Select(pair => (pair.Next.Number, Bytes: pair.Next.ChangeSince(pair.Before))).ToList();
        var isOfLaterKind = added is { Material: ClusterSecret } || changes.Count > 0;
        if (format < (isOfLaterKind ? StoreFormat.Changes : StoreFormat.Steps) || changes.Exists(change => change.Bytes is null))
            return false;

        if (added is not null && NeedsMoreThanEntry(added))
            return false;
        var step = new WireWriter().U64(next.Version).Time(next.TimeFloor);
        step.List<VaultKey>(added is { Material: Share } ? [added] : [], (writer, key) => writer.Fixed(SharesSection.Encoded(key)));
        if (isOfLaterKind)
        {
            step.List<KeyEvidence>(added is { Material: ClusterSecret } ? [added.Evidence] : [], KeyEvidence.Write);
            step.List(changes, (writer, change) => writer.U8((byte)change.Number).Fixed(change.Bytes));
        }

        Write(to, step.Written, next);
        if (added is not null)
            StoredSecrets.WriteKey(to, added);
        hash = Hash(disk.VersionedPart, step.Written);
        return true;
    }

    /// <summary>Writes what changed without a step.</summary>
    public static void WriteBeside(SecretBuffer to, VaultState next) => Write(to, [], next);

    /// <summary>True where two states have the same versioned part, as far as can be seen without writing it.</summary>
    public static bool IsSameBut(VaultState next, VaultState before) =>
        next with
        {
            Alarms = before.Alarms,
            Unversioned = before.Unversioned,
            Audit = before.Audit,
            VersionedPart = before.VersionedPart,
            IsHeld = before.IsHeld,
        } == before;

    /// <summary>The versioned sections of a state that are other objects than before.</summary>
    public static IEnumerable<(IVersionedSection Next, IVersionedSection Before)> ChangedSections(VaultState next, VaultState before) =>
        next.Versioned.All.Zip(before.Versioned.All).Where(pair => !ReferenceEquals(pair.First, pair.Second));

    /// <summary>The state after a record; <c>store.tampered</c>.</summary>
    public static Outcome<VaultState> Read(SecretBytes record, VaultState state)
    {
        ReadOnlySpan<byte> rest = record.Span;
        if (!LengthPrefix.TryCut(ref rest, out var step) || !LengthPrefix.TryCut(ref rest, out var unversioned))
            return Tampered("its parts do not fit");
        if (!StoredSecrets.Read(rest).Is(out var secrets, out var refusal))
            return refusal;
        using (secrets)
        {
            if (!step.IsEmpty && !Take(step, secrets, state).Is(out state!, out refusal))
                return refusal;
            return UnversionedPart.Read(unversioned, StoreFormat.For(state), state);
        }
    }

    // A step holds a key's entry alone: nothing that sections say of the key, and no later format in the file's header.
    private static bool NeedsMoreThanEntry(VaultKey key) => key.Policies.HasGaps || !key.Policies.Dropped.IsEmpty || SteadySection.Has(key);

    private static Outcome<VaultState> Take(ReadOnlySpan<byte> step, StoredSecrets secrets, VaultState state)
    {
        var reader = new WireReader(step);
        var (version, floor) = (reader.U64(), reader.Time());
        var keys = reader.List(1, (ref WireReader from) => SharesSection.ReadStored(ref from));
        IReadOnlyList<KeyEvidence> others = [];
        if (!reader.AtEnd)
        {
            others = reader.List(1, KeyEvidence.Read);
            for (var left = reader.Count(state.Versioned.All.Length); left > 0; left--)
            {
                var number = (StoreSections.Versioned)reader.U8();
                state = state.Versioned.All.Single(section => section.Number == number).Changed(state, ref reader);
            }
        }

        if (!reader.End("a step of the store", out var refusal, RefusalCode.StoreTampered))
            return refusal;
        if (version <= state.Version)
            return Tampered("a step does not follow the one before it");
        foreach (var stored in keys)
        {
            if (!SharesSection.Open(stored, secrets).Is(out var key, out refusal))
                return refusal;
            state = state with { Keys = state.Keys.With(key) };
        }

        var next = state with { Version = version, TimeFloor = floor, VersionedPart = Hash(state.VersionedPart, step) };
        return VersionedPart.ReadKeys(next, others, secrets);
    }

    private static void Write(SecretBuffer to, ReadOnlySpan<byte> step, VaultState next)
    {
        var unversioned = UnversionedPart.Write(next);
        to.WriteUInt32((uint)step.Length);
        to.Write(step);
        to.WriteUInt32((uint)unversioned.Length);
        to.Write(unversioned);
    }

    private static Hash256 Hash(Hash256 before, ReadOnlySpan<byte> step) =>
        Hash256.Of("store-step", new WireWriter().Hash(before).Fixed(step).Written);

    private static Refusal Tampered(string why) => new(RefusalCode.StoreTampered, $"the store was changed: {why}");
}
