using System.Security.Cryptography;

namespace VaultGrid.Enclave;

/// <summary>
/// Remembers the PIN that a token refused, across restarts: a service that restarts each second would lock the token for good. What is kept
/// shows neither the PIN nor its length.
/// </summary>
/// <remarks>The file: 1 (1), salt (16), Argon2id of the PIN (16), and the token's label behind its length.</remarks>
internal sealed class RefusedPin(string path)
{
    private const byte Form = 1;
    private const int CheckLength = 16;

    // A PIN is short, and this is derived at each start that follows a refusal.
    private static readonly Argon2idCost Cost = Argon2idCost.Parse(64 * 1024, 3).Value;

    /// <summary>Where it is kept: whoever deletes the file says that the PIN may be tried again.</summary>
    public string Path => path;

    /// <summary>True where the token with this label refused this PIN last.</summary>
    public bool Is(string label, SecretBytes pin)
    {
        if (!File.Exists(path))
            return false;
        var reader = new WireReader(File.ReadAllBytes(path));
        var form = reader.U8();
        var (salt, check) = (reader.Fixed(Argon2id.SaltLength).ToArray(), reader.Fixed(CheckLength).ToArray());
        var token = reader.Text(byte.MaxValue);

        // What can't be read may have been any PIN.
        if (!reader.End("a refused PIN", out _) || form != Form)
            return true;
        if (token != label)
            return false;
        using var derived = Argon2id.Derive(pin, salt, Cost, CheckLength);
        return CryptographicOperations.FixedTimeEquals(derived.Span, check);
    }

    /// <summary>Keeps a PIN that was refused.</summary>
    /// <exception cref="IOException">It can't be written.</exception>
    public void Keep(string label, SecretBytes pin)
    {
        var salt = RandomNumberGenerator.GetBytes(Argon2id.SaltLength);
        using var derived = Argon2id.Derive(pin, salt, Cost, CheckLength);
        DurableFile.Replace(path, new WireWriter().U8(Form).Fixed(salt).Fixed(derived.Span).Text(label).Written);
    }

    /// <summary>Forgets it: the token took a PIN.</summary>
    public void Forget() => File.Delete(path);
}
