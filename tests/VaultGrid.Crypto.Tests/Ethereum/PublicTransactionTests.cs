using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Crypto.Tests;

/// <summary>The transactions of ethers' own test suite, in each form that it has of them.</summary>
public sealed class PublicTransactionTests
{
    private static readonly (string Form, int Type, string[] Members)[] Forms =
    [
        ("Eip155", 0, ["gasPrice"]),
        ("Berlin", 1, ["gasPrice", "accessList"]),
        ("London", 2, ["maxFeePerGas", "maxPriorityFeePerGas", "accessList"]),
        ("Cancun", 3, ["maxFeePerGas", "maxPriorityFeePerGas", "accessList", "maxFeePerBlobGas", "blobVersionedHashes"]),
    ];

    private static readonly string[] Common = ["chainId", "nonce", "to", "value", "gasLimit", "data"];

    [Fact]
    public void Their_fields_give_the_bytes_that_are_signed()
    {
        using var vectors = PublicVectors.Json("ethereum/transactions.json");
        foreach (var vector in vectors.RootElement.EnumerateArray())
        {
            foreach (var (form, type, members) in Forms)
            {
                var json = new JsonObject { ["type"] = type };
                foreach (var name in Common.Concat(members))
                    json[name] = JsonNode.Parse(vector.GetProperty("transaction").GetProperty(name).GetRawText());
                var read = TransactionJson.Parse(JsonSerializer.SerializeToUtf8Bytes(json));
                if (type == 3 && HasNoBlob(vector))
                    Assert.Equal(RefusalCode.TransactionMalformed, read.Refusal!.Code);
                else
                    Assert.Equal(vector.Text($"unsigned{form}"), Hex.Encode(read.Value.Transaction.EncodeUnsigned()));
            }
        }
    }

    [Fact]
    public void Their_bytes_are_read_and_our_signature_is_theirs()
    {
        using var vectors = PublicVectors.Json("ethereum/transactions.json");
        foreach (var vector in vectors.RootElement.EnumerateArray())
        {
            using var key = PrivateKey.Take(vector.Bytes("privateKey")).Value;
            foreach (var form in Forms.Select(form => form.Form).Append("Legacy"))
            {
                if (form == "Cancun" && HasNoBlob(vector))
                    continue;
                var transaction = EthereumTransaction.DecodeUnsigned(vector.Bytes($"unsigned{form}")).Value;
                Assert.Equal(
                    vector.Text($"signed{form}"),
                    Hex.Encode(transaction.EncodeSigned(key.SignDeterministic(transaction.SigningHash.ToArray())))
                );
                Assert.Equal(
                    EthereumAddress.Of(key.PublicKey),
                    EthereumTransaction.DecodeSigned(vector.Bytes($"signed{form}")).Value.RecoverSender().Value
                );
            }
        }
    }

    // Which no chain takes (EIP-4844).
    private static bool HasNoBlob(JsonElement vector) =>
        vector.GetProperty("transaction").GetProperty("blobVersionedHashes").GetArrayLength() == 0;
}
