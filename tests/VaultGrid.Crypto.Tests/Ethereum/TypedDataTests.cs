using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Crypto.Tests;

public sealed class TypedDataTests
{
    private const string Contract = "0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48";

    [Fact]
    public void The_digests_of_the_public_vectors_come_out()
    {
        using var vectors = PublicVectors.Json("eip712/typed-data.json");
        foreach (var vector in vectors.RootElement.EnumerateArray())
        {
            var json = new JsonObject();
            foreach (
                var (from, to) in new[] { ("types", "types"), ("primaryType", "primaryType"), ("domain", "domain"), ("data", "message") }
            )
                json[to] = JsonNode.Parse(vector.GetProperty(from).GetRawText());
            var data = TypedData.Parse(JsonSerializer.SerializeToUtf8Bytes(json)).Value;
            Assert.Equal(vector.Text("encoded"), Hex.Encode([.. data.TypeHash.AsSpan(), .. data.EncodedMessage.Span]));
            Assert.Equal(vector.Text("digest"), data.Digest.ToString());
            if (!vector.TryGetProperty("privateKey", out _))
                continue;
            using var key = PrivateKey.Take(vector.Bytes("privateKey")).Value;
            var signature = key.SignDeterministic(data.Digest.ToArray());
            Assert.Equal(vector.Text("signature"), Hex.Encode([.. signature.Compact, (byte)(27 + signature.RecoveryId!)]));
        }
    }

    [Fact]
    public void Values_are_read_as_any_library_writes_them()
    {
        var digest = Of("uint256", "\"17\"").Value.Digest;
        foreach (var same in new[] { "17", "\"0x11\"", "\"0x0011\"" })
            Assert.Equal(digest, Of("uint256", same).Value.Digest);
        Assert.Equal(Of("address", $"\"{Contract}\"").Value.Digest, Of("address", $"\"{Contract.ToLowerInvariant()}\"").Value.Digest);
        Assert.Equal(Of("int8", "-128").Value.Digest, Of("int8", "\"-128\"").Value.Digest);
        Assert.Equal("-128", Of("int8", "-128").Value.Message[0].ToString());
        Assert.Equal("true", Of("bool", "true").Value.Message[0].ToString());
        Assert.Equal(@"a\u{1F680}\\", Of("string", "\"a\U0001F680\\\\\"").Value.Message[0].ToString());
    }

    [Theory]
    [InlineData("uint8", "256", "doesn't fit into uint8")]
    [InlineData("uint8", "-1", "doesn't fit into uint8")]
    [InlineData("int8", "128", "doesn't fit into int8")]
    [InlineData("int8", "-129", "doesn't fit into int8")]
    [InlineData("int256", "\"57896044618658097711785492504343953926634992332820282019728792003956564819968\"", "doesn't fit into int256")]
    [InlineData("int256", "\"-57896044618658097711785492504343953926634992332820282019728792003956564819969\"", "doesn't fit into int256")]
    [InlineData(
        "uint256",
        "\"115792089237316195423570985008687907853269984665640564039457584007913129639936\"",
        "neither a decimal number"
    )]
    [InlineData("uint256", "1.0", "not a whole number")]
    [InlineData("uint256", "\"01\"", "neither a decimal number")]
    [InlineData("uint256", "null", "not a string")]
    [InlineData("int256", "\"-0\"", "not a whole number")]
    [InlineData("bool", "\"false\"", "neither true nor false")]
    [InlineData("bool", "0", "neither true nor false")]
    [InlineData("bytes4", "\"0x112233\"", "has 3 bytes, not 4")]
    [InlineData("bytes", "\"text\"", "not 0x and an even number")]
    [InlineData("string", "1", "not a string")]
    [InlineData("address", "\"0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eb48\"", "checksum")]
    [InlineData("uint8[2]", "[1]", "has 1 items, not 2")]
    [InlineData("uint8[]", "[1,256]", "doesn't fit into uint8")]
    [InlineData("uint", "1", "'types' doesn't define")]
    [InlineData("uint7", "1", "'types' doesn't define")]
    [InlineData("bytes33", "\"0x\"", "'types' doesn't define")]
    [InlineData("uint8[01]", "[1]", "is not a type")]
    [InlineData("uint8[", "[1]", "is not a type")]
    [InlineData("uint8[]x", "[1]", "is not a type")]
    [InlineData("M", "{}", "M holds itself")]
    [InlineData("M[]", "[]", "M holds itself")]
    public void A_value_that_no_contract_would_see_so_is_refused(string type, string value, string fault) =>
        AssertRefused(Of(type, value), fault);

