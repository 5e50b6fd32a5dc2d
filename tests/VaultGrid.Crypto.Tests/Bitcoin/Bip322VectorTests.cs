using System.Text.Json;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Crypto.Tests;

/// <summary>The basic vectors of BIP-322.</summary>
public sealed class Bip322VectorTests : IDisposable
{
    private readonly JsonDocument _vectors = PublicVectors.Json("bip322/basic.json");

    [Fact]
    public void The_two_transactions_have_the_published_ids()
    {
        foreach (var vector in Cases("tx_hashes"))
        {
            var proof = new SimpleProof(
                System.Text.Encoding.UTF8.GetBytes(vector.Text("message")),
                BitcoinAddress.Parse(vector.Text("address")).Value.Script
            );
            Assert.Equal(vector.Text("to_spend_tx_hash"), proof.ToSpend.Id.ToString());
            Assert.Equal(vector.Text("to_sign_tx_hash"), proof.ToSign.Id.ToString());
        }
    }

    [Fact]
    public void Published_signatures_verify()
    {
        foreach (var vector in Cases("simple"))
        foreach (var signature in vector.GetProperty("bip322_signatures").EnumerateArray())
            Assert.True(Message(vector).Verify(signature.GetString()), vector.Text("message"));
    }

    [Fact]
    public void Wrong_signatures_do_not()
    {
        foreach (var vector in Cases("error"))
            Assert.False(Message(vector).Verify(vector.Text("signature")), vector.Text("description"));
    }

    public void Dispose() => _vectors.Dispose();

    private static BitcoinMessage Message(JsonElement vector) =>
        new(vector.Text("message"), BitcoinAddress.Parse(vector.Text("address")).Value);

    private List<JsonElement> Cases(string name) => [.. _vectors.RootElement.GetProperty(name).EnumerateArray()];
}
