using System.Text;
using System.Text.Json;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Crypto.Tests;

/// <summary>
/// Transactions and typed data in the forms of libraries; ethers and viem are the judges (tests/vectors/written-live.mjs).
/// </summary>
public sealed class WrittenJsonTests
{
    private const string Account = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";
    private const string Payment = $$"""{"chainId":1,"nonce":3,"to":"{{Account}}","value":"1000","gas":21000,"gasPrice":7}""";
    private const string Vote = """{"types":{"Vote":[{"name":"n","type":"uint8"}]},"primaryType":"Vote","domain":{},"message":{"n":1}}""";

    [Fact]
    public async Task Transaction_is_the_same_in_every_form_of_ethers_and_viem()
    {
        var answer = Assert.Single(await AskAsync(new { ask = "transaction" }));
        Assert.All(Texts(answer), text => Assert.Equal(answer.Text("unsigned"), Unsigned(text)));
    }

    [Fact]
    public async Task Typed_data_has_the_digest_of_ethers_and_viem_in_every_form_and_with_any_names()
    {
        var answers = await AskAsync(
            new
            {
                ask = "typedData",
                primaryType = "HyperliquidTransaction:ApproveAgent",
                member = "agentName",
            },
            new
            {
                ask = "typedData",
                primaryType = "Sign In",
                member = "Market contract",
            },
            new
            {
                ask = "typedData",
                primaryType = "Order",
                member = "Amount (USD)",
            },
            new
            {
                ask = "typedData",
                primaryType = "注文",
                member = "größe",
            }
        );
        foreach (var answer in answers)
            Assert.All(Texts(answer), text => Assert.Equal(answer.Text("digest"), Digest(text)));
    }

    [Theory]
    [InlineData("\"chain\":\"mainnet\",\"hardfork\":\"london\",\"networkId\":1,\"common\":{\"customChain\":{\"chainId\":1}}")]
    [InlineData("\"type\":null,\"v\":0,\"r\":\"0x00\",\"s\":\"0x00\",\"customData\":null,\"ccipReadEnabled\":true")]
    [InlineData("\"gasLimit\":\"0x5208\",\"data\":\"\"")]
    [InlineData("\"gasLimit\":21000.0")]
    public void Members_that_only_a_library_needs_change_nothing(string members) =>
        Assert.Equal(Unsigned(Payment), Unsigned($"{{{members},{Payment[1..]}"));

    [Theory]
    [InlineData("\"chainId\":1", "\"chainId\":1,\"chain\":{\"id\":10}", "'chain.id' is 10 and 'chainId' is 1")]
    [InlineData("\"chainId\":1", "\"chainId\":1,\"common\":{\"customChain\":{\"chainId\":5}}", "is 5 and 'chainId' is 1")]
    [InlineData("\"chainId\":1", "\"chain\":\"mainnet\"", "'chainId' is missing")]
    [InlineData("\"chainId\":1", "\"chainId\":1,\"customData\":{\"gasPerPubdata\":1}", "'customData' is not a member")]
    [InlineData("\"chainId\":1", "\"chainId\":1,\"v\":27,\"r\":\"0x01\",\"s\":\"0x01\"", "is of a signed transaction")]
    [InlineData("\"1000\"", "{\"type\":\"BigNumber\",\"hex\":\"-0x01\"}", "'value' is neither")]
    [InlineData("\"1000\"", "{\"type\":\"BigNumber\",\"hex\":\"0x01\",\"decimals\":18}", "'value' is not a number")]
    [InlineData(Account, "vitalik.eth", "ENS name")]
    [InlineData("\"nonce\"", "“nonce”", "U+201C in line 1")]
    [InlineData("\"nonce\"", "'nonce'", "single quote in line 1")]
    public void Transaction_with_two_readings_is_refused_with_the_cause(string good, string bad, string cause) =>
        Assert.Contains(cause, Transaction(Payment.Replace(good, bad, StringComparison.Ordinal)).Refusal?.Detail, StringComparison.Ordinal);

