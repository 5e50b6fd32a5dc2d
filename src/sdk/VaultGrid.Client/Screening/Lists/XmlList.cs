using System.Globalization;
using System.Xml;

namespace VaultGrid.Client;

/// <summary>Reads OFAC's three forms of XML, as a stream: the largest has over 100 MB.</summary>
internal static class XmlList
{
    private const int MaxDepth = 64;
    private const string CountField = "Record_Count";

    private static readonly XmlReaderSettings Settings = new() { DtdProcessing = DtdProcessing.Ignore, IgnoreWhitespace = true };

    private static readonly Dictionary<string, Schema> Schemas = new()
    {
        ["sdnList"] = new("OFAC's XML", "sdnEntry", ["Publish_Date"]),
        ["Sanctions"] = new("OFAC's advanced XML", "DistinctParty", ["Year", "Month", "Day"]),
        ["sanctionsData"] = new("OFAC's enhanced XML", "entity", ["dataAsOf"]),
    };

    /// <summary>Null for other XML that is well formed.</summary>
    public static ListContent? Read(Stream file)
    {
        try
        {
            using var reader = XmlReader.Create(file, Settings);
            reader.MoveToContent();
            if (reader.LocalName.ToUpperInvariant() is "HTML" or "ERROR")
                throw new InvalidDataException("it is a server's page and no list; download it again");
            if (Schemas.TryGetValue(reader.LocalName, out var schema))
                return Read(reader, schema);
            while (!reader.EOF)
                Advance(reader);
            return null;
        }
        catch (XmlException fault)
        {
            throw new InvalidDataException($"its XML breaks off in line {fault.LineNumber}; download it again", fault);
        }
    }

    private static ListContent Read(XmlReader reader, Schema schema)
    {
        var content = new ListContent(schema.Name) { HasEnd = true };
        var header = new Dictionary<string, string>();
        var addresses = new XmlAddressFields();
        var element = "";
        while (Advance(reader))
        {
            if (reader.NodeType == XmlNodeType.Element)
            {
                element = reader.LocalName;
                addresses.OnElement(reader);
                if (element == schema.Entry)
                    content.Entries++;
            }
            else if (reader.NodeType is XmlNodeType.Text or XmlNodeType.CDATA)
            {
                content.Scan(reader.Value);
                if (addresses.OnText(element, reader.Value))
                    content.Declare(reader.Value);
                if (content.Entries == 0 && reader.Depth == 3)
                    header.TryAdd(element, reader.Value.Trim());
            }
        }

        if (content.Entries == 0)
            throw new InvalidDataException("it has no entries; download it again");
        if (int.TryParse(header.GetValueOrDefault(CountField), CultureInfo.InvariantCulture, out var count) && count > content.Entries)
            throw new InvalidDataException($"it has {content.Entries} of the {count} entries that it announces; download it again");
        content.Published = DateIn(header, schema);
        return content;
    }

    private static bool Advance(XmlReader reader) =>
        reader.Depth <= MaxDepth ? reader.Read() : throw new InvalidDataException("its XML is nested deeper than any list");

    private static DateOnly? DateIn(Dictionary<string, string> header, Schema schema)
    {
        if (!schema.Date.All(header.ContainsKey))
            return null;
        var day = string.Join('-', schema.Date.Select(field => header[field])).Split('T')[0];
        return DateOnly.TryParseExact(day, ["M/d/yyyy", "yyyy-M-d"], CultureInfo.InvariantCulture, DateTimeStyles.None, out var date)
            ? date
            : throw new InvalidDataException("its date of publication can't be read; download it again");
    }

    private sealed record Schema(string Name, string Entry, string[] Date);
}
