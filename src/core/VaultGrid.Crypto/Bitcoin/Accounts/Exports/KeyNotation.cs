using static VaultGrid.Crypto.Bitcoin.KeyExpression;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>Reads one key as descriptors write it (BIP-380), alone or in a descriptor of one key.</summary>
internal static class KeyNotation
{
    private const string SeveralKeys = "it belongs to a wallet of several keys or scripts; only accounts of one key are read";

    private static readonly (string Start, BitcoinAccountType Type)[] Functions =
    [
        ("pkh(", BitcoinAccountType.P2pkh),
        ("sh(wpkh(", BitcoinAccountType.P2shP2wpkh),
        ("wpkh(", BitcoinAccountType.P2wpkh),
        ("tr(", BitcoinAccountType.P2tr),
    ];

    // One branch, both (BIP-389, BIP-388, Specter's older form), or none.
    private static readonly string[] Branches = ["/0/*", "/1/*", "/<0;1>/*", "/**", "/{0,1}/*", ""];

    private static readonly string[] Prefixes = ["xpub", "ypub", "zpub", "tpub", "upub", "vpub"];
    private static readonly string[] MultisigPrefixes = ["Ypub", "Zpub", "Upub", "Vpub"];

    public static Outcome<KeyExpression> From(string text)
    {
        // Word processors turn the mark of a hardened step into a quotation mark.
        text = PastedText.Trim(text).Replace('\u2019', '\'');
        if (text.AsSpan().IndexOfAnyExceptInRange('!', '~') is >= 0 and var stray)
            return Malformed($"not an extended public key or a descriptor: its {PastedText.Describe(text, stray)}");
        return text.Contains('(', StringComparison.Ordinal) ? FromDescriptor(text) : FromKey(text);
    }

    /// <summary>A path with or without <c>m/</c>, and with any mark of hardened steps.</summary>
    public static Outcome<DerivationPath> PathFrom(string text)
    {
        var steps = text.TrimStart('m', 'M').Trim('/').Replace('h', '\'').Replace('H', '\'');
        return DerivationPath.Parse(steps.Length == 0 ? "m" : $"m/{steps}");
    }

    private static Outcome<KeyExpression> FromDescriptor(string text)
    {
        var body = text.Split('#', 2)[0];
        if (body != text && OutputDescriptor.WithChecksum(body) != text)
            return Malformed("the descriptor's checksum is wrong; copy it again");
        if (body.Contains("wsh(", StringComparison.Ordinal) || body.Contains("multi", StringComparison.Ordinal))
            return Malformed($"the descriptor is not supported: {SeveralKeys}");

        foreach (var (start, type) in Functions)
        {
            var end = new string(')', start.Count(character => character == '('));
            if (!body.StartsWith(start, StringComparison.Ordinal) || !body.EndsWith(end, StringComparison.Ordinal))
                continue;

            var key = body[start.Length..^end.Length];
            return key.Contains('(', StringComparison.Ordinal)
                ? Malformed($"the descriptor is not supported: {SeveralKeys}")
                : FromKey(key).Then<KeyExpression>(read => read with { Script = type });
        }

        return Malformed("the descriptor is none of wpkh(KEY), sh(wpkh(KEY)), tr(KEY) and pkh(KEY)");
    }

    private static Outcome<KeyExpression> FromKey(string text)
    {
        if (!text.StartsWith('['))
            return FromBareKey(text);
        if (text[1..].Split(']', 2) is not [var origin, var rest])
            return Malformed("the key's origin lacks its closing bracket");

        var parts = origin.Split('/', 2);
        if (!ExportedKey.TryParseFingerprint(parts[0], out var fingerprint))
            return Malformed("a key's origin starts with the master key's fingerprint of 8 hex digits, as in [d34db33f/84h/0h/0h]");
        if (!FromBareKey(rest).Is(out var key, out var refusal))
            return refusal;

        // Without the master key, Bitcoin Core names the key itself as its origin.
        if (parts is not [_, var steps])
            return key with { Fingerprint = fingerprint == key.Key.Fingerprint ? null : fingerprint };
        return PathFrom(steps).Is(out var path, out refusal)
            ? key with
            {
                Fingerprint = fingerprint,
                Path = path,
            }
            : Malformed($"in the key's origin, {refusal.Detail}");
    }

    private static Outcome<KeyExpression> FromBareKey(string text)
    {
        var key = text.Split('/', 2)[0];
        var prefix = key[..Math.Min(key.Length, 4)];
        if (MultisigPrefixes.Contains(prefix))
            return Malformed($"a key that starts with {prefix} is not supported: {SeveralKeys}");
        if (!Prefixes.Contains(prefix))
            return Malformed($"not an extended public key: it starts with none of {string.Join(", ", Prefixes)}");
        if (key.Length != ExtendedKeyText.Length)
            return Malformed($"not an extended public key: it has {key.Length} characters instead of {ExtendedKeyText.Length}");
        if (!Branches.Contains(text[key.Length..]))
            return Malformed("an account's addresses are at /0/* and /1/* below its key, and other steps follow this key");
        return ExtendedPublicKey.FromWallet(key).Then<KeyExpression>(read => new KeyExpression(read.Key, read.Prefix));
    }
}
