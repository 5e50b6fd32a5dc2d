using System.Security.Cryptography;

namespace VaultGrid.Tunnels;

/// <summary>
/// A party's seed in its directory: AES-256-GCM under Argon2id of a passphrase, or bare for a server that has neither passphrase nor
/// hardware.
/// </summary>
public static class IdentityFile
{
    private const byte Version = 1;
    private const int HeadLength = 9 + Argon2id.SaltLength;

    public static bool IsLocked(string directory) => new FileInfo(PathIn(directory)).Length != SecretIdentity.SeedLength;

    /// <summary>Why no identity is made in a directory; null where it has none yet.</summary>
    public static Refusal? Obstacle(string directory) =>
        File.Exists(PathIn(directory))
            ? new Refusal(RefusalCode.StateConflict, $"{PathIn(directory)} is somebody's key, and is never replaced: name a new directory")
            : null;

    /// <exception cref="IOException">There is one already.</exception>
    public static SecretIdentity Create(string directory, SecretBytes? passphrase, Argon2idCost? cost = null)
    {
        if (Obstacle(directory) is { } obstacle)
            throw new IOException(obstacle.Detail);
        using var seed = SecretBytes.Random(SecretIdentity.SeedLength);
        OwnFiles.Write(PathIn(directory), passphrase is null ? seed.Span : Lock(seed, passphrase, cost ?? Argon2idCost.Default));
        return new SecretIdentity(seed);
    }

    /// <summary>The identity, or <c>store.sealed</c>.</summary>
    public static Outcome<SecretIdentity> Open(string directory, SecretBytes? passphrase)
    {
        var file = File.ReadAllBytes(PathIn(directory));
        using var seed =
            file.Length == SecretIdentity.SeedLength ? SecretBytes.Take(file)
            : passphrase is null ? null
            : Unlock(file, passphrase);
        return seed is null
            ? new Refusal(
                RefusalCode.StoreSealed,
                $"{PathIn(directory)} does not open: the passphrase is missing or wrong, or the file is damaged"
            )
            : new SecretIdentity(seed);
    }

    private static string PathIn(string directory) => Path.Combine(directory, "identity.key");

    private static byte[] Lock(SecretBytes seed, SecretBytes passphrase, Argon2idCost cost)
    {
        var salt = RandomNumberGenerator.GetBytes(Argon2id.SaltLength);
        var head = new WireWriter().U8(Version).U32((uint)cost.MemoryKiB).U32((uint)cost.Passes).Fixed(salt).ToArray();
        using var key = Argon2id.Derive(passphrase, salt, cost, Aes256Gcm.KeyLength);
        return [.. head, .. Aes256Gcm.Seal(key, seed, head)];
    }

    private static SecretBytes? Unlock(ReadOnlySpan<byte> file, SecretBytes passphrase)
    {
        var reader = new WireReader(file);
        if (
            file.Length < HeadLength
            || reader.U8() != Version
            || !Argon2idCost.Parse((int)reader.U32(), (int)reader.U32()).Is(out var cost, out _)
        )
            return null;
        using var key = Argon2id.Derive(passphrase, reader.Fixed(Argon2id.SaltLength), cost, Aes256Gcm.KeyLength);
        return Aes256Gcm.Open(key, file[HeadLength..], file[..HeadLength]).Is(out var seed, out _) ? seed : null;
    }
}
