using System.Buffers.Binary;
using Microsoft.Win32.SafeHandles;

namespace VaultGrid.Enclave;

/// <summary>
/// The records appended since the store was last written whole: <c>epoch (32)</c>, then records, each <c>length (4) ‖ AES-256-GCM</c>. Each
/// record is bound to its number and its predecessor. Their key is derived from the store's key and the epoch, which is the hash of the
/// store's file, so that the records can't be replayed onto another file.
/// </summary>
/// <remarks>
/// A record torn by a crash counts as not written, because no answer followed it. A complete record that fails authentication is tampering.
/// Only zeros follow the last record, so that the two cases can be told apart. A damaged length also looks torn, and hides all later
/// records, so nothing is dropped until the vault has checked the audit log (<see cref="DropRemains"/>). The file keeps its length, so that
/// a sync writes no file system metadata.
/// </remarks>
internal sealed class StoreSteps(string path, Func<Hash256, SecretBytes> keys) : IDisposable
{
    private const int Longest = 1024 * 1024 * 1024;
    private const int Room = 256 * 1024;
    private const int Sector = 512;

    private SafeFileHandle? _file;
    private SecretBytes? _key;
    private Hash256 _epoch;
    private Hash256 _previous;
    private uint _number;
    private long _length;
    private byte[]? _remains;
    private bool _hasCopy = File.Exists(CopyOf(path));

    /// <summary>True where something stands behind the last whole record.</summary>
    public bool HasRemains => _remains is not null;

    /// <summary>How far the records go; 0 where there are none since the store was written as a whole.</summary>
    public long End { get; private set; }

    /// <summary>The store was written as a whole: what was kept before counts no more.</summary>
    /// <param name="epoch">The hash of its file.</param>
    public void Begin(Hash256 epoch)
    {
        _key?.Dispose();
        (_epoch, _key, _number, _previous) = (epoch, keys(epoch), 0, default);
        if (_file is null && File.Exists(path))
        {
            Open();
            End = _length;
        }

        Blank(End);
        End = 0;

        // The copy that DropRemains made must be deleted too, because it may hold secrets that have since been destroyed.
        if (_hasCopy)
            File.Delete(CopyOf(path));
        _hasCopy = false;
    }

    /// <summary>
    /// Erases the bytes after the last complete record. The caller must have checked that no call was answered for them. A copy of the old
    /// file is kept until the store is next written whole.
    /// </summary>
    /// <exception cref="IOException">It may or may not be done.</exception>
    public void DropRemains()
    {
        if (_remains is not { } bytes)
            return;
        Notices.Say(
            $"the store's last step was not whole, and never answered: cut behind step {_number}; the file of before is kept as {Path.GetFileName(CopyOf(path))}"
        );
        DurableFile.Replace(CopyOf(path), bytes);
        _hasCopy = true;
        RandomAccess.Write(_file!, new byte[bytes.Length - End], End);
        DurableFile.SyncData(_file!);
        _remains = null;
    }

    /// <summary>Appends a record; it is on disk when this returns.</summary>
    /// <param name="record">The record; stays the caller's.</param>
    /// <exception cref="IOException">It may or may not be on disk.</exception>
    public void Append(SecretBuffer record)
    {
        var isFirst = End == 0;
        var start = isFirst ? Hash256.Length : End;
        var frame = new byte[sizeof(uint) + record.Length + Aes256Gcm.Overhead];
        var box = frame.AsSpan(sizeof(uint));
        BinaryPrimitives.WriteUInt32BigEndian(frame, (uint)box.Length);
        Aes256Gcm.Seal(_key!, record, AdditionalData(), box);
        Lengthen(start + frame.Length);
        if (isFirst)
            RandomAccess.Write(_file!, _epoch.AsSpan(), 0);
        RandomAccess.Write(_file!, frame, start);
        DurableFile.SyncData(_file!);
        (End, _previous) = (start + frame.Length, Hash256.Sha256(box));
        _number++;
    }

