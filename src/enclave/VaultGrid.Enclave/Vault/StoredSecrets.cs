using System.Buffers.Binary;

namespace VaultGrid.Enclave;

/// <summary>
/// The secrets of a store while it is read or written: the D key's handle, the keys' seeds and shares, wrap keys, in locked memory only.
/// Each entry: kind (1) ‖ hash that names it (32) ‖ length (4) ‖ bytes.
/// </summary>
internal sealed class StoredSecrets : IDisposable
{
    private const byte DeviceKeyKind = 1;
    private const byte SeedKind = 2;
    private const byte DealtShareKind = 3;
    private const byte WrapKeyKind = 4;
    private const byte ChainKeyKind = 5;
    private const byte ShareKind = 6;
    private const int HeadSize = 1 + Hash256.Length + sizeof(uint);

    private readonly Dictionary<(byte Kind, Hash256 Name), SecretBytes> _entries = [];

    /// <summary>How many bytes <see cref="Write"/> appends.</summary>
    public static int SizeOf(VaultState state) =>
        (state.Identity?.Handle is { } handle ? SizeOf(handle) : 0)
        + state.Keys.All.Sum(key => key.Material.SecretLength is > 0 and var length ? HeadSize + length : 0)
        + (state.WrapKeys.Length * (HeadSize + WrapKey.Length))
        + state.Versioned.All.Sum(section => section.SecretsSize);

    /// <summary>How many bytes the entry of one secret has.</summary>
    public static int SizeOf(SecretBytes secret) => HeadSize + secret.Length;

    /// <summary>Appends all secrets of a state.</summary>
    public static void Write(SecretBuffer to, VaultState state)
    {
        if (state.Identity is { Handle: { } handle } identity)
            Append(to, DeviceKeyKind, identity.KeyHash, handle);
        foreach (var key in state.Keys.All)
            WriteKey(to, key);

        foreach (var wrap in state.WrapKeys)
        {
            if (!wrap.Scalar.TryTake(out var scalar))
                throw new InvalidOperationException("A wrap key is gone while it is waited for.");
            using (scalar)
                Append(to, WrapKeyKind, wrap.Statement.Hash(), scalar.Value);
        }

        foreach (var section in state.Versioned.All)
            section.WriteSecrets(to);
    }

    /// <summary>Appends the private half of a chain's wrap key, under the hash of the public half.</summary>
    public static void WriteChainKey(SecretBuffer to, Hash256 name, SecretBytes secret) => Append(to, ChainKeyKind, name, secret);

    /// <summary>Appends the secret of one key, where it has one.</summary>
    public static void WriteKey(SecretBuffer to, VaultKey key)
    {
        if (key.Material.SecretLength == 0)
            return;
        AppendHead(to, KindOf(key.Birth), key.Hash, key.Material.SecretLength);
        key.Material.Export(to);
    }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    public static Outcome<StoredSecrets> Read(ReadOnlySpan<byte> bytes)
    {
        var secrets = new StoredSecrets();
        while (bytes.Length > 0)
        {
            var length = bytes.Length < HeadSize ? -1L : BinaryPrimitives.ReadUInt32BigEndian(bytes[(HeadSize - sizeof(uint))..]);
            if (length < 1 || length > bytes.Length - HeadSize)
                return secrets.Tampered("a secret that is cut");

            var name = (bytes[0], new Hash256(bytes.Slice(1, Hash256.Length)));
            var secret = new SecretBytes((int)length);
            bytes.Slice(HeadSize, (int)length).CopyTo(secret.Span);
            if (!secrets._entries.TryAdd(name, secret))
            {
                secret.Dispose();
                return secrets.Tampered("a secret twice");
            }

            bytes = bytes[(HeadSize + (int)length)..];
        }

        return secrets;
    }

    /// <summary>What the D key of a retired node is found by; null where it is destroyed.</summary>
    public SecretBytes? RetiredKey(CertificateKey expected) =>
        _entries.Remove((DeviceKeyKind, new Hash256(expected.SpkiHash.Span)), out var handle) ? handle : null;

    /// <summary>The D key of an identity.</summary>
    public Outcome<(IDeviceKey? Key, SecretBytes? Handle)> DeviceKey(
        DeviceKeyAlgorithm algorithm,
        CertificateKey expected,
        IVaultAdapter adapter
    )
    {
        if (!Enum.IsDefined(algorithm))
            return Refused("a device key of an unknown algorithm");
        if (!_entries.Remove((DeviceKeyKind, new Hash256(expected.SpkiHash.Span)), out var handle))
            return Refused("no device key");
        if (!adapter.OpenDeviceKey(algorithm, handle).Is(out var key, out var refusal))
            return refusal;
        return key.PublicKey.Equals(expected) ? (key, handle) : Refused("a device key that isn't the one it names");
    }

    /// <summary>The seed or share of a key, which belongs to the caller from now on.</summary>
    public Outcome<SecretBytes> Take(BirthRecord birth) =>
        _entries.Remove((KindOf(birth), birth.Hash()), out var secret)
            ? secret
            : Refused($"no {(birth.Kind.IsShared() ? "share" : "secret")} of '{birth.KeyId}'");

    /// <summary>The private half of a wrap key.</summary>
    public Outcome<WrapKey> Wrap(WrapKeyStatement statement) =>
        _entries.Remove((WrapKeyKind, statement.Hash()), out var scalar)
            ? new WrapKey(statement, new Leased<SecretBytes>(scalar))
            : Refused("no wrap key");

    /// <summary>The private half of a chain's wrap key, which belongs to the caller from now on.</summary>
    public Outcome<SecretBytes> TakeChainKey(Hash256 name) =>
        _entries.Remove((ChainKeyKind, name), out var stored) ? stored : Refused("no wrap key for a lineage of Trusts");

    /// <summary>Wipes what nobody asked for.</summary>
    public void Dispose()
    {
        foreach (var secret in _entries.Values)
            secret.Dispose();
        _entries.Clear();
    }

    /// <summary>Always the same text.</summary>
    public override string ToString() => "StoredSecrets(redacted)";

    private static byte KindOf(BirthRecord birth) =>
        birth.Kind.Custody() switch
        {
            KeyCustody.Copied => SeedKind,
            KeyCustody.Dealt => DealtShareKind,
            KeyCustody.Shared => ShareKind,
            _ => throw new InvalidOperationException("The vault holds no key of this custody."),
        };

    private static void Append(SecretBuffer to, byte kind, Hash256 name, SecretBytes secret)
    {
        AppendHead(to, kind, name, secret.Length);
        to.Write(secret);
    }

    private static void AppendHead(SecretBuffer to, byte kind, Hash256 name, int length)
    {
        to.WriteByte(kind);
        to.Write(name.AsSpan());
        to.WriteUInt32((uint)length);
    }

    private static Refusal Refused(string what) => new(RefusalCode.StoreTampered, $"the store holds {what}");

    private Refusal Tampered(string what)
    {
        Dispose();
        return Refused(what);
    }
}
