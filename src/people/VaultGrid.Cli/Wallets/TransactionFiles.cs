using VaultGrid.Cli.Files;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Cli.Wallets;

/// <summary>The files that go to a user's own signer, and come back from it.</summary>
internal static class TransactionFiles
{
    /// <summary>An Ethereum transaction as JSON, or a PSBT.</summary>
    public static void Write(string path, PaymentStatus payment)
    {
        var unsigned = payment.Unsigned!.Value.Span;
        var bytes = ChainFamilies.Of(payment.Chain).OrEnd().TransactionAlgorithm switch
        {
            SigningAlgorithm.EthereumTransaction => TransactionJson.Write(EthereumTransaction.DecodeUnsigned(unsigned).OrEnd()),
            SigningAlgorithm.BitcoinTransaction => unsigned,
            var other => throw CommandEndedException.Usage($"--out writes no file of '{other.Name()}'"),
        };
        new OutputFiles().AddUnlessWritten(path, bytes).Write();
    }

    /// <summary>A PSBT in any of its forms, or a signed transaction in hex.</summary>
    public static byte[] ReadSigned(string path)
    {
        var file = PsbtFile.Load(path);
        if (PsbtFile.Is(file))
            return PsbtFile.Read(file, path).ToBytes();
        return
            WrittenHex.TryRead(SavedText.Read(file), out var bytes)
            && (EthereumTransaction.DecodeSigned(bytes).Refusal is null || Crypto.Bitcoin.BitcoinTransaction.Parse(bytes).Refusal is null)
            ? bytes
            : throw CommandEndedException.Refused(
                new Refusal(RefusalCode.WalletSignature, $"{path} is neither a signed transaction in hex nor a PSBT")
            );
    }
}
