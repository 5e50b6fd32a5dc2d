using System.Text;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using static VaultGrid.Model.Tests.Effects.EthereumSamples;

namespace VaultGrid.Model.Tests.Effects;

public sealed class PersonalMessageReadingTests
{
    private const string SignIn = $"""
        app.example.com wants you to sign in with your Ethereum account:
        {Alice}

        Open the treasury.

        URI: https://app.example.com/login
        Version: 1
        Chain ID: 1
        Nonce: 32891757
        Issued At: 2026-09-30T16:25:24Z
        Expiration Time: 2026-10-01T16:25:24Z
        """;

    [Fact]
    public void A_text_is_a_message_that_moves_nothing()
    {
        var reading = Read("I own this,\nand that.");
        Assert.Equal(
            (EffectKind.Message, "says as the owner of the account: I own this,\\nand that."),
            (reading.Effects[0].Kind, reading.Effects[0].Text)
        );
        Assert.Equal(PersonalMessage.Digest("I own this,\nand that."u8), reading.Parts[0].Digest);
        Assert.Empty(reading.Warnings);
    }

    [Fact]
    public void Thirty_two_bytes_could_be_a_hash_even_if_they_look_like_a_text()
    {
        foreach (var message in new[] { SomeHash.ToArray(), "a text of exactly thirty-2 bytes"u8.ToArray() })
        {
            var reading = PersonalMessageReading.Of(message, Account);
            Assert.Equal(32, message.Length);
            Assert.Equal(EffectKind.Call, reading.Effects[0].Kind);
            Assert.Single(reading.Warnings);
        }

        Assert.Contains("the text is a hash", Assert.Single(Read(SomeHash.ToString()).Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void Bytes_that_are_no_plain_text_are_unknown()
    {
        foreach (var message in new[] { "\u202Etxt", "\0", "a\u200Bb", "\u001B[2J" })
            Assert.Equal(EffectKind.Call, Read(message).Effects[0].Kind);
        Assert.Equal(EffectKind.Call, PersonalMessageReading.Of([0xC3], Account).Effects[0].Kind);
    }

    [Fact]
    public void A_sign_in_is_one_for_its_domain()
    {
        var reading = Read(SignIn);
        var effect = Assert.Single(reading.Effects);
        Assert.Equal(
            (EffectKind.Message, "app.example.com", "eip155:1", Alice),
            (effect.Kind, effect.Beneficiary, effect.Chain, effect.Source)
        );
        Assert.Equal($"signs in to app.example.com as {Alice}, until 2026-10-01T16:25:24Z, and says: Open the treasury.", effect.Text);
        Assert.Empty(reading.Warnings);
        Assert.Contains(
            "posing",
            Assert.Single(Read(SignIn.Replace("https://app", "https://bank", StringComparison.Ordinal)).Warnings),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "no end",
            Assert.Single(Read(SignIn[..SignIn.IndexOf("\nExp", StringComparison.Ordinal)]).Warnings),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("Welcome\tback", "Welcome\\u{9}back")]
    [InlineData("Welcome\r\nback", "Welcome\\u{D}\\nback")]
    [InlineData("Prix\u00A0: 5 \u20AC", "Prix\\u{A0}: 5 \u20AC")]
    [InlineData("\u6B22\u8FCE \u2764\uFE0F", "\u6B22\u8FCE \u2764\\u{FE0F}")]
    [InlineData("\U0001F469\u200D\U0001F4BB", "\U0001F469\\u{200D}\U0001F4BB")]
    [InlineData("not a line end: \\n", "not a line end: \\\\n")]
    public void A_text_as_people_type_it_is_a_message_with_its_words(string text, string shown)
    {
        var effect = Assert.Single(Read(text).Effects);
        Assert.Equal((EffectKind.Message, $"says as the owner of the account: {shown}"), (effect.Kind, effect.Text));
    }

    [Fact]
    public void A_message_that_counts_as_a_call_still_shows_what_can_be_read()
    {
        static void Shows(string end, ReadOnlySpan<byte> message) =>
            Assert.EndsWith(end, PersonalMessageReading.Of(message, Account).Effects[0].Text, StringComparison.Ordinal);

        Shows("\"pay \\u{202E}back \\u{1B}[2J\"", "pay \u202Eback \u001B[2J"u8);
        Shows("\"a text of exactly thirty-2 bytes\"", "a text of exactly thirty-2 bytes"u8);
        Shows("\"caf\\u{FFFD} noir\"", [.. "caf"u8, 0xE9, .. " noir"u8]);
        Shows(": 0x00ff01", [0, 0xFF, 1]);
    }

    [Theory]
    [InlineData("0x48656C6C6F", "5 bytes in hex, but its characters are signed and not those bytes, which read \"Hello\"")]
    [InlineData("0xdeadbeef\n", "4 bytes in hex")]
    [InlineData("00ff00ff00ff00ff00", "9 bytes in hex")]
    public void A_text_that_spells_bytes_in_hex_is_pointed_out(string text, string warning) =>
        Assert.Contains(warning, Assert.Single(Read(text).Warnings), StringComparison.Ordinal);

    [Theory]
    [InlineData("App.Example.COM", "app.example.com")]
    [InlineData("https://app.example.com.:443", "app.example.com")]
    [InlineData("app.example.com:8443", "app.example.com:8443")]
    [InlineData("localhost", "localhost")]
    [InlineData("self", "self.")]
    [InlineData("bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4", "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4.")]
    [InlineData(Bob, "0x3c44cdddb6a900fa2b585dd299e03d12fa4293bc.")]
    public void The_domain_of_a_sign_in_has_one_spelling_that_is_no_address(string origin, string beneficiary)
    {
        var effect = Read(SignIn.Replace("app.example.com wants", $"{origin} wants", StringComparison.Ordinal)).Effects[0];
        Assert.Equal((EffectKind.Message, beneficiary), (effect.Kind, effect.Beneficiary));
    }

    [Theory]
    [InlineData("\n", "\r\n")]
    [InlineData("wants you", "Wants\u00A0you")]
    [InlineData("Version: 1", "Version: 1 ")]
    [InlineData("app.example.com wants", "app.example.com/evil.example/.. wants")]
    public void A_text_that_only_resembles_a_sign_in_is_a_call_with_a_warning(string good, string bad)
    {
        var reading = Read(SignIn.Replace(good, bad, StringComparison.Ordinal));
        Assert.Equal((EffectKind.Call, null), (reading.Effects[0].Kind, reading.Effects[0].Beneficiary));
        Assert.Contains("Open the treasury.", reading.Effects[0].Text, StringComparison.Ordinal);
        Assert.StartsWith("it only looks like a sign-in", Assert.Single(reading.Warnings), StringComparison.Ordinal);
    }

    private static SigningReading Read(string text) => PersonalMessageReading.Of(Encoding.UTF8.GetBytes(text), Account);
}
