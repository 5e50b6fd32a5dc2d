using VaultGrid.Crypto.Pkcs11;

namespace VaultGrid.Crypto.Tests;

public sealed class Pkcs11UriTests
{
    private const string Module = "?module-path=/lib/p11.so";

    [Fact]
    public void Values_are_percent_decoded_and_an_id_may_be_any_bytes()
    {
        var uri = Pkcs11Uri
            .Parse("PKCS11:object=my%20key%3B&=%C3%a9;id=%00%ff%95;type=private?module-path=/my%20lib/p11.so&x-vendor=1")
            .Value;

        Assert.Equal("my key;&=é"u8, uri.Label!);
        Assert.Equal([0, 0xFF, 0x95], uri.Id!);
        Assert.Equal(("/my lib/p11.so", null), (uri.ModulePath, uri.PinFile));
    }

    [Theory]
    [InlineData("/etc/a%26b", "/etc/a&b")]
    [InlineData("file:/etc/pin", "/etc/pin")]
    [InlineData("file:///etc/pin", "/etc/pin")]
    [InlineData("pin", "pin")]
    public void Stored_text_names_the_same_pin_file_from_anywhere(string source, string file)
    {
        var uri = Pkcs11Uri.Parse($"pkcs11:token=a{Module}&pin-source={source}").Value;

        Assert.Equal(Path.GetFullPath(file), Pkcs11Uri.Parse(uri.Text).Value.PinFile);
        Assert.Contains("&pin-source=file:/", uri.Text, StringComparison.Ordinal);
        Assert.Equal("pkcs11:token=a", uri.ToString());
    }

    [Theory]
    [InlineData("pkcs11:token=a", "module-path")]
    [InlineData("pkcs11:token=a?module-name=p11", "module-path")]
    [InlineData("pkcs11:token=a?module-path=p11.so", "absolute")]
    [InlineData("pkcs11:token=a;token=b" + Module, "twice")]
    [InlineData("pkcs11:tokn=a" + Module, "unknown attribute 'tokn'")]
    [InlineData("pkcs11:type=cert" + Module, "type=private")]
    [InlineData("pkcs11:token=a b" + Module, "percent-encoded")]
    [InlineData("pkcs11:id=%0" + Module, "percent-encoded")]
    [InlineData("pkcs11:id=%0g" + Module, "percent-encoded")]
    [InlineData("pkcs11:token=a;" + Module, "NAME=VALUE")]
    [InlineData("pkcs11:" + Module + "&pin-value=314159", "pin-value is refused")]
    [InlineData("pkcs11:object=a&PIN-VALUE=314159" + Module, "pin-value is refused")]
    [InlineData("pkcs11:object=a&pin-source=314159" + Module, "behind '?'")]
    [InlineData("pkcs11:" + Module + "&314159", "NAME=VALUE")]
    [InlineData("pkcs11:" + Module + "&pin-source=|echo%20314159", "programs are not run")]
    [InlineData("pkcs11:" + Module + "&pin-source=file://host/314159", "this machine")]
    [InlineData("314159", "'pkcs11:'")]
    public void Unfit_uri_is_refused_without_quoting_a_pin(string text, string reason)
    {
        var detail = Pkcs11Uri.Parse(text).Refusal!.Detail;

        Assert.Contains(reason, detail, StringComparison.Ordinal);
        Assert.DoesNotContain("314159", detail, StringComparison.Ordinal);
    }
}
