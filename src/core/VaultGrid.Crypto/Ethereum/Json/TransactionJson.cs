using System.Buffers;
using System.Text.Json;

namespace VaultGrid.Crypto.Ethereum;

/// <summary>
/// An unsigned transaction as JSON: as ethers, viem, web3 and the parameters of <c>eth_signTransaction</c> have it. Amounts are whole wei.
/// A member that isn't known, or that the transaction's type has no place for, is refused by name: nothing is dropped that could change
/// what is signed.
/// </summary>
public sealed class TransactionJson
{
    /// <summary>The longest text that is read, in bytes: room for the largest transaction in hex.</summary>
    public const int MaxLength = 1024 * 1024;

    private TransactionJson(EthereumTransaction transaction, EthereumAddress? from) => (Transaction, From) = (transaction, from);

    /// <summary>The transaction, checked as enclaves and approvers will check it.</summary>
    public EthereumTransaction Transaction { get; }

    /// <summary>The account that is to sign, where the text says so. It is no part of the transaction.</summary>
    public EthereumAddress? From { get; }

    /// <summary>Reads a transaction.</summary>
    /// <param name="utf8">The JSON text: the object, a string of it, or a JSON-RPC call or its params.</param>
    /// <returns>
    /// The transaction, or <see cref="RefusalCode.TransactionMalformed"/> with the member that is wrong, or
    /// <see cref="RefusalCode.InputTooLarge"/>.
    /// </returns>
    public static Outcome<TransactionJson> Parse(ReadOnlyMemory<byte> utf8) =>
        LibraryJson.Read(utf8, MaxLength, "a transaction", RefusalCode.TransactionMalformed, Read);

    /// <summary>Writes a transaction so that <see cref="Parse"/> and the libraries read it; numbers are decimal strings.</summary>
    public static byte[] Write(EthereumTransaction transaction)
    {
        ArgumentNullException.ThrowIfNull(transaction);
        var output = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(output))
            TransactionJsonWriter.Write(json, transaction);
        return output.WrittenSpan.ToArray();
    }

    private static Outcome<TransactionJson> Read(JsonElement root, EthereumAddress? account)
    {
        var members = new TransactionMembers(root);
        var from = members.From() ?? account;
        var transaction = members.Transaction();
        return EthereumTransaction
            .DecodeUnsigned(transaction.EncodeUnsigned())
            .Then<TransactionJson>(decoded => new TransactionJson(decoded, from));
    }
}
