using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using VaultGrid.Pkcs11;

namespace VaultGrid.Agent.Pkcs11;

/// <summary>The objects that one list of keys makes, as the module gets them.</summary>
internal sealed class TokenContents
{
    private readonly Dictionary<ulong, (TokenKey Key, ObjectClass Half)> _keys = [];

    public TokenContents(IReadOnlyList<AgentKey> keys, TimeSpan wait = default)
    {
        Keys = keys;
        var objects = new ArrayBufferWriter<byte>();
        var issuers = new HashSet<ulong>();
        foreach (var key in keys.Select(TokenKey.Of).OfType<TokenKey>())
        {
            byte[] identity = [.. key.Source.Id.ToByteArray(bigEndian: true), .. key.Source.SubjectPublicKeyInfo.Span];
            AddKey(ObjectClass.PrivateKey, ObjectAttributes.OfPrivateKey(key, wait));
            AddKey(ObjectClass.PublicKey, ObjectAttributes.OfPublicKey(key));

            foreach (var leaf in key.Source.Certificates.Take(1))
                ObjectAttributes
                    .OfLeaf(key, leaf)
                    .WriteTo(objects, HandleOf(ObjectClass.Certificate, [.. identity, .. leaf.Span]), key.Slot);
            foreach (var issuer in key.Source.Certificates.Skip(1))
            {
                var fingerprint = SHA256.HashData(issuer.Span);
                var handle = HandleOf(ObjectClass.Certificate, [(byte)key.Slot, .. fingerprint]);
                if (issuers.Add(handle))
                    ObjectAttributes.OfIssuer(fingerprint, issuer).WriteTo(objects, handle, key.Slot);
            }

            void AddKey(ObjectClass half, ObjectBuilder attributes)
            {
                var handle = HandleOf(half, identity);
                if (_keys.TryAdd(handle, (key, half)))
                    attributes.WriteTo(objects, handle, key.Slot);
            }
        }

        List = (byte[])[.. SHA256.HashData(objects.WrittenSpan), .. objects.WrittenSpan];
    }

    public IReadOnlyList<AgentKey> Keys { get; }

    /// <summary>The <see cref="ObjectList"/>.</summary>
    public ReadOnlyMemory<byte> List { get; }

    public ReadOnlySpan<byte> Revision => List.Span[..ObjectList.RevisionLength];

    public TokenKey? Find(ulong handle, ObjectClass half) =>
        _keys.TryGetValue(handle, out var found) && found.Half == half ? found.Key : null;

    // A handle is a hash of what it names. So it holds across sessions, forks and restarts of the agent, and never comes to name another
    // key.
    // It isn't zero, which is CK_INVALID_HANDLE, and it is positive as Java's long.
    private static ulong HandleOf(ObjectClass kind, ReadOnlySpan<byte> identity) =>
        Math.Max(1, BinaryPrimitives.ReadUInt64LittleEndian(SHA256.HashData([(byte)kind, .. identity])) >> 1);
}