    [Fact]
    public void List_of_several_transactions_is_refused() =>
        Assert.Contains("holds 2 items", Transaction($"[{Payment},{Payment}]").Refusal?.Detail, StringComparison.Ordinal);

    [Fact]
    public void Typed_data_that_is_a_document_already_keeps_its_bytes() =>
        Assert.Equal($" {Vote}\n", Encoding.UTF8.GetString(Typed($" {Vote}\n").Value.Document.Span));

    [Fact]
    public void Typed_data_saved_as_latin_1_is_refused_and_not_rewritten()
    {
        var text = Vote.Replace("uint8", "string", StringComparison.Ordinal).Replace(":1}", ":\"Zoë\"}", StringComparison.Ordinal);
        Assert.Null(Typed(text).Refusal);
        Assert.Contains("UTF-8", WrittenTypedData.Read(Encoding.Latin1.GetBytes(text)).Refusal?.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void Member_that_no_type_lists_is_named_and_left_out_of_the_document()
    {
        var read = Typed($"[\"{Account}\",{Vote.Replace("\"n\":1", "\"n\":1,\"refund\":\"all\"", StringComparison.Ordinal)}]").Value;
        Assert.Equal(["Vote.refund"], read.LeftOut);
        Assert.Equal(Vote, Encoding.UTF8.GetString(read.Document.Span));
        Assert.Equal(Account, read.Account.ToString());
    }

    [Theory]
    [InlineData("\"name\":\"n\"", "\"name\":\"a,uint8 b\"", "comma")]
    [InlineData("\"name\":\"n\"", "\"name\":\"a)B(uint8 b\"", "parentheses")]
    [InlineData("\"name\":\"n\"", "\"name\":\"a\\nb\"", "control character")]
    [InlineData("\"uint8\"}]", "\"A B\"}],\"A B\":[]", "a space in its name")]
    [InlineData("\"uint8\"}]", "\"uint8\"}],\"A[]\":[]", "bracket")]
    [InlineData("\"uint8\"", "\"uint\"", "write uint256")]
    [InlineData("]},\"primaryType\":\"Vote\"", "],\"Other\":[]}", "'primaryType' is missing")]
    [InlineData("]},\"primaryType\":\"Vote\",\"domain\":{}", "],\"EIP712Domain\":[]},\"domain\":{\"chainId\":1}", "'chainId' is no member")]
    [InlineData("{\"n\":1}", "{\"n\":1},\"value\":{\"n\":2}", "'value' is not a member")]
    public void Typed_data_whose_hash_could_stand_for_other_data_is_refused(string good, string bad, string cause) =>
        Assert.Contains(cause, Typed(Vote.Replace(good, bad, StringComparison.Ordinal)).Refusal?.Detail, StringComparison.Ordinal);

    [Fact]
    public void Unusual_names_are_shown_escaped_and_in_quotes()
    {
        var text = Vote.Replace("Vote", "Vote for free", StringComparison.Ordinal)
            .Replace("\"n\"", "\"n\\u202E\"", StringComparison.Ordinal);
        var data = TypedData.Parse(Encoding.UTF8.GetBytes(text)).Value;
        Assert.Equal("\"Vote for free\"", data.TypeName);
        Assert.Equal(["\"n\\u{202E}\""], data.Message.Names!);
    }

    private static Task<JsonElement[]> AskAsync(params object[] questions) =>
        OtherLibrary.AskAsync("written-live.mjs", "viem", questions, TestContext.Current.CancellationToken);

    private static IEnumerable<string> Texts(JsonElement answer) =>
        answer.GetProperty("texts").EnumerateArray().Select(text => text.GetString()!);

    private static Outcome<TransactionJson> Transaction(string text) => TransactionJson.Parse(Encoding.UTF8.GetBytes(text));

    private static string Unsigned(string text) => Hex.Encode(Transaction(text).Value.Transaction.EncodeUnsigned());

    private static string Digest(string text) => TypedData.Parse(Typed(text).Value.Document).Value.Digest.ToString();

    private static Outcome<WrittenTypedData> Typed(string text) => WrittenTypedData.Read(Encoding.UTF8.GetBytes(text));
}
