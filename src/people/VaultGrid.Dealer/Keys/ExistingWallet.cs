using System.Security.Cryptography;

namespace VaultGrid.Dealing;

/// <summary>A wallet that exists already, given by its BIP-39 mnemonic, of which one account is to be sharded.</summary>
public static class ExistingWallet
{
    private const int Limit = 4096;

    private static ReadOnlySpan<byte> WhiteSpace => " \t\r\n"u8;

    /// <summary>Derives an account's key and chain code.</summary>
    /// <param name="words">English words in UTF-8, in either case, with any white space between them; stays the caller's.</param>
    /// <param name="passphrase">
    /// The BIP-39 passphrase, or null; stays the caller's. A wrong one can't be detected: it leads to another wallet.
    /// </param>
    /// <param name="account">The account's path in the wallet, such as m/44'/60'/0'.</param>
    /// <returns>
    /// The key, or <c>input.malformed</c>: an unknown word, a wrong number of them or a wrong checksum; <c>input.unsupported</c>: a
    /// passphrase that isn't printable ASCII; <c>input.too-large</c>.
    /// </returns>
    public static Outcome<ExtendedPrivateKey> Account(SecretBytes words, SecretBytes? passphrase, DerivationPath account)
    {
        ArgumentNullException.ThrowIfNull(words);
        if (words.Length > Limit || passphrase?.Length > Limit)
            return new Refusal(RefusalCode.InputTooLarge, $"a mnemonic and its passphrase have at most {Limit} bytes each");
        if (!Parse(words).Is(out var mnemonic, out var refusal))
            return refusal;
        using (mnemonic)
        {
            if (!Seed(mnemonic, passphrase).Is(out var seed, out refusal))
                return refusal;
            using (seed)
                return Derive(seed, account);
        }
    }

    private static Outcome<Mnemonic> Parse(SecretBytes words)
    {
        Span<byte> text = stackalloc byte[words.Length];
        try
        {
            words.CopyTo(text);
            return Mnemonic.ParseVarTime(Normalise(text));
        }
        finally
        {
            CryptographicOperations.ZeroMemory(text);
        }
    }

    // In place: lower case, and one space between words.
    private static ReadOnlySpan<byte> Normalise(Span<byte> text)
    {
        var length = 0;
        foreach (var character in text)
        {
            if (!WhiteSpace.Contains(character))
                text[length++] = char.IsAsciiLetterUpper((char)character) ? (byte)(character | 0x20) : character;
            else if (length > 0 && text[length - 1] != ' ')
                text[length++] = (byte)' ';
        }

        return text[..length].TrimEnd((byte)' ');
    }

    private static Outcome<SecretBytes> Seed(Mnemonic mnemonic, SecretBytes? passphrase)
    {
        Span<byte> text = stackalloc byte[passphrase?.Length ?? 0];
        try
        {
            passphrase?.CopyTo(text);
            return mnemonic.ToSeed(text);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(text);
        }
    }

    private static Outcome<ExtendedPrivateKey> Derive(SecretBytes seed, DerivationPath account)
    {
        if (!ExtendedPrivateKey.FromSeed(seed).Is(out var master, out var refusal))
            return refusal;
        using (master)
            return master.Derive(account);
    }
}
