using System.Text;
using VaultGrid.Crypto;

namespace VaultGrid.Model.Tests;

/// <summary>The documents of an import have one meaning, and bytes that stay.</summary>
public sealed class ImportFormatTests
{
    [Theory]
    [InlineData("import-key", "\"kind\":\"ecdsa\"", "\"kind\":\"taproot\"", "member 'kind'")]
    [InlineData("import-key", "\"replaces\":\"none\"", "\"replaces\":\"KEY\"", "member 'replaces'")]
    [InlineData("import-key", "\"devices\"", "\"devicez\"", "member 'devices' is missing")]
    [InlineData("import-key", "[\"1\",\"2\",\"3\"]", "[\"1\",\"2\"]", "clusters of all its nodes")]
    [InlineData("import-key", "[\"1\",\"2\",\"3\"]", "[\"1\",\"3\"]", "clusters of all its nodes")]
    [InlineData("import-key", "[\"3/1\",\"1/1\"]", "[\"1/3\",\"1/1\"]", "different clusters")]
    [InlineData("import-key", "[\"3/1\",\"1/1\"]", "[\"3/1\"]", "one device key for each exporter")]
    [InlineData("import-key", "[\"3/1\",\"1/1\"]", "[\"3/1\",\"1/2\"]", "the same device key")]
    [InlineData("import-key-outside", "\"dealer\":\"1/2\"", "\"dealer\":\"3/1\"", "one of the holders")]
    [InlineData("import-key-outside", "\"box\":\"0x00", "\"box\":\"0x", "member 'box'")]
    public void Request_that_contradicts_itself_is_refused(string sample, string from, string to, string saying)
    {
        var json = RequestSamples.Json(RequestSamples.All[sample]);
        var changed = json.Replace(
            from,
            to.Replace("KEY", RequestSamples.Key.ToString(), StringComparison.Ordinal),
            StringComparison.Ordinal
        );
        Assert.Contains(saying, RequestDocument.Parse(Encoding.UTF8.GetBytes(changed)).Refusal?.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void Header_of_a_sealed_key_is_stable()
    {
        var request = (ImportKeyRequest)RequestSamples.All["import-key-outside"];
        Assert.Equal([.. "VaultGrid/v1/imported-key\0"u8, .. RequestDocument.Of(request).Hash.AsSpan()], request.BoxHeader());
    }

    [Theory, InlineData(true), InlineData(false)]
    public void Birth_record_of_an_import_is_stable(bool isFromOutside)
    {
        var (key, other, policy) = (RequestSamples.Key, RequestSamples.Other, RequestSamples.Policy);
        var birth = new BirthRecord
        {
            KeyId = KeyId.Parse("moved"),
            Kind = KeyKind.Ecdsa,
            Fingerprint = other,
            Policy = policy,
            Request = other,
            Imported = new ImportOrigin(isFromOutside ? null : key, DerivationPath.Parse("m/44'/60'/0'").Value),
        };
        var from = isFromOutside ? "none" : key.ToString();

        Assert.Equal(
            $$"""{"fingerprint":"{{other}}","importedKey":"{{from}}","importedPath":"m/44'/60'/0'","keyId":"moved","kind":"ecdsa","policy":"{{policy}}","request":"{{other}}","v":2}""",
            Encoding.UTF8.GetString(birth.ToUtf8())
        );
        Assert.Equal(birth, BirthRecord.Parse(birth.ToUtf8()).Value);
    }

    [Theory]
    [InlineData("m/44'/60'/*'/0/*", "m/44'/60'/3'", "m/0/*")]
    [InlineData("m/44'/60'/3'", "m/44'/60'/3'", "m")]
    [InlineData("m/44/60/*/0/*", "m", "m/44/60/*/0/*")]
    [InlineData("m/44'/60'/0'/0/*", "m/44'/60'/3'", null)]
    [InlineData("m/44'/60'/*'/0/*", "m/44'/60'", null)]
    public void Pattern_is_seen_from_an_account(string pattern, string account, string? expected)
    {
        Assert.True(PathPattern.TryParse(pattern, out var parsed));
        Assert.Equal(expected, parsed.Below(DerivationPath.Parse(account).Value)?.ToString());
    }
}
