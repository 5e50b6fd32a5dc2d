namespace VaultGrid.Enclave;

/// <summary>
/// Who was given which share in the restores that this enclave was called to (Enclave/SPEC.md, "Restores"). Every member remembers every
/// dealer, since a dealer may lie. Nothing is dropped: backups don't expire, and only approved requests add to this.
/// </summary>
internal sealed class OpenedShares(IReadOnlyList<ShareOpening> all) : IUnversionedSection
{
    public static readonly OpenedShares None = new([]);

    public bool IsEmpty => All.Count == 0;

    StoreSections.Unversioned IUnversionedSection.Number => StoreSections.Unversioned.Openings;

    private IReadOnlyList<ShareOpening> All => all;

    public static ShareOpenings Of(Hash256 version, VaultState state) =>
        new([.. state.Unversioned.Get<OpenedShares>().All.Where(opening => opening.Version == version)]);

    /// <summary>Checks an approved restore against the earlier ones. Its dealers are on disk when this returns.</summary>
    public static Outcome<Done> Admit(SharedRestore restore, CallContext context) =>
        context.Change(state =>
            ShareOpening.Check(restore, Of(restore.Request.Backup, state).All).Then<Step<Done>>(_ => Add(restore, state))
        );

    ReadOnlyMemory<byte> IModuleSection.Encode() => IsEmpty ? [] : new ShareOpenings(All).ToBytes();

    Outcome<VaultState> IUnversionedSection.Load(VaultState state, ReadOnlySpan<byte> bytes) =>
        bytes.IsEmpty ? state.With(None) : ShareOpenings.Parse(bytes).Then<VaultState>(stored => state.With(new OpenedShares(stored.All)));

    private static Step<Done> Add(SharedRestore restore, VaultState state)
    {
        var known = state.Unversioned.Get<OpenedShares>().All;
        if (ShareOpening.In(restore).Except(known).ToList() is not [_, ..] added)
            return new(state, default);
        var note = new AuditNote("backup.open") { Key = restore.Request.Key, Subject = $"version {restore.Version.Number}" };
        return new(state.With(new OpenedShares([.. known, .. added])), default, Note: note);
    }
}
