using System.Security.Cryptography;
using System.Text;

namespace VaultGrid.Agent;

/// <summary>The credential for TCP ports. Only its hash is kept, and hashes are compared, in constant time.</summary>
public sealed class AccessToken
{
    public const int ShortestLength = 16,
        LongestLength = 512;

    private readonly byte[] _hash;

    private AccessToken(byte[] hash) => _hash = hash;

    /// <summary>Takes the token from a file's content, without a byte order mark or the white space around it.</summary>
    public static Outcome<AccessToken> Of(ReadOnlySpan<byte> content)
    {
        var mark = Encoding.UTF8.Preamble;
        var token = content[(content.StartsWith(mark) ? mark.Length : 0)..].Trim(" \t\r\n"u8);
        return token.Length is < ShortestLength or > LongestLength || token.ContainsAnyExceptInRange((byte)'!', (byte)'~')
            ? new Refusal(RefusalCode.InputMalformed, $"a token is one word of {ShortestLength} to {LongestLength} ASCII characters")
            : new AccessToken(SHA256.HashData(token));
    }

    /// <summary>True if an <c>Authorization</c> header has the token: as a bearer token, or as the password of any user.</summary>
    public bool Admits(string authorization)
    {
        if (
            authorization.Length > 2 * LongestLength
            || authorization.Split(' ', 2, StringSplitOptions.TrimEntries) is not [var scheme, var value]
        )
            return false;
        if (scheme.Equals("Bearer", StringComparison.OrdinalIgnoreCase))
            return Is(Encoding.UTF8.GetBytes(value));
        Span<byte> pair = stackalloc byte[2 * LongestLength];
        return scheme.Equals("Basic", StringComparison.OrdinalIgnoreCase)
            && Convert.TryFromBase64String(value, pair, out var length)
            && pair[..length].IndexOf((byte)':') is var colon and >= 0
            && Is(pair[(colon + 1)..length]);
    }

    private bool Is(ReadOnlySpan<byte> given) => CryptographicOperations.FixedTimeEquals(SHA256.HashData(given), _hash);
}
