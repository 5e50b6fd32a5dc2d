using System.Text;
using System.Text.Json;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Crypto.Tests;

/// <summary>Fresh random inputs each run, answered by ethers and viem (tests/vectors/ethereum-live.mjs).</summary>
public sealed class EthereumLiveTests
{
    private readonly SeededBytes _random = new();

    private static readonly int Cases = Soak.Cases(2000);

    [Fact]
    public async Task Transactions_are_those_of_other_libraries_in_bytes_and_in_json()
    {
        var transactions = new RandomTransactions(_random);
        EthereumTransaction[] all = [.. Enumerable.Range(0, Cases).Select(_ => transactions.Next())];
        var secret = _random.Next(32);
        var questions = all.Select(transaction =>
                (object)
                    new
                    {
                        ask = "transaction",
                        transaction = JsonDocument.Parse(TransactionJson.Write(transaction)),
                        key = Hex.Encode(secret),
                    }
            )
            .ToList();
        using var key = PrivateKey.Take(secret).Value;
        var answers = await OtherLibrary.AskAsync("ethereum-live.mjs", "ethers", [.. questions], TestContext.Current.CancellationToken);
        foreach (var (transaction, answer) in all.Zip(answers))
        {
            var json = Encoding.UTF8.GetString(TransactionJson.Write(transaction));
            Assert.True(answer.Text("unsigned") == Hex.Encode(transaction.EncodeUnsigned()), $"{_random}: {json}");
            Assert.True(
                answer.Text("signed") == Hex.Encode(transaction.EncodeSigned(key.SignDeterministic(transaction.SigningHash.ToArray()))),
                $"{_random}: {json}"
            );
            if (transaction is Eip7702Transaction { Authorizations: var authorizations })
                Assert.Equal(
                    authorizations.Select(authorization => authorization.RecoverAccount().Value.ToString()),
                    answer.GetProperty("signers").EnumerateArray().Select(signer => signer.GetString())
                );
            foreach (var text in new[] { json, answer.Text("ethers"), answer.Text("viem"), answer.Text("rpc") }.OfType<string>())
            {
                var read = TransactionJson.Parse(Encoding.UTF8.GetBytes(text));
                Assert.True(
                    read.Refusal is null && PublicBytes.Equal(read.Value.Transaction.EncodeUnsigned(), transaction.EncodeUnsigned()),
                    $"{_random}: {text}: {read.Refusal}"
                );
            }
        }
    }

    [Fact]
    public async Task Typed_data_and_messages_are_those_of_other_libraries()
    {
        object[] questions =
        [
            .. Enumerable.Range(0, Cases).Select(place => new { ask = "typedData", seed = $"{_random} {place}" }),
            .. Enumerable.Range(0, 100).Select(place => new { ask = "signIn", seed = $"{_random} {place}" }),
            .. Enumerable.Range(0, 100).Select(length => new { ask = "personalMessage", message = Hex.Encode(_random.Next(length)) }),
        ];
        var answers = await OtherLibrary.AskAsync("ethereum-live.mjs", "ethers", questions, TestContext.Current.CancellationToken);
        foreach (var answer in answers.Take(Cases))
        {
            foreach (var text in answer.GetProperty("texts").EnumerateArray().Select(text => text.GetString()!))
            {
                var data = TypedData.Parse(Encoding.UTF8.GetBytes(text));
                Assert.True(
                    data.Refusal is null && data.Value.Digest.ToString() == answer.Text("digest"),
                    $"{_random}: {text}: {data.Refusal}"
                );
            }
        }

        foreach (var answer in answers.Skip(Cases).Take(100))
            AssertSignIn(answer);
        foreach (var (question, answer) in questions.Zip(answers).Skip(Cases + 100))
            Assert.Equal(
                answer.GetString(),
                PersonalMessage.Digest(JsonSerializer.SerializeToElement(question).Bytes("message")).ToString()
            );
    }

    [Fact]
    public async Task A_call_is_read_as_another_library_reads_it_and_only_in_its_canonical_encoding()
    {
        var questions = Enumerable.Range(0, 1000).Select(place => (object)new { ask = "call", seed = $"{_random} {place}" });
        var answers = await OtherLibrary.AskAsync("ethereum-live.mjs", "ethers", [.. questions], TestContext.Current.CancellationToken);
        Assert.Contains(answers, answer => answer.GetProperty("isCanonical").GetBoolean());
        foreach (var answer in answers)
        {
            var function = new AbiFunction(answer.Text("signature"));
            byte[] Call(string data) => [.. answer.Bytes("selector"), .. answer.Bytes(data)];
            var arguments = function.Arguments(Call("data"));
            Assert.True(arguments is not null, $"{_random}: {answer}");
            Assert.Equal(answer.GetProperty("texts").EnumerateArray().Select(text => text.GetString()), Parts(arguments));
            Assert.True(
                function.Arguments(Call("changed")) is not null == answer.GetProperty("isCanonical").GetBoolean(),
                $"{_random}: {answer}"
            );
        }
    }

    private static IEnumerable<string> Parts(AbiValue value) =>
        value is AbiValue.List list ? list.Values.SelectMany(Parts) : [value.ToString()!];

    private static void AssertSignIn(JsonElement answer)
    {
        var message = SignInMessage.Parse(answer.Text("text")).Value;
        Assert.Equal(answer.Text("address"), message.Address.ToString());
        Assert.Equal(answer.Text("domain"), message.Domain);
        Assert.Equal(answer.Text("nonce"), message.Nonce);
        Assert.Equal(answer.GetProperty("chainId").GetUInt64(), message.ChainId);
        Assert.Equal(answer.GetProperty("issuedAt").GetDateTimeOffset(), message.IssuedAt);
        Assert.Equal(answer.TryGetProperty("expirationTime", out var expires) ? expires.GetDateTimeOffset() : null, message.Expires);
        Assert.Equal(answer.TryGetProperty("notBefore", out var begins) ? begins.GetDateTimeOffset() : null, message.NotBefore);
        Assert.Equal(answer.TryGetProperty("statement", out var statement) ? statement.GetString() : null, message.Statement);
        Assert.Equal(answer.TryGetProperty("resources", out var resources) ? resources.GetArrayLength() : 0, message.Resources.Count);
    }
}