    [Theory]
    [InlineData("\"message\":{\"x\":1}", "\"message\":{\"x\":1,\"y\":2}", "'y' is no member of M")]
    [InlineData("\"message\":{\"x\":1}", "\"message\":{}", "'M.x' is missing")]
    [InlineData("\"message\":{\"x\":1}", "\"message\":{\"x\":1,\"x\":1}", "'x' stands twice")]
    [InlineData("\"message\":{\"x\":1}", "\"message\":[]", "'message' is not an object")]
    [InlineData("\"chainId\":1}", "\"chainId\":1,\"owner\":1}", "'owner' is no member of EIP712Domain")]
    [InlineData("\"primaryType\":\"M\"", "\"primaryType\":\"N\"", "'primaryType' is 'N'")]
    [InlineData("\"primaryType\":\"M\"", "\"primaryType\":\"EIP712Domain\"", "'primaryType' is 'EIP712Domain'")]
    [InlineData("\"primaryType\":\"M\",", "", "'primaryType' is missing")]
    [InlineData("\"primaryType\":\"M\"", "\"primaryType\":\"M\",\"value\":1", "'value' is not a member")]
    [InlineData("\"types\":{", "\"types\":{\"uint8\":[],", "'uint8' is a type of its own")]
    [InlineData("\"types\":{", "\"types\":{\"A(B\":[],", "'A(B' can't be a name")]
    [InlineData(
        "\"types\":{",
        "\"types\":{\"EIP712Domain\":[{\"name\":\"chainId\",\"type\":\"uint64\"}],",
        "'uint64 chainId' is no member of a domain"
    )]
    [InlineData("\"types\":{", "\"types\":{\"EIP712Domain\":[],", "'chainId' is no member of EIP712Domain")]
    [InlineData(
        "\"types\":{",
        "\"types\":{\"EIP712Domain\":[{\"name\":\"chainId\",\"type\":\"uint256\"},{\"name\":\"salt\",\"type\":\"bytes32\"}],",
        "'EIP712Domain.salt' is missing"
    )]
    public void What_would_be_shown_and_not_signed_is_refused(string good, string bad, string fault) =>
        AssertRefused(TypedData.Parse(Encoding.UTF8.GetBytes(Json("uint256", "1").Replace(good, bad, StringComparison.Ordinal))), fault);

    [Fact]
    public void The_domain_is_told_as_far_as_it_is_signed()
    {
        var data = Of("uint256", "1").Value;
        Assert.Equal(1ul, data.Domain.ChainId);
        Assert.Null(data.Domain.VerifyingContract);
        Assert.Equal(
            ["typed data: M", "domain chainId: 1", "message.x: 1", $"signing hash: {data.Digest}"],
            TypedDataSummary.Of(data).Select(line => line.ToString())
        );
    }

    [Fact]
    public void Data_of_many_values_or_great_depth_is_read_in_a_moment_or_refused()
    {
        var many = Of("uint8[]", $"[{string.Join(',', Enumerable.Repeat("1", 100_000))}]").Value;
        Assert.Contains(TypedDataSummary.Of(many), line => line.IsWarning);
        AssertRefused(Of($"uint8{string.Concat(Enumerable.Repeat("[]", 33))}", "[]"), "is not a type");
        Assert.Equal(RefusalCode.InputTooLarge, TypedData.Parse(new byte[TypedData.MaxLength + 1]).Refusal!.Code);
    }

    private static Outcome<TypedData> Of(string type, string value) => TypedData.Parse(Encoding.UTF8.GetBytes(Json(type, value)));

    private static string Json(string type, string value) =>
        $$$"""{"types":{"M":[{"name":"x","type":"{{{type}}}"}]},"primaryType":"M","domain":{"chainId":1},"message":{"x":{{{value}}}}}""";

    private static void AssertRefused(Outcome<TypedData> outcome, string fault)
    {
        Assert.Equal(RefusalCode.InputMalformed, outcome.Refusal!.Code);
        Assert.Contains(fault, outcome.Refusal.Detail, StringComparison.Ordinal);
    }
}
