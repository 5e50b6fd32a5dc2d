using System.Text.Json;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Crypto.Tests;

/// <summary>
/// In the texts, <c>zpub84</c> stands for the key of m/84'/0'/5' with that prefix, and FP for the master key's fingerprint.
/// </summary>
public sealed class ExportedKeyTests
{
    private const string Coldcard = """
        { "chain": "BTC", "xfp": "FP", "xpub": "xpubM", "account": 5,
          "bip44": { "name": "p2pkh", "xfp": "11111111", "deriv": "m/44'/0'/5'", "xpub": "xpub44" },
          "bip84": { "name": "p2wpkh", "xfp": "22222222", "deriv": "m/84'/0'/5'", "xpub": "xpub84", "_pub": "zpub84" },
          "bip86": { "name": "p2tr", "xfp": "33333333", "deriv": "m/86h/0h/5h", "xpub": "xpub86" },
          "bip48_2": { "name": "p2wsh", "deriv": "m/48'/0'/5'/2'", "desc": "wsh(sortedmulti(M,...))" } }
        """;

    private const string Core = """
        { "wallet_name": "cold", "descriptors": [
          { "desc": "tr([FP/86h/0h/5h]xpub86/0/*)", "active": true, "internal": false },
          { "desc": "wpkh([FP/84h/0h/5h]xpub84/1/*)", "active": true, "internal": true },
          { "desc": "wpkh([FP/84h/0h/5h]xpub84/0/*)", "active": true, "internal": false } ] }
        """;

    private static readonly uint Master = KeyAt("m").Fingerprint;

    [Theory]
    [InlineData("[FP/84h/0h/5h]xpub84"), InlineData("[FP/84'/0'/5']zpub84"), InlineData("[FP/84H/0H/5H]xpub84/0/*")]
    [InlineData("[FP/84\u2019/0\u2019/5\u2019]xpub84"), InlineData("\uFEFF [FP/m/84h/0h/5h]xpub84\u200B\r\n"), InlineData("[FP]zpub84")]
    [InlineData("wpkh([FP/84h/0h/5h]xpub84/<0;1>/*)"), InlineData("wpkh([FP/84h/0h/5h]xpub84/**)")]
    [InlineData("wpkh([FP/84h/0h/5h]xpub84)")]
    [InlineData("# Receive descriptor:\r\nwpkh([FP/84h/0h/5h]xpub84/0/*)\r\n\r\n# Change descriptor:\r\nwpkh([FP/84h/0h/5h]xpub84/1/*)")]
    [InlineData(Coldcard), InlineData(Core), InlineData($$"""{ "result": {{Core}}, "error": null }""")]
    [InlineData("""{ "label": "cold", "blockheight": 1, "descriptor": "wpkh([FP/84h/0h/5h]xpub84/0/*)", "devices": [] }""")]
    [InlineData("""[ { "desc": "wpkh([FP/84h/0h/5h]xpub84/0/*)", "timestamp": "now" } ]""")]
    [InlineData("""{ "ExtPubKey": "zpub84", "MasterFingerprint": "FP", "AccountKeyPath": "84'/0'/5'" }""")]
    [InlineData("""{ "keystore": { "xpub": "zpub84", "xprv": null, "derivation": "m/84h/0h/5h", "root_fingerprint": "FP" } }""")]
    public void Every_form_of_an_export_gives_key_path_and_fingerprint(string text)
    {
        var expected = new ExportedKey(KeyAt("m/84'/0'/5'"), PathOf("m/84'/0'/5'"), Master);
        Assert.Equal(expected, ExportedKey.From(Filled(text)).Value);
        Assert.Equal(expected, ExportedKey.From(Filled(text), expected.Path, Master).Value);
        Assert.Equal(expected, ExportedKey.From(expected.ToString()).Value);
    }

    [Theory]
    [InlineData(BitcoinAccountType.P2pkh), InlineData(BitcoinAccountType.P2shP2wpkh)]
    [InlineData(BitcoinAccountType.P2wpkh), InlineData(BitcoinAccountType.P2tr)]
    public void A_descriptor_with_its_checksum_is_read_on_a_test_network(BitcoinAccountType type)
    {
        var path = PathOf($"m/{type.Purpose()}'/1'/0'");
        var descriptor = OutputDescriptor.Of(type, BitcoinNetwork.Testnet, Master, path, KeyAt(path.ToString()), 0);
        Assert.Equal(new ExportedKey(KeyAt(path.ToString()), path, Master), ExportedKey.From(descriptor).Value);
    }

    [Theory]
    [InlineData("xpub84", null), InlineData("tpub84", null), InlineData("[00000000]xpub84", null)]
    [InlineData("zpub84", "m/84'/0'/5'"), InlineData("vpub84", "m/84'/1'/5'"), InlineData("ypub49", "m/49'/0'/5'")]
    [InlineData("upub49", "m/49'/1'/5'"), InlineData("tr(xpub86/0/*)", "m/86'/0'/5'")]
    public void Without_an_origin_only_a_type_implies_the_path(string text, string? path)
    {
        var key = ExportedKey.From(Filled(text)).Value;
        Assert.Equal((path, null), (key.Path?.ToString(), key.MasterFingerprint));
    }

    [Theory]
    [InlineData(Coldcard), InlineData(Core)]
    public void The_path_selects_among_several_accounts(string text) =>
        Assert.Equal(KeyAt("m/86'/0'/5'"), ExportedKey.From(Filled(text), PathOf("m/86'/0'/5'")).Value.Key);

    [Fact]
    public void An_xpub_is_taken_on_a_test_network() => Assert.Null(ExportedKey.From(Filled("xpub84"), PathOf("m/84'/1'/5'")).Refusal);

