using System.Text.RegularExpressions;

namespace VaultGrid.Cli.Running;

/// <summary>
/// Keeps secrets that were given in the wrong place out of error messages: a private key where a file's name belongs, a passphrase as an
/// argument, a URL with a password. Messages quote wrong values, and end up in logs and tickets.
/// </summary>
internal sealed partial class GivenSecrets
{
    private const string Hidden = "<not shown: it may be a secret>";

    private static readonly string[] Variables =
    [
        "VAULTGRID_GRID",
        "VAULTGRID_AUTHORITIES",
        "VAULTGRID_PINS",
        "VAULTGRID_CLIENT_CERT",
        "VAULTGRID_CLIENT_KEY",
        "VAULTGRID_PASSPHRASE_FILE",
    ];

    private readonly List<(string Name, string Value)> _given = [];

    /// <param name="arguments">The words of the command line.</param>
    public GivenSecrets(IEnumerable<string> arguments)
    {
        var option = "";
        foreach (var argument in arguments)
        {
            if (OptionWithValue().Match(argument) is { Success: true } match)
                _given.Add((match.Groups[1].Value, match.Groups[2].Value));
            else if (!IsOption(argument))
                _given.Add((option, argument));
            option = IsOption(argument) && !OptionWithValue().IsMatch(argument) ? argument : "";
        }

        _given.AddRange(Variables.Select(name => (name, Environment.GetEnvironmentVariable(name) ?? "")));
    }

    /// <summary>The message without them. A key in hex looks like a hash, so that is hidden only where it was wrong usage.</summary>
    public string Hide(string message, bool isMisuse)
    {
        foreach (var (name, value) in _given.Where(one => one.Value.Length > 0).OrderByDescending(one => one.Value.Length))
        {
            if (!message.Contains(value, StringComparison.Ordinal) || !MayBeSecret(name, value, isMisuse))
                continue;
            var instead = name.Length > 0 ? $"<the value of {name}, which may be a secret>" : Hidden;
            message = Regex.Replace(message, $@"(?<![\w-]){Regex.Escape(value)}(?![\w-])", _ => instead);
        }

        // A message may quote only a part of a value, such as its directory.
        return PinValue().Replace(message, Hidden);
    }

    private static bool IsOption(string word) => word is ['-', '-', not '-', ..];

    private static bool MayBeSecret(string name, string value, bool isMisuse)
    {
        if (Path.Exists(value))
            return false;
        if (KeyOrUrl().IsMatch(value) || (isMisuse && LongHex().IsMatch(value)))
            return true;

        // A mistyped name in a folder that is there is worth showing.
        return NameOfSecret().IsMatch(name) && !Directory.Exists(Path.GetDirectoryName(value));
    }

    [GeneratedRegex(@"^(--[a-z][a-z-]*)[=:](.*)$", RegexOptions.Singleline)]
    private static partial Regex OptionWithValue();

    [GeneratedRegex("passphrase|password|secret|private|mnemonic|(^|-)(pass|pin|seed)($|-)", RegexOptions.IgnoreCase)]
    private static partial Regex NameOfSecret();

    [GeneratedRegex(@"(?<=pin-value=)\S+", RegexOptions.IgnoreCase)]
    private static partial Regex PinValue();

    [GeneratedRegex(@"^\s*(0[xX])?[0-9a-fA-F]{60,}\s*$")]
    private static partial Regex LongHex();

    // PEM, an extended private key, WIF, a mnemonic, a URL with more than a host, and the PIN of a PKCS#11 URI.
    [GeneratedRegex(
        """
            PRIVATE\ KEY----- | [xtyzuvYZUV]prv[1-9A-HJ-NP-Za-km-z]{40} | \b[59KLc][1-9A-HJ-NP-Za-km-z]{50,51}\b
            | ^\s*([a-z]{3,8}\s+){11,23}[a-z]{3,8}\s*$ | ^\s*(https?|wss?|postgres(ql)?)://([^/]*@|[^/?]*[/?].)
            | (?i:pin-(value|source))=
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex KeyOrUrl();
}
