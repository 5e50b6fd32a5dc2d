using System.Text;
using VaultGrid.Cli.Files;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Cli.Requests;

/// <summary>The transaction that is to be signed, from a file or as hex.</summary>
internal static class TransactionFile
{
    /// <summary>
    /// Reads a file: the transaction as JSON, or its unsigned bytes in hex; and the account that is to sign, where the file says so.
    /// </summary>
    public static (EthereumTransaction Transaction, EthereumAddress? From) Read(string path) =>
        Read(InputFile.Utf8(path, TransactionJson.MaxLength), path);

    /// <summary>Reads the text of one.</summary>
    public static (EthereumTransaction Transaction, EthereumAddress? From) Read(byte[] utf8, string name)
    {
        var text = PastedText.Trim(Encoding.UTF8.GetString(utf8));
        if (IsHex(text))
            return (ReadRaw(text, name), null);
        var json = TransactionJson.Parse(utf8).OrEnd(name);
        return (json.Transaction, json.From);
    }

    /// <summary>Reads unsigned transaction bytes from hex.</summary>
    public static EthereumTransaction ReadRaw(string hex, string name = "--raw")
    {
        if (!WrittenHex.TryRead(hex, out var bytes))
            throw CommandEndedException.Usage($"{name} is not 0x and an even number of hex digits");
        var decoded = EthereumTransaction.DecodeUnsigned(bytes);
        if (decoded.Refusal is { } refusal && BitcoinTransaction.Parse(bytes).Refusal is null)
        {
            const string Why = "it is a raw Bitcoin transaction; have the wallet export a PSBT, which also says what the inputs spend";
            decoded = new Refusal(refusal.Code, Why);
        }

        return decoded.OrEnd(name);
    }

    /// <summary>True for a text that is meant as hex, even a damaged one.</summary>
    public static bool IsHex(string text) =>
        text.AsSpan().TrimStart("\"'").StartsWith("0x", StringComparison.OrdinalIgnoreCase) || WrittenHex.TryRead(text, out _);
}
