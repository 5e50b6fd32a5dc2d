using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Node;

/// <summary>
/// Writes the audit log for one cycle. A log that is damaged, missing or another store's is set aside, and a new one goes on from the last
/// entry that the store knows: no key waits for it.
/// </summary>
internal sealed class NodeLog(NodeSettings settings, LogFolders folders, NodeState state, IDeviceKey key) : IDisposable
{
    public const string SetAsideAction = "log.set-aside";

    private const string ContinueAction = "log.continue";

    private AuditTrail? _trail;
    private ulong _written;

    public LogFolders Folders => folders;

    public CertificateKey PublicKey => key.PublicKey;

    // Each cycle verifies the newest file of the log, so files are short.
    private AuditSpace Space => new(settings.LogFileBytes);

    private AuditTrail Trail => _trail ??= Open();

    public void Write(AuditNote note) => Write(note, step: 0);

    /// <summary>Writes an entry of an account, which names the account's entry before it.</summary>
    public void Write(AuditNote note, Hash256 account)
    {
        Write(note with { Subject = $"{LogPage.LabelOf(account)} {note.Subject}".TrimEnd() }, state.LastEntries.GetValueOrDefault(account));
        state.LastEntries[account] = _written;
    }

    /// <summary>Writes the first entry of a restored store. Entries that the store doesn't know stay, and weren't undone.</summary>
    public void WriteRestore(AuditNote note)
    {
        folders.SetAsideVolumesAfter(Trail.Kept.Number);
        _written = Trail.Write(note);
    }

    /// <summary>Brings all entries to disk; the last of them.</summary>
    public AuditMark Flush()
    {
        NoteUndone();
        if (!Trail.Wait(_written) || Trail.IsBroken)
            throw new IOException("the audit log could not be written");
        return new AuditMark(Trail.Kept.Number, Trail.Kept.Hash, 0, null);
    }

    /// <summary>Ends the cycle's writing, once the store knows the last entry.</summary>
    public void Close()
    {
        Dispose();
        (_trail, _written) = (null, 0);
        folders.CloseIfFull(state.Audit.Number);
    }

    public void Dispose() => _trail?.Dispose();

    private void Write(AuditNote note, ulong step)
    {
        NoteUndone();
        _written = Trail.Write(note, step: step);
    }

    // The log is written before the store, so it may tell of a cycle whose answers never left.
    private void NoteUndone()
    {
        if (_written == 0 && Trail.Kept.Number > state.Audit.Number)
            _written = Trail.Write(
                new AuditNote("cycle.undone") { Subject = $"entries {state.Audit.Number + 1} to {Trail.Kept.Number} took no effect" }
            );
    }

    private AuditTrail Open()
    {
        if (!Path.Exists(folders.Live) && Directory.Exists(folders.VolumeEndingWith(state.Audit.Number)))
            Begin(new AuditNote(ContinueAction));
        if (TryOpen().Is(out var trail, out var damage))
            return trail;

        var place = SetAside.Move(folders.Live, damage.Detail);
        folders.SetAsideVolumesAfter(state.Audit.Number);
        Begin(new AuditNote(SetAsideAction) { Outcome = damage.Code.Name(), Subject = Path.GetFileName(place) });
        return TryOpen().Is(out trail, out damage) ? trail : throw new IOException($"no new audit log could be begun: {damage.Detail}");
    }

    private Outcome<AuditTrail> TryOpen()
    {
        // The entry that begins a folder is written before the store can know it.
        if (
            LogFolders.FilesIn(folders.Live) is [var (first, path), ..]
            && first == state.Audit.Number + 1
            && LogFile.Verify(path, key.PublicKey).Entries is [{ Action: ContinueAction or SetAsideAction } opening, ..]
            && opening.Previous == state.Audit.Hash
        )
            state.Audit = new AuditMark(opening.Number, AuditEntry.HashOf(opening.ToBytes()), 0, null);
        var signer = new DeviceIdentity(LogFile.Author, DeviceKeyAlgorithm.P256, key.PublicKey, default, default, key, null);
        try
        {
            return AuditTrail.Open(folders.Live, signer, state.Audit, new EnclaveClock(settings.Time, DateTimeOffset.UnixEpoch), Space);
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            return new Refusal(RefusalCode.AuditTampered, failed.Message);
        }
    }

    private void Begin(AuditNote note)
    {
        LogFile.Begin(
            new AuditFolder(folders.Live, Space),
            key,
            new AuditEntry
            {
                Node = LogFile.Author,
                Number = state.Audit.Number + 1,
                Previous = state.Audit.Hash,
                Time = DateTimeOffset.FromUnixTimeSeconds(settings.Time.GetUtcNow().ToUnixTimeSeconds()),
                Action = note.Action,
                Outcome = note.Outcome,
                Subject = note.Subject,
            }
        );
        DurableFile.SyncDirectory(settings.Directory.Inner);
    }
}
