using System.Text;
using System.Text.Json.Nodes;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Tests.Families;

/// <summary>The transactions of tests/vectors/tron-makers.json.</summary>
internal static class TronMakers
{
    public static IReadOnlyList<(string Maker, string Form, string File)> All { get; } =
    [
        .. JsonNode.Parse(File.ReadAllText(Repository.PathOf("tests", "vectors", "tron-makers.json")))!["cases"]!
            .AsArray()
            .Select(built => ($"{built!["maker"]}", $"{built["form"]}", built["file"]!.ToJsonString())),
    ];

    public static string FileOf(string form, string maker = "tronweb") => All.Single(one => (one.Maker, one.Form) == (maker, form)).File;

    public static Outcome<byte[]> Open(string file) => WrittenTransaction.Read(Encoding.UTF8.GetBytes(file), TronFamily.Instance);

    public static SigningReading Read(string form, string maker = "tronweb") =>
        TronFamily.Instance.Read(Open(FileOf(form, maker)).Value).Value;

    /// <summary>Reads one with some of its bytes replaced, which are given in hex.</summary>
    public static Outcome<SigningReading> ReadChanged(string form, string maker, string was, string now)
    {
        var hex = Convert.ToHexStringLower(Open(FileOf(form, maker)).Value);
        Assert.Contains(was, hex, StringComparison.Ordinal);
        return TronFamily.Instance.Read(Convert.FromHexString(hex.Replace(was, now, StringComparison.Ordinal)));
    }
}
