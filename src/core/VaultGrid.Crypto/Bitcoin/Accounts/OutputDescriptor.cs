using System.Globalization;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>Output descriptors (BIP-380 and those for each type): how wallets are told which outputs are an account's.</summary>
public static class OutputDescriptor
{
    /// <summary>The descriptor of one branch of an account, such as <c>wpkh([d34db33f/84h/0h/0h]xpub…/0/*)#…</c>.</summary>
    /// <param name="type">How the account locks its outputs.</param>
    /// <param name="network">Its network.</param>
    /// <param name="master">The master key's fingerprint.</param>
    /// <param name="path">The account's path.</param>
    /// <param name="account">Its extended public key.</param>
    /// <param name="branch">0 for receiving, 1 for change.</param>
    public static string Of(
        BitcoinAccountType type,
        BitcoinNetwork network,
        uint master,
        DerivationPath path,
        ExtendedPublicKey account,
        uint branch
    )
    {
        ArgumentNullException.ThrowIfNull(path);
        ArgumentNullException.ThrowIfNull(account);
        var origin = $"{master:x8}{path.ToString()[1..].Replace('\'', 'h')}";
        var key = string.Create(
            CultureInfo.InvariantCulture,
            $"[{origin}]{account.ToString(network == BitcoinNetwork.Mainnet ? ExtendedKeyPrefix.Xpub : ExtendedKeyPrefix.Tpub)}/{branch}/*"
        );
        return WithChecksum(
            type switch
            {
                BitcoinAccountType.P2pkh => $"pkh({key})",
                BitcoinAccountType.P2shP2wpkh => $"sh(wpkh({key}))",
                BitcoinAccountType.P2wpkh => $"wpkh({key})",
                BitcoinAccountType.P2tr => $"tr({key})",
                _ => throw new ArgumentOutOfRangeException(nameof(type), type, "Not a type of account."),
            }
        );
    }

    /// <summary>The descriptor of one script: <c>raw(0014…)#…</c> (BIP-385).</summary>
    public static string Of(LockingScript script)
    {
        ArgumentNullException.ThrowIfNull(script);
        return WithChecksum($"raw({Hex.Encode(script.Bytes.Span)[2..]})");
    }

    /// <summary>A descriptor with <c>#</c> and the 8 characters that find its errors (BIP-380).</summary>
    internal static string WithChecksum(string descriptor)
    {
        const string Input = "0123456789()[],'/*abcdefgh@:$%{}IJKLMNOPQRSTUVWXYZ&+-.;<=>?!^_|~ijklmnopqrstuvwxyzABCDEFGH`#\"\\ ";
        const string Output = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";

        // Each character gives its place within a group of 32; three groups' numbers make one more symbol.
        var (remainder, groups, count) = (1UL, 0, 0);
        foreach (var character in descriptor)
        {
            var place = Input.IndexOf(character, StringComparison.Ordinal);
            if (place < 0)
                throw new ArgumentException("This can't stand in a descriptor.", nameof(descriptor));
            remainder = Next(remainder, place & 31);
            (groups, count) = ((groups * 3) + (place >> 5), count + 1);
            if (count < 3)
                continue;
            remainder = Next(remainder, groups);
            (groups, count) = (0, 0);
        }

        if (count > 0)
            remainder = Next(remainder, groups);
        for (var i = 0; i < 8; i++)
            remainder = Next(remainder, 0);
        remainder ^= 1;
        return $"{descriptor}#{string.Concat(Enumerable.Range(0, 8).Select(i => Output[(int)(remainder >> (5 * (7 - i))) & 31]))}";
    }

    private static ulong Next(ulong remainder, int symbol)
    {
        ReadOnlySpan<ulong> generator = [0xF5DEE51989, 0xA9FDCA3312, 0x1BAB10E32D, 0x3706B1677A, 0x644D626FFD];
        var top = remainder >> 35;
        remainder = ((remainder & 0x7FFFFFFFF) << 5) ^ (ulong)symbol;
        for (var i = 0; i < generator.Length; i++)
            if (((top >> i) & 1) != 0)
                remainder ^= generator[i];
        return remainder;
    }
}
