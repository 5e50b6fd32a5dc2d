using VaultGrid.Crypto;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Tests.Effects;

/// <summary>Texts that are signed for Bitcoin addresses.</summary>
public sealed class BitcoinMessageReadingTests
{
    private const string Text = "I have this address.\n2026";

    [Theory]
    [InlineData(BitcoinAccountType.P2pkh, BitcoinMessageFormat.Legacy)]
    [InlineData(BitcoinAccountType.P2shP2wpkh, BitcoinMessageFormat.Legacy)]
    [InlineData(BitcoinAccountType.P2wpkh, BitcoinMessageFormat.Legacy)]
    [InlineData(BitcoinAccountType.P2wpkh, BitcoinMessageFormat.Simple)]
    [InlineData(BitcoinAccountType.P2tr, BitcoinMessageFormat.Simple)]
    public void A_signed_text_verifies_under_its_address_and_no_other(BitcoinAccountType type, BitcoinMessageFormat format)
    {
        using var wallet = new TestWallet(1, type);
        var path = DerivationPath.Parse($"{wallet.Account.Path}/0/3").Value;
        var reading = BitcoinMessageReading.Of(Text, wallet.Account, path, format).Value;
        var effect = Assert.Single(reading.Effects);
        Assert.Equal(
            (EffectKind.Message, $"says as the owner of {wallet.Address(0, 3)}: I have this address.\\n2026"),
            (effect.Kind, effect.Text)
        );

        var message = BitcoinMessageReading.Message(Text, wallet.Account, path).Value;
        var signature = message.Finish(format, wallet.Sign(Assert.Single(reading.Parts))).Value;
        Assert.True(message.Verify(signature));
        Assert.False(new BitcoinMessage(Text + "!", message.Address).Verify(signature));
        Assert.False(new BitcoinMessage(Text, BitcoinAddress.Parse(wallet.Address(0, 4)).Value).Verify(signature));

        var other = BitcoinMessageReading.Of("other", wallet.Account, path, format).Value.Parts[0];
        Assert.Equal(RefusalCode.InputMalformed, message.Finish(format, wallet.Sign(other)).Refusal?.Code);
    }

    [Fact]
    public void A_text_as_people_type_it_is_shown_escaped_and_hex_is_pointed_out()
    {
        using var wallet = new TestWallet(1);
        SigningReading Read(string text) =>
            BitcoinMessageReading.Of(text, wallet.Account, wallet.Account.Path.Child(0).Child(0), BitcoinMessageFormat.Simple).Value;
        Assert.EndsWith(": ours\\u{9}2026\\u{D}\\n", Read("ours\t2026\r\n").Effects[0].Text, StringComparison.Ordinal);
        Assert.Contains("2 bytes in hex", Assert.Single(Read("0x00ff").Warnings), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a\u202eb", "m/84'/0'/0'/0/0", BitcoinMessageFormat.Simple, RefusalCode.InputMalformed)]
    [InlineData("a", "m/84'/0'/1'/0/0", BitcoinMessageFormat.Simple, RefusalCode.InputMalformed)]
    [InlineData("a", "m/84'/0'/0'/0", BitcoinMessageFormat.Simple, RefusalCode.InputMalformed)]
    public void What_nobody_sees_and_other_paths_are_refused(string text, string path, BitcoinMessageFormat format, RefusalCode code)
    {
        using var wallet = new TestWallet(1);
        Assert.Equal(code, BitcoinMessageReading.Of(text, wallet.Account, DerivationPath.Parse(path).Value, format).Refusal?.Code);
    }

    [Theory]
    [InlineData(BitcoinAccountType.P2tr, BitcoinMessageFormat.Legacy)]
    [InlineData(BitcoinAccountType.P2pkh, BitcoinMessageFormat.Simple)]
    public void A_format_that_an_address_does_not_have_is_refused(BitcoinAccountType type, BitcoinMessageFormat format)
    {
        using var wallet = new TestWallet(1, type);
        Assert.Equal(
            RefusalCode.InputUnsupported,
            BitcoinMessageReading.Of("a", wallet.Account, DerivationPath.Parse($"{wallet.Account.Path}/0/0").Value, format).Refusal?.Code
        );
    }
}
