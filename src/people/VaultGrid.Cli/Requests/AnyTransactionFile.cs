using VaultGrid.Cli.Files;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Cli.Requests;

/// <summary>A file with a transaction of Ethereum, or of a <see cref="SignOnlyFamily"/>. Its bytes tell which.</summary>
internal sealed class AnyTransactionFile(byte[] bytes, string name)
{
    public const string Forms = "of Ethereum as JSON or hex; of Solana or Tron in Base64, Base58 or hex, or as tronweb's JSON";

    /// <summary>The algorithms that sign such files.</summary>
    public static IEnumerable<SigningAlgorithm> Algorithms =>
        SignOnlyFamily.All.Select(family => family.TransactionAlgorithm).Prepend(SigningAlgorithm.EthereumTransaction);

    public static AnyTransactionFile Load(string path) => new(InputFile.Bytes(path, TransactionJson.MaxLength), path);

    /// <summary>Finds the algorithm, and ends the command where the file doesn't tell.</summary>
    /// <param name="expected">The one whose reader says what is wrong with a file that is nobody's; null where any may be meant.</param>
    public SigningAlgorithm Recognise(SigningAlgorithm? expected)
    {
        var found = WrittenTransaction.FamiliesOf(bytes).Select(family => family.TransactionAlgorithm).ToList();
        var text = PastedText.Trim(SavedText.Read(bytes));
        if (WrittenHex.TryRead(text, out var raw) && EthereumTransaction.DecodeUnsigned(raw).Refusal is null)
            found.Add(SigningAlgorithm.EthereumTransaction);
        return found switch
        {
            [var only] => only,
            [] when expected is { } one => one,
            [] when text.Length == 0 || text is ['{' or '[', ..] || TransactionFile.IsHex(text) => SigningAlgorithm.EthereumTransaction,
            [] => throw CantTell("it is no whole transaction of a known chain", Algorithms, "to hear what is wrong"),
            _ => throw CantTell("it can be read in several ways", found, "to choose"),
        };
    }

    /// <summary>The document that an algorithm signs.</summary>
    public byte[] Read(SigningAlgorithm algorithm) =>
        algorithm.Family() is SignOnlyFamily family
            ? WrittenTransaction.Read(bytes, family).OrEnd(name)
            : TransactionFile.Read(SavedText.ToUtf8(bytes), name).Transaction.EncodeUnsigned();

    private CommandEndedException CantTell(string why, IEnumerable<SigningAlgorithm> choices, string purpose) =>
        new(
            ExitCode.Refused,
            RefusalCode.TransactionMalformed.Name(),
            $"{name}: can't tell which chain it is for: {why}",
            $"give --algorithm {string.Join(" or ", choices.Select(algorithm => algorithm.Name()))} {purpose}"
        );
}
