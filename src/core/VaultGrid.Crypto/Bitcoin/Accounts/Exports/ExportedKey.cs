using System.Globalization;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>An account's extended public key with its origin, as far as the wallet that exported it says.</summary>
/// <param name="Key">The key.</param>
/// <param name="Path">Its path from the master key; null where neither the export nor the caller gives one.</param>
/// <param name="MasterFingerprint">The master key's fingerprint, by which signers find their inputs in a PSBT; null where unknown.</param>
public sealed record ExportedKey(ExtendedPublicKey Key, DerivationPath? Path, uint? MasterFingerprint)
{
    /// <summary>The most characters of an export.</summary>
    public const int MaxLength = 64 * 1024;

    private const int FingerprintDigits = 8;

    /// <summary>
    /// Reads a key with any prefix of SLIP-132, a key with its origin (<c>[d34db33f/84h/0h/0h]xpub…</c>), output descriptors, or a
    /// wallet's export in JSON. Refusals never quote the text, which may hold a private key.
    /// </summary>
    /// <param name="text">The export.</param>
    /// <param name="path">The account's path, where the caller has one. It selects among several accounts; the default is BIP-84's.</param>
    /// <param name="masterFingerprint">The master key's fingerprint, where the caller has one.</param>
    /// <returns>The key, or <see cref="RefusalCode.InputMalformed"/>: the text is none, or contradicts itself or the caller.</returns>
    public static Outcome<ExportedKey> From(string? text, DerivationPath? path = null, uint? masterFingerprint = null)
    {
        if (text?.Length > MaxLength)
            return new Refusal(RefusalCode.InputTooLarge, $"a key's export has at most {MaxLength} characters");
        if (!WalletExport.KeysIn(PastedText.Trim(text)).Is(out var keys, out var refusal))
            return refusal;
        return Select(keys, path).Then(key => key.Check(path, masterFingerprint));
    }

    /// <summary>Reads a fingerprint as wallets show it: eight hex digits in either case.</summary>
    public static bool TryParseFingerprint(string? text, out uint fingerprint)
    {
        var digits = PastedText.Trim(text);
        if (digits.StartsWith("0x", StringComparison.OrdinalIgnoreCase))
            digits = digits[2..];
        return uint.TryParse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out fingerprint)
            && digits.Length == FingerprintDigits;
    }

    /// <summary><c>xpub…</c>, behind its origin where the fingerprint is known.</summary>
    public override string ToString() =>
        MasterFingerprint is { } master ? $"[{master:x8}{Path?.ToString()[1..].Replace('\'', 'h')}]{Key}" : Key.ToString();

    private static Outcome<KeyExpression> Select(List<KeyExpression> keys, DerivationPath? path)
    {
        // An account's receiving and change descriptors have the same key.
        var accounts = keys.DistinctBy(key => (key.Key, key.Type)).ToList();
        if (accounts is [var only])
            return only;

        var wanted = accounts.FindAll(key => path is null ? key.Type == BitcoinAccountType.P2wpkh : path.Equals(key.Path));
        if (wanted is [var selected])
            return selected;

        var paths = string.Join(", ", accounts.Select(key => key.Path?.ToString() ?? "one without a path"));
        var advice = wanted.Count > 1 ? "give the key of one" : "give the path of one";
        return KeyExpression.Malformed($"the export has several accounts ({paths}): {advice}");
    }
}
