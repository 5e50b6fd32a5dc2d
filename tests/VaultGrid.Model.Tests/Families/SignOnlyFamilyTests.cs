using System.Text;
using VaultGrid.Crypto;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;
using VaultGrid.Testing.Fuzz;

namespace VaultGrid.Model.Tests.Families;

/// <summary>What Solana and Tron have in common: files, addresses and policies.</summary>
[Long]
public sealed class SignOnlyFamilyTests
{
    private const string Usdc = "EPjFWdd5AufqSSqeM2qN1xzybapC8G4wEGGkZwyTDt1v";

    public static TheoryData<string> Names => [.. Built.Names];

    [Theory, MemberData(nameof(Names))]
    public void A_file_tells_its_family_in_every_form(string name)
    {
        var (family, document) = (Built.FamilyOf(name), Built.Document(name));
        string[] texts =
        [
            Convert.ToBase64String(document, Base64FormattingOptions.InsertLineBreaks),
            $"\"{System.Buffers.Text.Base64Url.EncodeToString(document)}\"",
            $"{Base58Text.Encode(document)}\r\n",
            Convert.ToHexString(document),
            Hex.Encode(document),
            $$"""{"transaction": "{{Convert.ToBase64String(document)}}"}""",
        ];
        var files = texts.SelectMany(text => new[] { Encoding.UTF8.GetBytes(text), [0xFF, 0xFE, .. Encoding.Unicode.GetBytes(text)] });

        Assert.All(files.Append(document).Append(Built.File(name)), file =>
        {
            Assert.Equal([family], WrittenTransaction.FamiliesOf(file));
            Assert.Equal(document, WrittenTransaction.Read(file, family).Value);
        });
    }

    [Theory, MemberData(nameof(Names))]
    public void No_bytes_break_a_decoder_or_get_a_line_of_their_own_before_approvers(string name) =>
        Fuzz(name, Built.FamilyOf(name), [Built.Document(name), Built.File(name)]);

    [Fact]
    public void No_change_of_trons_other_forms_breaks_its_decoder() =>
        Fuzz(
            "tron-makers",
            TronFamily.Instance,
            [.. TronMakers.All.SelectMany(built => new[] { TronMakers.Open(built.File).Value, Encoding.UTF8.GetBytes(built.File) })]
        );

    [Theory]
    [InlineData($" {Built.SolanaPayee}\u200B", Built.SolanaPayee)]
    [InlineData("1nc1nerator11111111111111111111111111111111", "1nc1nerator11111111111111111111111111111111")]
    [InlineData(Built.TronPayee, Built.TronPayee)]
    [InlineData("41B87EB5270D4BCC84C78651261442670688CDDDCF", Built.TronPayee)]
    public void A_list_takes_an_address_without_a_prefix(string written, string address) =>
        Assert.Equal(address, NamedAddress.Understand($"clients {written}").Value.Address);

    [Theory]
    [InlineData("H67EKthTFqyifKUhYMh5qwdvXQnX5qMpkGBrUtFwoMW0", "not a Solana address: it has a character")]
    [InlineData("H67EKthTFqyifKUhYMh5qwdvXQnX5qMpkGBrUtFwoM", "not a Solana address: it has 42 characters")]
    [InlineData("h67ekthtfqyifkuhymh5qwdvxqnx5qmpkgbrutfwomwy", "not a Solana address: all its letters have one case")]
    [InlineData("TSnj8A1Gydm251NcMxy1UBJ4hsaZ7RZWYu", "not a Tron address: its checksum is wrong")]
    [InlineData("bc1qw5q8d6qejxtdg4y5r3zarvaryqc5xw7kv8f3t44", "checksum")]
    public void A_mistyped_address_is_refused_with_its_cause(string written, string cause) =>
        Assert.Contains(cause, ChainFamilies.ReadAddress(written).Refusal!.Detail, StringComparison.Ordinal);

