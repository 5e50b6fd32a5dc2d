using System.Buffers;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;

namespace VaultGrid.Agent.Kms;

/// <summary>The access keys that may call the KMS API. They are the agent's own: AWS knows nothing of them.</summary>
public sealed class AccessKeys : IDisposable
{
    /// <summary>The largest file, in bytes.</summary>
    public const int FileLimit = 1024 * 1024;

    // A recorded request lets anybody try secrets offline.
    private const int ShortestSecret = 20;
    private const int LongestWord = 128;
    private const string IdSetting = "aws_access_key_id";
    private const string SecretSetting = "aws_secret_access_key";

    private static readonly SearchValues<char> Separators = SearchValues.Create(" \t\u00A0=:,");
    private static readonly SearchValues<char> IdCharacters = SearchValues.Create(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_.-"
    );

    private readonly Dictionary<string, SecretBytes> _secrets = [];

    private AccessKeys() { }

    /// <summary>
    /// Reads lines of <c>ID SECRET</c>, an AWS credentials file, or the CSV file of AWS's console, in any encoding of
    /// <see cref="SavedText"/>.
    /// </summary>
    /// <param name="file">The file, which the caller wipes.</param>
    /// <returns>The keys, or <c>input.malformed</c> with the number of a line and none of its text.</returns>
    public static Outcome<AccessKeys> FromFile(ReadOnlySpan<byte> file)
    {
        if (file.Length > FileLimit)
            return new Refusal(RefusalCode.InputTooLarge, $"a file of access keys has at most {FileLimit} bytes");
        var keys = new AccessKeys();
        var text = GC.AllocateArray<char>(file.Length, pinned: true);
        try
        {
            if (keys.AddAll(text.AsSpan(0, SavedText.CopyTo(file, text))) is not { } fault)
                return keys;
            keys.Dispose();
            return new Refusal(RefusalCode.InputMalformed, fault);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(MemoryMarshal.AsBytes(text.AsSpan()));
        }
    }

    /// <summary>Wipes the secrets.</summary>
    public void Dispose()
    {
        foreach (var secret in _secrets.Values)
            secret.Dispose();
    }

    internal SecretBytes? SecretOf(string id) => _secrets.GetValueOrDefault(id);

    private string? AddAll(ReadOnlySpan<char> text)
    {
        // Decided for the whole file: taken for 'ID SECRET', a setting such as 'endpoint_url = …' would let anybody in.
        var fault = text.Contains(IdSetting, StringComparison.OrdinalIgnoreCase) ? AddProfiles(text) : AddPairs(text);
        return fault ?? (_secrets.Count == 0 ? "it has no access key: expected lines of 'ID SECRET', or an AWS credentials file" : null);
    }

    private string? AddPairs(ReadOnlySpan<char> text)
    {
        var number = 0;
        foreach (var whole in text.EnumerateLines())
        {
            number++;
            var line = whole.Trim();
            if (IsComment(line) || line.TrimStart('"').StartsWith("Access key ID", StringComparison.OrdinalIgnoreCase))
                continue;
            if (Add(Split(line, out var secret), secret) is { } fault)
                return $"line {number}: {fault}";
        }

        return null;
    }

    private string? AddProfiles(ReadOnlySpan<char> text)
    {
        const string Unpaired = $"each profile needs one {IdSetting} and one {SecretSetting}";
        const string Export = "export ";
        var number = 0;
        ReadOnlySpan<char> id = [];
        ReadOnlySpan<char> secret = [];
        foreach (var whole in text.EnumerateLines())
        {
            number++;
            var line = whole.Trim();
            var name = Split(line.StartsWith(Export) ? line[Export.Length..] : line, out var value);
            var isId = name.Equals(IdSetting, StringComparison.OrdinalIgnoreCase);
            var isSecret = name.Equals(SecretSetting, StringComparison.OrdinalIgnoreCase);
            if ((!id.IsEmpty && (isId || line is ['[', ..])) || (!secret.IsEmpty && (isSecret || line is ['[', ..])))
                return $"line {number}: {Unpaired}";
            id = isId ? value : id;
            secret = isSecret ? value : secret;
            if (id.IsEmpty || secret.IsEmpty)
                continue;
            if (Add(id, secret) is { } fault)
                return $"line {number}: {fault}";
            id = secret = [];
        }

        return id.IsEmpty && secret.IsEmpty ? null : $"line {number}: {Unpaired}";
    }

    private string? Add(ReadOnlySpan<char> id, ReadOnlySpan<char> secret)
    {
        if (id.Length is 0 or > LongestWord || id.ContainsAnyExcept(IdCharacters))
            return $"an access key's id has 1 to {LongestWord} letters, digits, '_', '.' or '-'";
        if (secret.Length is < ShortestSecret or > LongestWord || secret.ContainsAnyExceptInRange('!', '~'))
            return $"a secret has {ShortestSecret} to {LongestWord} ASCII characters and no blank: make one with 'openssl rand -hex 20'";
        if (_secrets.ContainsKey(id.ToString()))
            return "an earlier line has the same access key id";
        Span<byte> bytes = stackalloc byte[secret.Length];
        Encoding.ASCII.GetBytes(secret, bytes);
        _secrets.Add(id.ToString(), SecretBytes.Take(bytes));
        return null;
    }

    private static bool IsComment(ReadOnlySpan<char> line) => line is [] or ['#' or ';', ..];

    // The first word, and the rest without separator, quotes and comment.
    private static ReadOnlySpan<char> Split(ReadOnlySpan<char> line, out ReadOnlySpan<char> value)
    {
        var end = line.IndexOfAny(Separators) is >= 0 and var found ? found : line.Length;
        value = line[end..].TrimStart();
        if (value is ['=' or ':' or ',', ..])
            value = value[1..].TrimStart();
        if (value.IndexOfAny(' ', '\t') is >= 0 and var blank && value[blank..].TrimStart() is ['#' or ';', ..])
            value = value[..blank];
        value = Unquote(value);
        return Unquote(line[..end]);
    }

    private static ReadOnlySpan<char> Unquote(ReadOnlySpan<char> word) => word is ['"', .., '"'] or ['\'', .., '\''] ? word[1..^1] : word;
}
