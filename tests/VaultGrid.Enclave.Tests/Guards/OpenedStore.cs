namespace VaultGrid.Enclave.Tests;

/// <summary>
/// A member's store, taken apart by somebody who has its key and sealed again: what a fault in the program that wrote it would leave.
/// </summary>
public sealed class OpenedStore : IAsyncLifetime
{
    private readonly TestStore _store = new(new ManualTime(DateTimeOffset.UtcNow));
    private StoreSealing _sealing = null!;

    internal SoftwareAdapter Adapter { get; private set; } = null!;

    internal VaultState State { get; private set; } = null!;

    internal StoreHeader Head { get; private set; } = null!;

    /// <summary>Each behind its kind, name and length: the D key, a seed, a wrap key.</summary>
    internal IReadOnlyList<byte[]> Secrets { get; private set; } = [];

    private SecretBytes Key => CorePort.Field<SecretBytes>(_sealing, "_key");

    public async ValueTask InitializeAsync()
    {
        var node = _store.Start(new TestGrid(DateTimeOffset.UtcNow.AddDays(-1)));
        await node.JoinClusterAsync(TestGrid.Membership([1]));
        await node.CreateKeyAsync();
        await node.AskAsync(new WrapKeyCall(KeyId.Parse("dealt")));
        _store.Stop();
        var file = File.ReadAllBytes(_store.StoreFile);
        (Adapter, Head) = (new SoftwareAdapter(KeyFileSecret.Read(_store.KeyFile).Value), StoreHeader.Read(file, out _).Value);
        (_sealing, State) = StoreSealing.Open(file, Adapter, StoreLayout.Fresh).Value;
        using var buffer = new SecretBuffer();
        StoredSecrets.Write(buffer, State);
        var reader = new WireReader(BytesOf(buffer.ToSecret()));
        while (!reader.AtEnd)
            Secrets = [.. Secrets, new WireWriter().U8(reader.U8()).Hash(reader.Hash()).Bytes(reader.Bytes(int.MaxValue)).ToArray()];
    }

    public ValueTask DisposeAsync()
    {
        _sealing.Dispose();
        Adapter.Dispose();
        _store.Dispose();
        return ValueTask.CompletedTask;
    }

    internal static byte[] BytesOf(SecretBytes secret)
    {
        var bytes = new byte[secret.Length];
        using (secret)
            secret.CopyTo(bytes);
        return bytes;
    }

    /// <summary>What is sealed; parts that are not given are as they were.</summary>
    internal byte[] Content(byte[]? versioned = null, byte[]? unversioned = null, IEnumerable<byte[]>? secrets = null) =>
        [
            .. new WireWriter().Bytes(versioned ?? VersionedPart.Write(State)).Bytes(unversioned ?? UnversionedPart.Write(State)).Written,
            .. (secrets ?? Secrets).SelectMany(secret => secret),
        ];

    /// <summary>Seals it, perhaps with a step behind it, and reads the files as a start does.</summary>
    internal Outcome<VaultState> Open(byte[] content, StoreHeader? head = null, byte[]? step = null)
    {
        var header = ((head ?? Head) with { SealedLength = (uint)(content.Length + Aes256Gcm.Overhead) }).ToBytes();
        byte[] file = [.. header, .. Aes256Gcm.Seal(Key, content, header)];
        File.WriteAllBytes(_store.StoreFile, file);
        File.Delete(StoreFiles.StepsOf(_store.StoreFile));
        if (step is not null)
        {
            using var steps = new StoreSteps(StoreFiles.StepsOf(_store.StoreFile), _sealing.StepsKey);
            using var record = new SecretBuffer();
            record.Write(step);
            steps.Begin(Hash256.Sha256(file));
            steps.Append(record);
        }

        if (!StoreFiles.Open(_store.StoreFile, Adapter, StoreLayout.Fresh, null).Is(out var opened, out var refusal))
            return refusal;
        opened.Files.Dispose();
        return opened.State;
    }
}
