using System.Globalization;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>A text by which an account signs in to a site (ERC-4361). What isn't exactly of this form is another text.</summary>
public sealed class SignInMessage
{
    /// <summary>The longest text that is read, in characters.</summary>
    public const int MaxLength = 16 * 1024;

    private const string Opening = " wants you to sign in with your Ethereum account:";

    // The members after the statement, in their order; those from the first optional one on may be missing.
    private static readonly string[] Labels =
    [
        "URI: ",
        "Version: ",
        "Chain ID: ",
        "Nonce: ",
        "Issued At: ",
        "Expiration Time: ",
        "Not Before: ",
        "Request ID: ",
    ];
    private const int FirstOptional = 5;

    private static readonly System.Buffers.SearchValues<char> UriDelimiters = System.Buffers.SearchValues.Create("@/\\?#%");

    private readonly string _text;
    private readonly string?[] _values;

    private SignInMessage(
        string text,
        string origin,
        EthereumAddress address,
        string? statement,
        string?[] values,
        IReadOnlyList<string> resources
    )
    {
        (_text, Origin, Address, Statement, _values, Resources) = (text, origin, address, statement, values, resources);
        (Domain, CanonicalDomain) = (DomainOf(origin), Canonical(SiteOf(origin)!));
    }

    /// <summary>Who asks, as the text begins: a domain, perhaps with a scheme before it.</summary>
    public string Origin { get; }

    /// <summary>The domain that asks, with its port where it has one: <c>app.example.com:8443</c>.</summary>
    public string Domain { get; }

    /// <summary>The one spelling of <see cref="Domain"/>: in lower case, without a final dot and without the scheme's usual port.</summary>
    public string CanonicalDomain { get; }

    /// <summary>True where <see cref="Uri"/> lies at the domain that asks.</summary>
    public bool IsForItsDomain => Canonical(Uri) == CanonicalDomain;

    /// <summary>The account that signs in.</summary>
    public EthereumAddress Address { get; }

    /// <summary>What the site says to its user.</summary>
    public string? Statement { get; }

    /// <summary>What the signature is for.</summary>
    public Uri Uri => new(_values[0]!);

    /// <summary>The chain on which the account is checked.</summary>
    public ulong ChainId => ulong.Parse(_values[2]!, CultureInfo.InvariantCulture);

    /// <summary>The site's random word against repetition.</summary>
    public string Nonce => _values[3]!;

    /// <summary>When the text was written.</summary>
    public DateTimeOffset IssuedAt => Time(_values[4])!.Value;

    /// <summary>When the signature ends to be good; null for never.</summary>
    public DateTimeOffset? Expires => Time(_values[5]);

    /// <summary>When it begins to be good; null for at once.</summary>
    public DateTimeOffset? NotBefore => Time(_values[6]);

    /// <summary>What the user agrees to beside signing in.</summary>
    public IReadOnlyList<string> Resources { get; }

    /// <summary>Reads a text.</summary>
    /// <returns>
    /// The message, or <see cref="RefusalCode.InputMalformed"/> where the text has another form, or
    /// <see cref="RefusalCode.InputTooLarge"/>.
    /// </returns>
    public static Outcome<SignInMessage> Parse(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        if (text.Length > MaxLength)
            return new Refusal(RefusalCode.InputTooLarge, $"a text to sign in has at most {MaxLength} characters");
        if (text.AsSpan().ContainsAnyExcept(LineFeedAndPrintable))
            return Malformed("it holds something other than printable ASCII");

        var lines = text.Split('\n');
        if (lines.Length < 6 || !lines[0].EndsWith(Opening, StringComparison.Ordinal))
            return Malformed("it doesn't begin like one");
        var origin = lines[0][..^Opening.Length];
        if (SiteOf(origin) is null)
            return Malformed("no domain asks");
        if (!EthereumAddress.Parse(lines[1]).Is(out var address, out var refusal))
            return refusal;

        // An empty line, the statement if there is one, another empty line.
        var statement = lines[3].Length > 0 ? lines[3] : null;
        var next = statement is null ? 4 : 5;
        if (lines[2].Length > 0 || lines[next - 1].Length > 0)
            return Malformed("the lines around the statement aren't empty");

        var values = new string?[Labels.Length];
        for (var place = 0; place < Labels.Length; place++)
        {
            if (next < lines.Length && lines[next].StartsWith(Labels[place], StringComparison.Ordinal))
                values[place] = lines[next++][Labels[place].Length..];
            else if (place < FirstOptional)
                return Malformed($"'{Labels[place].TrimEnd()}' is missing");
        }

        if (Fault(values) is { } fault)
            return Malformed(fault);
        if (next == lines.Length)
            return new SignInMessage(text, origin, address, statement, values, []);
        if (lines[next] != "Resources:" || !lines.Skip(next + 1).All(line => line.StartsWith("- ", StringComparison.Ordinal)))
            return Malformed("it goes on with something unknown");
        return new SignInMessage(text, origin, address, statement, values, [.. lines.Skip(next + 1).Select(line => line[2..])]);
    }

    /// <summary>The text.</summary>
    public override string ToString() => _text;

    private static System.Buffers.SearchValues<char> LineFeedAndPrintable { get; } =
        System.Buffers.SearchValues.Create(['\n', .. Enumerable.Range(' ', '~' - ' ' + 1).Select(c => (char)c)]);

    // "good.example@evil.example" is a user's name and a domain: nobody writes that in good faith.
    private static Uri? SiteOf(string origin)
    {
        var domain = DomainOf(origin);
        if (domain.AsSpan().ContainsAny(UriDelimiters) || origin.Contains(' ', StringComparison.Ordinal))
            return null;
        var isUri = Uri.TryCreate(domain.Length < origin.Length ? origin : $"https://{origin}", UriKind.Absolute, out var site);
        return isUri && site!.Host.TrimEnd('.').Length > 0 ? site : null;
    }

    private static string DomainOf(string origin) =>
        origin[(origin.IndexOf("://", StringComparison.Ordinal) is >= 0 and var end ? end + 3 : 0)..];

    private static string Canonical(Uri site)
    {
        var host = site.Host.TrimEnd('.').ToLowerInvariant();
        return site.IsDefaultPort ? host : $"{host}:{site.Port}";
    }

    private static string? Fault(string?[] values)
    {
        if (!Uri.TryCreate(values[0], UriKind.Absolute, out _))
            return "its URI is none";
        if (values[1] != "1")
            return "its version is not 1";
        if (values[2] is ['0', ..] || !ulong.TryParse(values[2], NumberStyles.None, CultureInfo.InvariantCulture, out _))
            return "its chain id is no number";
        if (values[3]!.Length < 8 || !values[3]!.All(char.IsAsciiLetterOrDigit))
            return "its nonce has not eight letters or digits";
        return values[4..7].Any(time => time is not null && Time(time) is null) ? "a time in it is none (RFC 3339)" : null;
    }

    private static DateTimeOffset? Time(string? text) =>
        text is [.., 'Z'] or [.., '+' or '-', _, _, ':', _, _]
        && DateTimeOffset.TryParseExact(
            text,
            "yyyy-MM-dd'T'HH:mm:ss.FFFFFFFK",
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var time
        )
            ? time
            : null;

    private static Refusal Malformed(string what) => new(RefusalCode.InputMalformed, $"this is not a text to sign in (ERC-4361): {what}");
}
