using System.Security.Cryptography;

namespace VaultGrid.Client;

/// <summary>The addresses of one list: OFAC's XML or CSV, or a plain one (docs/reference/screeners.md, "List formats").</summary>
public sealed class SanctionsList
{
    private const int MaxTextBytes = 256 << 20;
    private const int MinTellingLength = 30;

    private readonly HashSet<string> _bytes;

    private SanctionsList(ListContent content, string hash)
    {
        Content = content;
        Hash = hash;
        Damaged = [.. content.Damaged.Distinct()];
        OfOtherChains = [.. content.Declared.Except(content.Addresses.Keys).Except(Damaged)];
        Addresses = [.. content.Addresses.Keys, .. OfOtherChains, .. Damaged];
        _bytes = [.. content.Addresses.Values.Select(address => address.Hex)];
    }

    /// <summary>SHA-256 of the file, followed by its comments if it has any, as <c>sha256sum</c> prints it.</summary>
    public string Hash { get; }

    /// <summary>The form that it was read as, in words.</summary>
    public string Form => Content.Form;

    /// <summary>The day that it states; only XML does.</summary>
    public DateOnly? Published => Content.Published;

    /// <summary>All its addresses, as it spells them.</summary>
    public IReadOnlyCollection<string> Addresses { get; }

    /// <summary>Those of them in a form that no family has, such as Monero's. They are compared as text.</summary>
    public IReadOnlyCollection<string> OfOtherChains { get; }

    /// <summary>Those of them that have a family's shape, and don't decode.</summary>
    public IReadOnlyCollection<string> Damaged { get; }

    /// <summary>What is doubtful in a file of OFAC. Its user may have no way to mend that, so the list counts.</summary>
    public IEnumerable<string> Warnings
    {
        get
        {
            foreach (var word in Damaged)
                yield return $"{word} is no whole address; put the right one on a list of your own";
            if (Content is { Entries: > 0, HasEnd: false })
                yield return "OFAC's end mark is missing, so rows may be too; use the file as it is published, or the XML";
        }
    }

    internal ListContent Content { get; }

    /// <summary>Reads a list whole, or refuses it.</summary>
    /// <param name="file">The list. It must be able to seek.</param>
    /// <param name="comments">SDN_COMMENTS.CSV for SDN.CSV. It must be able to seek.</param>
    public static Outcome<SanctionsList> Read(Stream file, Stream? comments = null)
    {
        ArgumentNullException.ThrowIfNull(file);
        try
        {
            return new SanctionsList(ContentOf(file, comments), HashOf(file, comments ?? Stream.Null));
        }
        catch (InvalidDataException fault)
        {
            return new Refusal(RefusalCode.InputMalformed, fault.Message);
        }
    }

    /// <summary>True where it lists this address in any spelling, or the same key's address on a related chain.</summary>
    public bool Has(string address)
    {
        ArgumentNullException.ThrowIfNull(address);
        return Content.Words.Contains(address)
            || (AddressBytes.Of(address) is { } bytes && _bytes.Contains(bytes.Hex))
            || HasStartOf(address);
    }

    // OFAC has published an address without its last digit.
    private bool HasStartOf(string address) =>
        Content.Damaged.Exists(word => word.Length >= MinTellingLength && address.StartsWith(word, StringComparison.OrdinalIgnoreCase));

    private static ListContent ContentOf(Stream file, Stream? comments)
    {
        var isXml = SavedText.Read(Head(file, 256)).TrimStart().StartsWith('<');
        file.Position = 0;
        if (isXml && XmlList.Read(file) is { } published)
            return published;
        var lines = LinesOf(file);
        return OfacCsvList.Fits(lines) ? OfacCsvList.Read(lines, comments is null ? null : LinesOf(comments)) : PlainList.Read(lines);
    }

    private static string[] LinesOf(Stream file)
    {
        if (file.Length > MaxTextBytes)
            throw new InvalidDataException($"it has more than {MaxTextBytes >> 20} MiB; split it");
        var text = SavedText.Read(Head(file, MaxTextBytes));
        return text.Contains('\0', StringComparison.Ordinal)
            ? throw new InvalidDataException("it is no text; unpack an archive, and save a workbook as CSV")
            : text.Split(["\r\n", "\r", "\n"], StringSplitOptions.None);
    }

    private static byte[] Head(Stream file, int maxLength)
    {
        var bytes = new byte[Math.Min(file.Length, maxLength)];
        file.Position = 0;
        file.ReadExactly(bytes);
        return bytes;
    }

    private static string HashOf(params Stream[] files)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        Span<byte> buffer = stackalloc byte[16 << 10];
        foreach (var file in files)
        {
            file.Position = 0;
            while (file.Read(buffer) is > 0 and var count)
                hash.AppendData(buffer[..count]);
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
