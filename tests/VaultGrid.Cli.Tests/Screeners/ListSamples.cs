using System.Text;
using VaultGrid.Client;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Screeners;

/// <summary>Made-up lists in the published forms.</summary>
internal static class ListSamples
{
    public const string Evm = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";
    public const string Segwit = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4";
    public const string Taproot = "bc1p0xlxvlhemja6c4dqv22uapctqupfhlxm9h8z3k2e72q4k9hcz7vqzk5jj0";
    public const string Tron = "TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t";
    public const string Solana = "EPjFWdd5AufqSSqeM2qN1xzybapC8G4wEGGkZwyTDt1v";

    private const string Label = "Digital Currency Address - USDT";

    public static readonly string[] Families = [Evm, Segwit, Taproot, Tron, Solana];
    public static readonly string[] Forms = ["xml", "advanced", "enhanced", "csv", "json", "lines"];

    public static string[] Many(int count) => [.. Enumerable.Range(1, count).Select(number => $"0x{number:x40}")];

    public static string Text(string form, params string[] addresses)
    {
        return form switch
        {
            "xml" => "<sdnList xmlns='urn:any'><publshInformation><Publish_Date>03/01/2026</Publish_Date>"
                + $"<Record_Count>{addresses.Length}</Record_Count></publshInformation>"
                + Each(one => $"<sdnEntry><idList><id><idType>{Label}</idType><idNumber>{one}</idNumber></id></idList></sdnEntry>")
                + "</sdnList>",
            "advanced" => "<Sanctions><DateOfIssue><Year>2026</Year><Month>3</Month><Day>1</Day></DateOfIssue><ReferenceValueSets>"
                + $"<FeatureTypeValues><FeatureType ID='887'>{Label}</FeatureType></FeatureTypeValues>"
                + "</ReferenceValueSets><DistinctParties>"
                + Each(one => $"<DistinctParty><Feature FeatureTypeID='887'><VersionDetail>{one}</VersionDetail></Feature></DistinctParty>")
                + "</DistinctParties></Sanctions>",
            "enhanced" => "<sanctionsData><publicationInfo><dataAsOf>2026-03-01T00:00:00-05:00</dataAsOf></publicationInfo><entities>"
                + Each(one => $"<entity><feature><type>{Label}</type><value>{one}</value></feature></entity>")
                + "</entities></sanctionsData>",
            "csv" => Each(one => Row(Remarks([one]))) + "\u001A",
            "json" => $"[\"{string.Join("\",\"", addresses)}\"]",
            _ => Each(one => $"{one}\n"),
        };

        string Each(Func<string, string> write) => string.Concat(addresses.Select(write));
    }

    public static string Remarks(string[] addresses) => $"{string.Join("; alt. ", addresses.Select(one => $"{Label} {one}"))}.";

    public static string Row(string remarks) => $"7,\"MADE UP, INC.\",-0- ,\"CYBER2\",-0- ,-0- ,-0- ,-0- ,-0- ,-0- ,-0- ,\"{remarks}\"\r\n";

    public static Outcome<SanctionsList> Read(string text, string? comments = null) =>
        Read(Encoding.UTF8.GetBytes(text), comments is null ? null : Encoding.UTF8.GetBytes(comments));

    public static Outcome<SanctionsList> Read(byte[] bytes, byte[]? comments = null)
    {
        using var file = new MemoryStream(bytes);
        using var second = comments is null ? null : new MemoryStream(comments);
        return SanctionsList.Read(file, second);
    }

    public static ScreeningSheet DepositFrom(params string[] senders) =>
        new()
        {
            Kind = SheetKind.Deposit,
            Key = default,
            Paths = [],
            Uses = [],
            Lines = [],
            Senders = [.. senders],
        };
}
