using VaultGrid.Cli.Files;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Requests;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Cli.Policies;

/// <summary>
/// What somebody would like signed, in whatever form it is there: a request, a transaction as JSON or hex, typed data, a PSBT.
/// </summary>
internal static class SubjectFile
{
    /// <summary>Reads a file for the account that <c>--path</c> and <c>--xpub</c> name; the key's origin stands in for the path.</summary>
    public static (SigningAlgorithm Algorithm, SigningReading Reading) Read(
        string file,
        DerivationPath? path,
        string? xpub,
        TokenBook tokens
    )
    {
        var account = xpub is null ? null : AccountKeyInput.Read(xpub, path);
        if (account is { Path: null })
            throw CommandEndedException.Usage("--xpub has no origin: give its account's --path, such as m/84'/0'/0'");
        return Read(file, account?.Path ?? path ?? EvmPaths.FirstHardened, account?.Key, tokens);
    }

    private static (SigningAlgorithm Algorithm, SigningReading Reading) Read(
        string file,
        DerivationPath path,
        ExtendedPublicKey? account,
        TokenBook tokens
    )
    {
        var bytes = PsbtFile.Load(file);
        if (PsbtFile.Is(bytes))
            return (SigningAlgorithm.BitcoinTransaction, ReadPsbt(file, bytes, path, account));
        var utf8 = SavedText.ToUtf8(bytes);
        if (RequestDocument.Parse(utf8).Is(out var request, out _))
            return ReadRequest(file, request, tokens);
        return TypedDataFile.Is(utf8)
            ? (
                SigningAlgorithm.EthereumTypedData,
                TypedDataReading.Of(TypedData.Parse(TypedDataFile.Read(utf8, file)).OrEnd(file), path, tokens)
            )
            : (SigningAlgorithm.EthereumTransaction, EthereumReading.Of(TransactionFile.Read(utf8, file).Transaction, path, tokens));
    }

    private static (SigningAlgorithm Algorithm, SigningReading Reading) ReadRequest(
        string file,
        RequestDocument document,
        TokenBook tokens
    ) =>
        document.Request is SignRequest { Subject: not (SigningSubject.Digest or SigningSubject.Message) } sign
            ? (sign.Algorithm, SigningReader.Read(sign.Subject, sign.Path, RequestFile.Read(file).Document, tokens).OrEnd(file))
            : throw CommandEndedException.Refused(new Refusal(RefusalCode.RequestAction, $"{file} asks for nothing that rules can judge"));

    private static SigningReading ReadPsbt(string file, byte[] bytes, DerivationPath path, ExtendedPublicKey? key)
    {
        var psbt = PsbtFile.Read(bytes, file);
        if (key is null)
            throw CommandEndedException.Usage(
                "give the account's extended public key with --xpub, and its path with --path",
                "'vaultgrid key xpub' tells it; change is known by it"
            );
        return path.Depth == 0
            ? PsbtReading.Of(psbt, path, key).OrEnd(file)
            : PsbtReading.Of(psbt, BitcoinAccount.Of(path, key).OrEnd("--path")).OrEnd(file);
    }
}
