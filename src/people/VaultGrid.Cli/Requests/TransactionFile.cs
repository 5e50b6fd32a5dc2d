using System.Text;
using VaultGrid.Cli.Files;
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
        if (text.AsSpan().TrimStart("\"'").StartsWith("0x", StringComparison.OrdinalIgnoreCase) || WrittenHex.TryRead(text, out _))
            return (ReadRaw(text, name), null);
        var json = TransactionJson.Parse(utf8).OrEnd(name);
        return (json.Transaction, json.From);
    }

    /// <summary>Reads unsigned transaction bytes from hex.</summary>
    public static EthereumTransaction ReadRaw(string hex, string name = "--raw") =>
        WrittenHex.TryRead(hex, out var bytes)
            ? EthereumTransaction.DecodeUnsigned(bytes).OrEnd(name)
            : throw CommandEndedException.Usage($"{name} is not 0x and an even number of hex digits");
}
