using System.Security.Cryptography;

namespace VaultGrid.Node;

/// <summary>
/// The file <c>store.sealed</c> of a directory, with the enclave's head, under one of the enclave's adapters and its version guard.
/// </summary>
internal sealed class SealedFile : IDisposable
{
    /// <summary>The format of a node's store. A file without content, as that of a hardware lock, stays in format 1.</summary>
    public const uint NewestFormat = 2;

    private const uint Steps = 2,
        MostOwed = 64;

    private readonly IVersionGuard? _guard;
    private readonly SecretBytes _key;
    private StoreHeader _header;

    private SealedFile(StoreDirectory directory, IVaultAdapter adapter, IVersionGuard? guard, StoreHeader header, SecretBytes master)
    {
        (Directory, Adapter, _guard, _header) = (directory, adapter, guard, header);
        using (master)
            _key = HkdfSha256.Derive(master, header.Salt.ToArray(), "VaultGrid/v1/remote-store\0"u8, Aes256Gcm.KeyLength);
    }

    public StoreDirectory Directory { get; }

    public IVaultAdapter Adapter { get; }

    public bool IsGuarded => _guard is not null;

    /// <summary>True under a TPM's counter, which no copy takes along.</summary>
    public bool HasCounter => _guard is TpmVersionGuard;

    public uint Format => _header.Format;

    public bool IsNew => _header.Version == 0;

    /// <summary>Takes the directory and gets the key from the adapter; <c>store.*</c>, <c>enclave.busy</c>.</summary>
    public static Outcome<SealedFile> Open(EnclaveOptions options, bool hasVersions = true)
    {
        if (!StoreDirectory.Take(options.Store).Is(out var directory, out var refusal))
            return refusal;
        (IVaultAdapter? adapter, SealedFile? opened) = (null, null);
        try
        {
            if (!AdapterComposition.Open(options, directory).Is(out adapter, out refusal))
                return refusal;
            var found = File.Exists(directory.StorePath)
                ? StoreHeader.Read(File.ReadAllBytes(directory.StorePath), out _)
                : new StoreHeader(
                    adapter.Kind,
                    adapter.NewParameters(),
                    new Hash256(RandomNumberGenerator.GetBytes(Hash256.Length)),
                    0,
                    default,
                    0,
                    Format: 1
                );
            if (!found.Is(out var header, out refusal) || !adapter.SealingKey(header.Parameters.Span).Is(out var master, out refusal))
                return refusal;
            if (header.Format <= NewestFormat)
                return opened = new SealedFile(
                    directory,
                    adapter,
                    hasVersions ? AdapterComposition.Guard(adapter, directory, options) : null,
                    header,
                    master
                );
            master.Dispose();
            return new Refusal(RefusalCode.StoreVersion, $"the store has format {header.Format}: use the program that wrote it");
        }
        finally
        {
            if (opened is null)
            {
                adapter?.Dispose();
                directory.Dispose();
            }
        }
    }

    /// <summary>The content, unless it was changed or is older than the guard remembers.</summary>
    public Outcome<SecretBytes> Read()
    {
        if (!IsNew && Outdated() is { } refusal)
            return refusal;
        var content = ReadOfAnyAge();
        if (content.Refusal is null && _guard is not null && _guard.Read(out _).Value < _header.Version)
            _guard.Raise(_header.Version);
        return content;
    }

    public Outcome<SecretBytes> ReadOfAnyAge()
    {
        if (IsNew)
            return new Refusal(RefusalCode.StoreTruncated, $"the store {Directory.StorePath} is gone");
        var (file, head) = (File.ReadAllBytes(Directory.StorePath), _header.ToBytes());
        if (!Aes256Gcm.Open(_key, file.AsSpan(head.Length), head).Is(out var content, out _))
            return new Refusal(RefusalCode.StoreSealed, "the store is sealed under another key or passphrase, or was changed");
        return content;
    }

    /// <summary>
    /// The most Lamport keys that this store or any copy of it has spent, as far as the guard knows: each that left cost two versions.
    /// </summary>
    /// <remarks>
    /// Counted from the node's first day: how many cycles this one copy has missed says nothing of what another was restored to.
    /// </remarks>
    public ulong SpentAtMost() => IsGuarded ? (Math.Max(Guarded() ?? 0, _header.Version) + 1) / Steps : 0;

    /// <summary>False where there is no guard, or a file that isn't ahead of the store and so may have been copied with it.</summary>
    public bool IsGuardReliable() => Guarded() is { } guarded && (HasCounter ? guarded + 1 >= _header.Version : guarded > _header.Version);

    /// <summary>
    /// Goes on from the guard's version. A file is made to count the Lamport keys that were passed over, for the next restore.
    /// </summary>
    public void CatchUp(uint spent) =>
        _header = _header with
        {
            Version = HasCounter ? Guarded() ?? _header.Version : Math.Max(Math.Max(Guarded() ?? 0, _header.Version), (ulong)Steps * spent),
        };

    /// <summary>Null where the store is at the guard's version, or one ahead after a power cut between the two.</summary>
    public Refusal? Outdated()
    {
        if (_guard is null)
            return null;
        if (!_guard.Read(out _).Is(out var guarded, out var refusal))
            return refusal;
        return _header.Version == guarded || _header.Version == guarded + 1
            ? null
            : new Refusal(
                RefusalCode.StoreVersion,
                $"the store has version {_header.Version}, its guard {guarded}: an older store would use one-time keys again (docs/more/isolated-nodes.md)"
            );
    }

    /// <summary>Writes the next version, then raises the guard; under a guard twice.</summary>
    /// <remarks>
    /// A cycle that was cut before its raise may have left another store of the first version, in which this cycle's nonces are unspent.
    /// The second version has no twin. Such a cycle has also spent a Lamport key for one version, and the other is made up for here.
    /// </remarks>
    public void Write(SecretBuffer content, uint format = 1, uint spent = 0, Action? between = null)
    {
        var owed = ((long)Steps * spent) - (long)_header.Version;
        for (
            var left =
                !IsGuarded ? 1
                : owed is > Steps and <= MostOwed ? owed
                : Steps;
            left > 0;
            left--
        )
        {
            _header = _header with
            {
                Format = format,
                Version = _header.Version + 1,
                SealedLength = (uint)(content.Length + Aes256Gcm.Overhead),
            };
            var head = _header.ToBytes();
            DurableFile.Replace(Directory.StorePath, [.. head, .. Aes256Gcm.Seal(_key, content.Span, head)]);
            between?.Invoke();
            _guard?.Raise(_header.Version);
        }
    }

    /// <summary>The key of a file beside the store, which nobody has once the store has forgotten its epoch.</summary>
    public SecretBytes KeyOf(Hash256 epoch) =>
        HkdfSha256.Derive(_key, epoch.AsSpan(), "VaultGrid/v1/remote-account\0"u8, Aes256Gcm.KeyLength);

    public void Dispose()
    {
        _key.Dispose();
        Adapter.Dispose();
        Directory.Dispose();
    }

    private ulong? Guarded() => _guard is not null && _guard.Read(out var exists).Is(out var version, out _) && exists ? version : null;
}