    [Theory]
    [InlineData("solana-0.b64", "H67EKthTFqyifKUhYMh5qwdvXQnX5qMpkGBrUFwoMWY")]
    [InlineData("solana-0.b64", "H67EKthTFqyifKUhYMh5qwdvXQnX5qMpkGBrUaFwoMWY")]
    public void A_payee_that_resembles_a_listed_one_is_warned_of(string name, string listed) =>
        Assert.Single(Lookalikes.Of(Built.FamilyOf(name).Read(Built.Document(name)).Value, [new NamedAddress("clients", listed)]));

    [Theory]
    [InlineData("060200", "forbid any of USDC"), InlineData("060200", $"forbid any at {Usdc}")]
    [InlineData("09", "forbid any of USDC"), InlineData("030100000000000000", $"forbid any at {Usdc}")]
    public void A_forbid_of_a_token_stops_an_instruction_that_names_no_mint(string data, string forbid)
    {
        var draft = new SolanaDraft(Built.SolanaPayer, Built.SolanaPayer, Built.SolanaPayee, 0)
        {
            Other = ("TokenkegQfeZyiNwAJbNbGKPFXCWuBvf9Ss623VQ5DA", Convert.FromHexString(data)),
        };

        Assert.IsType<Judgement.Forbidden>(Judge(SolanaFamily.Instance.Read(draft.ToBytes()).Value, $"solana:any/{Usdc} USDC 6", forbid));
    }

    [Fact]
    public void A_forbid_of_a_token_stops_a_change_of_permissions() =>
        Assert.IsType<Judgement.Forbidden>(
            Judge(
                TronFamily.Instance.Read(Built.Document("tron-permissions.json")).Value,
                "tron:any/TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t USDT 6",
                "forbid any of USDT"
            )
        );

    [Fact]
    public void A_token_account_in_a_list_is_doubted()
    {
        NamedAddress[] listed = [new("clients", Built.SolanaPayee), new("clients", "As9EoF2v3M5pPM9ZmqW4652jSknzCDfJGL2Z2phJkZvs")];

        Assert.Contains(
            "As9E",
            Assert.Single(RuleReview.Doubts(PolicyRules.Create([PolicyRule.Parse("permit any").Value], [], listed, []).Value)),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(SigningAlgorithm.EcdsaSecp256k1, false, true)]
    [InlineData(SigningAlgorithm.Ed25519, true, false)]
    [InlineData(SigningAlgorithm.EthereumTransaction, false, false)]
    public void Only_the_raw_algorithm_of_its_curve_includes_a_family(SigningAlgorithm listed, bool solana, bool tron)
    {
        var policy = new TestGrid(DateTimeOffset.UnixEpoch.AddYears(56)).KeyPolicy() with { Algorithms = [listed] };

        Assert.Equal((solana, tron), (policy.Allows(SigningAlgorithm.SolanaTransaction), policy.Allows(SigningAlgorithm.TronTransaction)));
    }

    private static void Fuzz(string name, SignOnlyFamily family, byte[][] seeds)
    {
        var target = new FuzzTarget(name, bytes =>
        {
            var document = WrittenTransaction.Read(bytes, family).Is(out var opened, out _) ? opened : bytes;
            if (!family.Read(document).Is(out var reading, out var refusal))
                return refusal.Detail;
            _ = family.Combine(document, [new KeySignature(new byte[32], new byte[65])]);
            var texts = reading
                .Effects.Select(effect => effect.Text)
                .Concat(reading.Warnings)
                .Concat(reading.Terms.Select(term => term.Value));
            return texts.Any(text => text.Any(char.IsControl))
                ? throw new DefectException("approvers are shown a control character")
                : string.Join(' ', reading.Effects.Select(effect => effect.Kind));
        });

        new FuzzRun(target, seeds, Seeded.New(out _).Next()).Go(Soak.Cases(3000));
    }

    private static Judgement Judge(SigningReading reading, string token, string forbid) =>
        PolicyRules
            .Create([PolicyRule.Parse("permit any").Value, PolicyRule.Parse(forbid).Value], [PolicyToken.Understand(token).Value], [], [])
            .Value.Judge(reading, self: null, quorum: 1);
}
