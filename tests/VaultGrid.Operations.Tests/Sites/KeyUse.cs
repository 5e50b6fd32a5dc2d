using System.Security.Cryptography;
using VaultGrid.Client.Secrets;

namespace VaultGrid.Operations.Tests.Sites;

/// <summary>
/// What a program does with one key through the SDK. Results are checked again here, against what was known before any site failed.
/// </summary>
internal sealed class KeyUse(VerifiedKey created)
{
    private (byte[] Plaintext, byte[] Ciphertext)? _first;

    public KeyId Name => created.Birth.KeyId;

    /// <summary>Signs, or encrypts and decrypts; null if all was right.</summary>
    public Task<Refusal?> CallAsync(IKey key, CancellationToken cancellationToken) =>
        created.Birth.Kind.Algorithm() is { } algorithm
            ? SignAsync(key, algorithm, cancellationToken)
            : EncryptAsync(key, cancellationToken);

    private static Refusal Wrong(string what) => new(RefusalCode.EnclaveFault, $"the SDK handed out {what}");

    private static async Task<Refusal?> DecryptAsync(IKey key, byte[] plaintext, byte[] ciphertext, CancellationToken cancellationToken)
    {
        if (!(await key.DecryptAsync(ciphertext, default, cancellationToken)).Is(out var opened, out var refusal))
            return refusal;
        using (opened)
        {
            var bytes = new byte[opened.Length];
            opened.CopyTo(bytes);
            return bytes.AsSpan().SequenceEqual(plaintext) ? null : Wrong("another plaintext");
        }
    }

    private async Task<Refusal?> SignAsync(IKey key, SigningAlgorithm algorithm, CancellationToken cancellationToken)
    {
        var digest = RandomNumberGenerator.GetBytes(Hash256.Length);
        var outcome = await key.SignAsync(new SignInput(algorithm, digest), Authorisation.OwnCall, cancellationToken);
        if (!outcome.Is(out var result, out var refusal))
            return refusal;
        var publicKey = created.PublicKeyOf(DerivationPath.Master, algorithm == SigningAlgorithm.Taproot ? TaprootTweak.None : null).Value;
        var signature = Assert.IsType<SignResult.Signed>(result).Parts.Single().Signature;
        return new AwaitedSignature(algorithm, publicKey, digest).Accepts(signature.Span) ? null : Wrong("a false signature");
    }

    // The first ciphertext must open under every later version.
    private async Task<Refusal?> EncryptAsync(IKey key, CancellationToken cancellationToken)
    {
        var plaintext = RandomNumberGenerator.GetBytes(Hash256.Length);
        using var secret = SecretBytes.Take([.. plaintext]);
        if (!(await key.EncryptAsync(secret, default, cancellationToken)).Is(out var ciphertext, out var refusal))
            return refusal;
        var first = _first ??= (plaintext, ciphertext);
        return await DecryptAsync(key, plaintext, ciphertext, cancellationToken)
            ?? await DecryptAsync(key, first.Plaintext, first.Ciphertext, cancellationToken);
    }
}
