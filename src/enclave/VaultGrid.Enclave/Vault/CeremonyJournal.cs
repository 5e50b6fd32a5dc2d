using System.Buffers.Binary;
using Microsoft.Win32.SafeHandles;

namespace VaultGrid.Enclave;

/// <summary>
/// The state of one ceremony on disk: <c>epoch (32)</c>, then snapshots, each <c>length (4) ‖ AES-256-GCM</c>, the last of which counts.
/// Each snapshot is bound to the epoch, its number and its predecessor. A snapshot torn by a crash is ignored: a message that must not be
/// contradicted leaves only after its snapshot is synced.
/// </summary>
/// <remarks>
/// The file keeps its length between ceremonies, so that a sync writes no file system metadata and takes a quarter of the time. Old
/// snapshots stay in the file but can't be decrypted: their key is derived from the random epoch, which a release overwrites with zeros.
/// </remarks>
internal sealed class CeremonyJournal : IDisposable
{
    private const int Step = 64 * 1024;

    private readonly Func<Hash256, SecretBytes> _keys;
    private readonly Action<CeremonyJournal> _free;
    private readonly SafeFileHandle _file;
    private SecretBytes? _key;
    private Hash256 _epoch;
    private Hash256 _previous;
    private uint _number;
    private long _end;
    private long _length;

    public CeremonyJournal(string path, Func<Hash256, SecretBytes> keys, Action<CeremonyJournal> free)
    {
        (_keys, _free) = (keys, free);
        _file = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        _length = RandomAccess.GetLength(_file);
    }

    /// <summary>Seals a snapshot and appends it.</summary>
    /// <param name="snapshot">The state; stays the caller's.</param>
    /// <param name="isDurable">
    /// True if the snapshot must survive a power failure once this returns. Otherwise it survives only a killed process, until the next
    /// durable append syncs it too.
    /// </param>
    /// <exception cref="IOException">It may or may not be on disk.</exception>
    public void Append(SecretBytes snapshot, bool isDurable)
    {
        if (_key is null)
        {
            using var epoch = SecretBytes.Random(Hash256.Length);
            Lengthen(Hash256.Length);
            RandomAccess.Write(_file, epoch.Span, 0);
            Begin(new Hash256(epoch.Span));
        }

        var box = Aes256Gcm.Seal(_key!, snapshot.Span, AdditionalData());

        // The length of what comes next is zero, whatever an earlier ceremony left there.
        var frame = new byte[sizeof(uint) + box.Length + sizeof(uint)];
        BinaryPrimitives.WriteUInt32BigEndian(frame, (uint)box.Length);
        box.CopyTo(frame, sizeof(uint));
        Lengthen(_end + frame.Length);
        RandomAccess.Write(_file, frame, _end);
        if (isDurable)
            DurableFile.SyncData(_file);
        (_end, _previous) = (_end + sizeof(uint) + box.Length, Hash256.Sha256(box));
        _number++;
    }

    /// <summary>The last whole snapshot, or null where there is none; the caller disposes of it.</summary>
    public SecretBytes? ReadLast()
    {
        if (_length < Hash256.Length || new Hash256(Read(0, Hash256.Length)) is var epoch && epoch == default)
            return null;
        Begin(epoch);
        SecretBytes? last = null;
        while (_length - _end >= sizeof(uint))
        {
            var length = BinaryPrimitives.ReadUInt32BigEndian(Read(_end, sizeof(uint)));
            if (length == 0 || length > _length - _end - sizeof(uint) || length > Array.MaxLength)
                break;
            var box = Read(_end + sizeof(uint), (int)length);
            if (!Aes256Gcm.Open(_key!, box, AdditionalData()).Is(out var snapshot, out _))
                break;
            last?.Dispose();
            (last, _previous) = (snapshot, Hash256.Sha256(box));
            _number++;
            _end += sizeof(uint) + box.Length;
        }

        if (last is null)
            Clear();
        return last;
    }

    /// <summary>Empties the slot, for the next ceremony.</summary>
    /// <param name="isDurable">
    /// True if the erasure must survive a power failure. Otherwise the journal may reappear, and the enclave has to erase it again.
    /// </param>
    public void Release(bool isDurable = false)
    {
        Clear();
        if (isDurable)
            DurableFile.SyncData(_file);
        _free(this);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _key?.Dispose();
        _file.Dispose();
    }

    private void Clear()
    {
        if (_length > 0)
            RandomAccess.Write(_file, default(Hash256).AsSpan(), 0);
        _key?.Dispose();
        _key = null;
    }

    // Zeros, written and not only promised: blocks that were never written would be a change of the file system's records again.
    private void Lengthen(long needed)
    {
        if (needed <= _length)
            return;
        var zeros = new byte[((needed - _length + Step - 1) / Step) * Step];
        RandomAccess.Write(_file, zeros, _length);
        _length += zeros.Length;
    }

    private void Begin(Hash256 epoch)
    {
        (_epoch, _key, _number, _previous, _end) = (epoch, _keys(epoch), 0, default, Hash256.Length);
    }

    private byte[] Read(long offset, int length)
    {
        var bytes = new byte[length];
        return RandomAccess.Read(_file, bytes, offset) == length ? bytes : throw new IOException("a journal is shorter than it was");
    }

    private byte[] AdditionalData() =>
        new WireWriter().Fixed("VaultGrid/v1/ceremony-snapshot\0"u8).Hash(_epoch).U32(_number).Hash(_previous).ToArray();
}
