using System.Text.Json;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>Writes what <see cref="TransactionMembers"/> reads.</summary>
internal static class TransactionJsonWriter
{
    internal static void Write(Utf8JsonWriter json, EthereumTransaction transaction)
    {
        json.WriteStartObject();
        json.WriteNumber("type", transaction.TypeByte ?? 0);
        if (transaction.ChainNumber is { } chain)
            json.WriteString("chainId", $"{chain}");
        json.WriteString("nonce", $"{transaction.Nonce}");
        if (transaction.To is { } to)
            json.WriteString("to", to.ToString());
        else
            json.WriteNull("to");
        json.WriteString("value", transaction.Value.ToString());
        json.WriteString("gas", $"{transaction.GasLimit}");
        if (transaction is FeeMarketTransaction fees)
        {
            json.WriteString("maxFeePerGas", fees.MaxFeePerGas.ToString());
            json.WriteString("maxPriorityFeePerGas", fees.MaxPriorityFeePerGas.ToString());
            WriteAccessList(json, fees.AccessList);
        }
        else
        {
            json.WriteString("gasPrice", transaction.GasPriceLimit.ToString());
            if (transaction is Eip2930Transaction listed)
                WriteAccessList(json, listed.AccessList);
        }

        if (transaction is Eip4844Transaction blobs)
            WriteBlobs(json, blobs);
        if (transaction is Eip7702Transaction delegating)
            WriteAuthorizations(json, delegating.Authorizations);
        json.WriteString("data", Hex.Encode(transaction.Data.Span));
        json.WriteEndObject();
    }

    private static void WriteAccessList(Utf8JsonWriter json, IReadOnlyList<AccessListEntry> list)
    {
        json.WriteStartArray("accessList");
        foreach (var entry in list)
        {
            json.WriteStartObject();
            json.WriteString("address", entry.Address.ToString());
            json.WriteStartArray("storageKeys");
            foreach (var key in entry.StorageKeys)
                json.WriteStringValue(key.ToString());
            json.WriteEndArray();
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    private static void WriteBlobs(Utf8JsonWriter json, Eip4844Transaction transaction)
    {
        json.WriteString("maxFeePerBlobGas", transaction.MaxFeePerBlobGas.ToString());
        json.WriteStartArray("blobVersionedHashes");
        foreach (var hash in transaction.BlobVersionedHashes)
            json.WriteStringValue(hash.ToString());
        json.WriteEndArray();
    }

    private static void WriteAuthorizations(Utf8JsonWriter json, IReadOnlyList<Eip7702Authorization> authorizations)
    {
        json.WriteStartArray("authorizationList");
        foreach (var authorization in authorizations)
        {
            json.WriteStartObject();
            json.WriteString("chainId", $"{authorization.ChainId}");
            json.WriteString("address", authorization.Code.ToString());
            json.WriteString("nonce", $"{authorization.Nonce}");
            json.WriteNumber("yParity", authorization.Signature.RecoveryId ?? 0);
            json.WriteString("r", Hex.Encode(authorization.Signature.R));
            json.WriteString("s", Hex.Encode(authorization.Signature.S));
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }
}
