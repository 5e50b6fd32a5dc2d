using VaultGrid.Crypto;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Solana;

namespace VaultGrid.Model.Tests.Families;

/// <summary>What a Solana transaction means. ChainJudgeTests holds drawn ones against the runtime.</summary>
public sealed class SolanaReadingTests
{
    private const string Usdc = "EPjFWdd5AufqSSqeM2qN1xzybapC8G4wEGGkZwyTDt1v";

    private static readonly SolanaFamily Family = SolanaFamily.Instance;
    private static readonly SolanaDraft Payment = new(Built.SolanaPayer, Built.SolanaPayer, Built.SolanaPayee, 5)
    {
        Nonce = SolanaDraft.Somebody("nonce"),
    };

    [Theory]
    [InlineData("solana-legacy.b64"), InlineData("solana-0.b64"), InlineData("solana-1.b64")]
    public void Each_format_pays_a_token_to_the_wallet_with_its_fee_and_rent(string name)
    {
        var reading = Family.Read(Built.Document(name)).Value;

        var paid = Assert.Single(reading.Effects);
        Assert.Equal($"pays 250.5 USDC ({Usdc}) of {Built.SolanaPayer} to {Built.SolanaPayee}", paid.Text);
        Assert.Equal(Built.SolanaPayee, ListedPayee.Of(paid, rules: null)?.Address);
        Assert.Equal((UInt256)(5000 + 1001 + 2_500_000), reading.Fee);
        Assert.Contains(("memo", "\"invoice 17\\n\""), reading.Terms);
        Assert.Empty(reading.Warnings);
    }

    [Fact]
    public void Only_its_own_blockhash_proves_a_nonce()
    {
        var bare = new SolanaDocument(Built.Document("solana-0.b64"));

        Assert.Empty(Family.Read(bare.ToBytes()).Value.Spends);
        Assert.Single(Family.Read((bare with { NonceBlockhash = Built.NonceBlockhash }).ToBytes()).Value.Spends);
        Assert.Contains(
            "not proven",
            Family.Read((bare with { NonceBlockhash = Built.SolanaPayee }).ToBytes()).Refusal!.Detail,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void The_documents_bytes_stay()
    {
        var document = new SolanaDocument(new byte[] { 7 }) { NonceBlockhash = "b", Cosigners = [DerivationPath.Parse("m/1").Value] };
        byte[] frozen =
        [
            .. "VaultGrid/v1/solana\0"u8,
            .. Convert.FromHexString("0000000107" + "0000000162" + "00000001" + "000000036d2f31"),
        ];

        Assert.Equal(frozen, document.ToBytes());
        Assert.Equal(frozen, SolanaDocument.Parse(frozen).Value.ToBytes());
    }

    [Theory]
    [InlineData("solana-legacy.b64", -1, 0, "bytes follow")]
    [InlineData("solana-1.b64", -1, 0, "bytes follow")]
    [InlineData("solana-1.b64", 0, 0x82, "version 2")]
    [InlineData("solana-1.b64", 4, 0x3F, "unknown bits")]
    [InlineData("solana-1.b64", 4, 0x0D, "unknown bits")]
    [InlineData("solana-1.b64", 2, 1, "header doesn't fit")]
    [InlineData("solana-0.b64", 0, 2, "can't be read")]
    public void A_changed_form_is_refused(string name, int place, byte value, string cause)
    {
        var bytes = Built.Document(name).ToList();
        if (place < 0)
            bytes.Add(value);
        else
            bytes[place] = value;

        Assert.Contains(cause, Family.Read([.. bytes]).Refusal!.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void A_repeated_account_and_an_overlong_length_are_refused()
    {
        var bytes = Payment.ToBytes();

        Assert.Contains("twice", Family.Read([.. bytes[..36], .. bytes[4..36], .. bytes[68..]]).Refusal!.Detail, StringComparison.Ordinal);
        Assert.Contains(
            "overlong",
            Family.Read([.. bytes[..3], (byte)(bytes[3] | 0x80), 0, .. bytes[4..]]).Refusal!.Detail,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_token_that_is_declared_with_other_decimals_is_refused()
    {
        var bytes = Built.Document("solana-legacy.b64");
        bytes[bytes.AsSpan().IndexOf((byte[])[12, .. BitConverter.GetBytes(250_500_000UL)]) + 9] = 9;

        Assert.Contains("9 decimals", Family.Read(bytes).Refusal!.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void A_token_account_as_payee_and_a_short_life_are_warned_of()
    {
        var draft = Payment with { To = "As9EoF2v3M5pPM9ZmqW4652jSknzCDfJGL2Z2phJkZvs", Nonce = null };

        Assert.Collection(
            Family.Read(draft.ToBytes()).Value.Warnings,
            warning => Assert.StartsWith("no key has the address As9E", warning, StringComparison.Ordinal),
            warning => Assert.Contains("no durable nonce", warning, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Signatures_of_others_are_kept_and_missing_ones_named()
    {
        var message = (Payment with { FeePayer = SolanaDraft.Somebody("sponsor") }).ToBytes();
        KeySignature By(string signer, byte fill) =>
            new(Base58Text.TryDecode(signer, out var key) ? key : [], Enumerable.Repeat(fill, 64).ToArray());

        var half = Family.Combine(message, [By(Built.SolanaPayer, 1)]).Value;
        var whole = Family.Combine(half.Bytes.Span, [By(SolanaDraft.Somebody("sponsor"), 2)]).Value;

        Assert.Equal((false, null, $"{SolanaDraft.Somebody("sponsor")} must still sign it"), (half.IsComplete, half.Id, half.Caveat));
        Assert.Equal([2, .. Enumerable.Repeat((byte)2, 64), .. Enumerable.Repeat((byte)1, 64), .. message], whole.Bytes.ToArray());
        Assert.NotNull(Family.Combine(message, [By(Built.SolanaPayee, 1)]).Refusal);
    }
}