    /// <summary>Reads what is there beside a store.</summary>
    /// <param name="epoch">The hash of the store's file.</param>
    /// <param name="take">Takes a record, which stays this method's; a refusal ends the reading.</param>
    /// <returns>Refuses what was changed: <c>store.tampered</c>.</returns>
    public Outcome<Done> Read(Hash256 epoch, Func<SecretBytes, Refusal?> take)
    {
        (_epoch, _key) = (epoch, keys(epoch));
        if (!File.Exists(path))
            return default(Done);
        Open();
        var bytes = new byte[Math.Min(_length, Longest)];
        if (RandomAccess.Read(_file!, bytes, 0) != bytes.Length)
            throw new IOException("the steps of the store could not be read");
        if (!IsOf(epoch, bytes))
        {
            Blank(_length);
            return default(Done);
        }

        var at = Hash256.Length;
        while (Next(bytes.AsSpan(at)) is > 0 and var length)
        {
            if (
                length > bytes.Length - at - sizeof(uint)
                || !Aes256Gcm.Open(_key, bytes.AsSpan(at + sizeof(uint), length), AdditionalData()).Is(out var record, out _)
            )
            {
                if (!IsTorn(bytes.AsSpan(at), sizeof(uint) + length, at))
                    return new Refusal(RefusalCode.StoreTampered, $"the store was changed: its step {_number + 1} does not authenticate");
                _remains = bytes;
                break;
            }

            using (record)
            {
                if (take(record) is { } refusal)
                    return refusal;
            }

            _previous = Hash256.Sha256(bytes.AsSpan(at + sizeof(uint), length));
            _number++;
            at += sizeof(uint) + length;
        }

        End = at;
        return default(Done);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _key?.Dispose();
        _file?.Dispose();
    }

    private static string CopyOf(string path) => path + ".cut";

    // The file belongs to this store if its epoch matches or, failing that, its first record authenticates. Otherwise a damaged epoch would
    // discard valid steps, and roll the store back.
    private bool IsOf(Hash256 epoch, byte[] bytes)
    {
        if (bytes.Length < Hash256.Length)
            return false;
        if (new Hash256(bytes.AsSpan(0, Hash256.Length)) == epoch)
            return true;
        var rest = bytes.AsSpan(Hash256.Length);
        if (Next(rest) is not (> 0 and var length) || length > rest.Length - sizeof(uint))
            return false;
        if (!Aes256Gcm.Open(_key!, rest.Slice(sizeof(uint), length), AdditionalData()).Is(out var record, out _))
            return false;
        record.Dispose();
        RandomAccess.Write(_file!, epoch.AsSpan(), 0);
        DurableFile.SyncData(_file!);
        return true;
    }

    private static int Next(ReadOnlySpan<byte> rest)
    {
        if (rest.Length < sizeof(uint))
            return 0;
        var length = BinaryPrimitives.ReadUInt32BigEndian(rest);
        return length == 0 && rest.ContainsAnyExcept((byte)0)
            ? int.MaxValue - sizeof(uint)
            : (int)Math.Min(length, int.MaxValue - sizeof(uint));
    }

    // A write that never came to its end: the file ends within it, or a sector of it was not written and holds zeros still, and nothing
    // stands behind it.
    private static bool IsTorn(ReadOnlySpan<byte> rest, int length, long at)
    {
        var written = rest.LastIndexOfAnyExcept((byte)0) + 1;
        var isUnnamed = BinaryPrimitives.ReadUInt32BigEndian(rest) == 0;
        if (!isUnnamed && (written > length || length > rest.Length))
            return length > rest.Length;
        var whole = isUnnamed ? written : length;
        for (var (start, next) = (0, (int)(Sector - (at % Sector))); start < whole; (start, next) = (next, next + Sector))
        {
            if (!rest[start..Math.Min(next, whole)].ContainsAnyExcept((byte)0))
                return true;
        }

        return false;
    }

    private void Blank(long length)
    {
        if (length == 0)
            return;
        RandomAccess.Write(_file!, new byte[length], 0);
        DurableFile.SyncData(_file!);
    }

    // Zeros, written and not only promised: blocks that were never written would be a change of the file system's records again.
    private void Lengthen(long needed)
    {
        Open();
        if (needed <= _length)
            return;
        var zeros = new byte[((needed - _length + Room - 1) / Room) * Room];
        RandomAccess.Write(_file!, zeros, _length);
        _length += zeros.Length;
    }

    private void Open()
    {
        if (_file is not null)
            return;
        var isNew = !File.Exists(path);
        _file = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.Read);
        _length = RandomAccess.GetLength(_file);
        if (isNew)
            DurableFile.SyncDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
    }

    private byte[] AdditionalData() =>
        new WireWriter().Fixed("VaultGrid/v1/store-step\0"u8).Hash(_epoch).U32(_number).Hash(_previous).ToArray();
}
