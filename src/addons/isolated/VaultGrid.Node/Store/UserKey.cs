using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols;
using VaultGrid.Protocols.Frost;

namespace VaultGrid.Node;

/// <summary>A user's key at this node: a BIP-32 seed, a share, or the state of the ceremony that makes one.</summary>
internal sealed class UserKey(KeyView view, SecretBytes secret, byte[] ceremony) : IDisposable
{
    public KeyView View { get; set; } = view;

    public SecretBytes Secret { get; private set; } = secret;

    public byte[] Ceremony { get; private set; } = ceremony;

    /// <summary>The account's revision from which on it is this key with these rules: what was approved before doesn't count.</summary>
    public uint Since { get; set; }

    public KeyRules? Rules { get; set; }

    public KeyStorage Storage { get; set; } = KeyStorage.Original;

    /// <summary>The parts of its totals that it has given to copies.</summary>
    public IReadOnlyList<Grant> Grants { get; set; } = [];

    public OpenSessions Sessions { get; private set; } = new();

    public SharedKey Shared => SharedKey.Parse(GroupOf(View.Algorithm), View.Public).Value;

    public static PrimeGroup GroupOf(SigningAlgorithm algorithm) =>
        algorithm == SigningAlgorithm.Ed25519 ? FrostSuite.Ed25519.Group : PrimeGroup.Secp256k1;

    public static UserKey Root(string name, Hash256 id, SecretBytes seed)
    {
        using var root = ExtendedPrivateKey.FromSeed(seed).Value;
        return new UserKey(new KeyView(name, id, SigningAlgorithm.EcdsaSecp256k1, [], root.PublicKey.Compressed.ToArray()), seed, []);
    }

    public static UserKey Load(ref WireReader reader)
    {
        var key = new UserKey(KeyView.Read(ref reader), reader.Secret(), reader.Field().ToArray())
        {
            Since = reader.U32(),
            Rules = reader.Optional<KeyRules>(),
        };
        key.Sessions.Load(ref reader);
        return key;
    }

    public void Save(SecretBuffer buffer) =>
        Sessions.Save(
            buffer.Public(new WireWriter().Put(View)).Secret(Secret).Public(new WireWriter().Bytes(Ceremony).U32(Since).Optional(Rules))
        );

    /// <summary>A copy of the share that this node holds.</summary>
    public KeyShare ShareAt(Hash256 node) => KeyShare.Of(new PartyIndex(View.ShareOf(node)), Shared, Secret.Clone()).Value;

    public void DropSessions()
    {
        Sessions.Dispose();
        Sessions = new();
    }

    public void Replace(SecretBytes next, byte[] state)
    {
        Secret.Dispose();
        (Secret, Ceremony) = (next, state);
    }

    // One step in 2^127 leads to no key, and nobody can find it.
    public ExtendedPrivateKey Derive(DerivationPath path)
    {
        using var root = ExtendedPrivateKey.FromSeed(Secret).Value;
        return root.Derive(path).Value;
    }

    public Outcome<ExtendedPublicKey> ExtendedPublic(DerivationPath path)
    {
        if (View.IsShared)
            return Shared.ExtendedPublicKey?.Derive(path.Steps)
                ?? new Refusal(RefusalCode.InputUnsupported, "an ed25519 key has no extended public keys");
        using var account = Derive(path);
        return account.ToPublic();
    }

    public void Dispose()
    {
        Secret.Dispose();
        Sessions.Dispose();
    }
}