    [Theory]
    [InlineData("[FP/84h/0h/5h]xpub84", "m/84'/1'/5'", "origin is m/84'/0'/5', not m/84'/1'/5'")]
    [InlineData("[FP/84h/0h/4h]xpub84", null, "its last step is 5'")]
    [InlineData("xpub84", "m/84'/0'/5'/0/0", "has depth 3")]
    [InlineData("xpubM", "m/84'/0'/5'", "is a master key")]
    [InlineData("tpub84", "m/84'/0'/5'", "for a test network")]
    [InlineData("zpub84", "m/84'/1'/5'", "for the main network")]
    [InlineData("zpub84", "m/86'/0'/5'", "exported for p2wpkh")]
    [InlineData("tr([FP/84h/0h/5h]xpub84/0/*)", null, "exported for p2tr")]
    [InlineData("tr(zpub84/0/*)", null, "starts with zpub is for p2wpkh")]
    [InlineData("wpkh([FP/84h/0h/5h]xpub84/0/*)#qqqqqqqq", null, "checksum is wrong")]
    [InlineData("wpkh([FP/84h/0h/5h]xpub84/2/*)", null, "/0/* and /1/*")]
    [InlineData("wsh(sortedmulti(1,xpub84/0/*,xpub86/0/*))", null, "several keys")]
    [InlineData("tr(xpub86/0/*,pk(xpub84/0/*))", null, "several keys")]
    [InlineData("[d34db3/84h/0h/5h]xpub84", null, "8 hex digits")]
    [InlineData("xpub84x", null, "112 characters")]
    [InlineData("xpub84 xpub86", null, "is a space")]
    [InlineData("", null, "no extended public key")]
    [InlineData("{ \"descriptor\": ", null, "starts as JSON")]
    [InlineData("{ \"descriptor\": \"\\ud800\" }", null, "starts as JSON")]
    [InlineData(Coldcard, "m/49'/0'/5'", "several accounts (m/44'/0'/5', m/84'/0'/5', m/86'/0'/5')")]
    public void A_mismatch_is_refused_with_its_cause(string text, string? path, string cause) =>
        Assert.Contains(
            cause,
            ExportedKey.From(Filled(text), path is null ? null : PathOf(path)).Refusal?.Detail,
            StringComparison.Ordinal
        );

    [Fact]
    public void A_fingerprint_that_is_not_the_master_keys_is_refused()
    {
        var contradicted = ExportedKey.From(Filled("[FP/84h/0h/5h]xpub84"), masterFingerprint: 7);
        var ofAccount = ExportedKey.From(Filled("zpub84"), masterFingerprint: KeyAt("m/84'/0'/5'").Fingerprint);
        Assert.Contains("not 00000007", contradicted.Refusal?.Detail, StringComparison.Ordinal);
        Assert.Contains("of the account's key", ofAccount.Refusal?.Detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("SECRET"), InlineData("[FP/84h/0h/5h]SECRET"), InlineData("wpkh(SECRET/84h/0h/5h/0/*)")]
    [InlineData("""{ "keystore": { "xpub": "zpub84", "xprv": "SECRET" } }""")]
    public void A_private_key_is_refused_and_not_quoted(string text)
    {
        foreach (var secret in new[] { $"xprv9{new string('z', 106)}", $"vprv9{new string('z', 106)}", $"L{new string('z', 51)}" })
        {
            var detail = ExportedKey.From(Filled(text).Replace("SECRET", secret, StringComparison.Ordinal)).Refusal?.Detail;
            Assert.Contains("private key", detail, StringComparison.Ordinal);
            Assert.DoesNotContain("zzz", detail, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void A_seed_phrase_is_refused_as_one() =>
        Assert.Contains(
            "seed phrase",
            ExportedKey.From(string.Join(' ', Enumerable.Repeat("zoo", 12))).Refusal?.Detail,
            StringComparison.Ordinal
        );

    [Fact]
    public void No_cut_or_changed_export_throws_or_gives_another_key()
    {
        var key = KeyAt("m/84'/0'/5'");
        var descriptor = Filled("wpkh([FP/84h/0h/5h]xpub84/<0;1>/*)");
        foreach (var text in new[] { descriptor, $$"""{"descriptor":{{JsonSerializer.Serialize(descriptor)}}}""" })
        {
            var changes = Enumerable
                .Range(0, text.Length)
                .SelectMany(at =>
                    "[]()/#\"\\{\ud800"
                        .Select(character => text.Remove(at, 1).Insert(at, character.ToString()))
                        .Concat([text[..at], text[at..]])
                );
            Assert.All(changes, changed => Assert.True(!ExportedKey.From(changed).Is(out var read, out _) || read.Key.Equals(key)));
        }
    }

    private static DerivationPath PathOf(string text) => DerivationPath.Parse(text).Value;

    private static ExtendedPublicKey KeyAt(string path)
    {
        using var seed = SecretBytes.Take(new byte[32]);
        using var master = ExtendedPrivateKey.FromSeed(seed).Value;
        using var key = master.Derive(PathOf(path)).Value;
        return key.ToPublic();
    }

    private static string Filled(string text) => System.Text.RegularExpressions.Regex.Replace(text, @"FP|([a-z]pub)(M|\d\d)", match =>
        {
            if (match.Value == "FP")
                return $"{Master:X8}";
            var key = KeyAt(match.Groups[2].Value == "M" ? "m" : $"m/{match.Groups[2].Value}'/0'/5'");
            return key.ToString(Enum.Parse<ExtendedKeyPrefix>(match.Groups[1].Value, ignoreCase: true));
        });
}
