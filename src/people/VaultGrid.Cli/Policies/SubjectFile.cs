using VaultGrid.Cli.Files;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Requests;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Cli.Policies;

/// <summary>
/// What somebody would like signed, in whatever form it is there: a request, a transaction of any family, typed data, a PSBT.
/// </summary>
internal static class SubjectFile
{
    /// <summary>Reads a file for the account that <c>--path</c> and <c>--xpub</c> name; the key's origin stands in for the path.</summary>
    public static (SigningAlgorithm Algorithm, SigningReading Reading) Read(
        string file,
        DerivationPath? path,
        string? xpub,
        TokenBook tokens,
        TransactionChoice choice
    )
    {
        var account = xpub is null ? null : AccountKeyInput.Read(xpub, path);
        if (account is { Path: null })
            throw CommandEndedException.Usage("--xpub has no origin: give its account's --path, such as m/84'/0'/0'");
        return Read(file, account?.Path ?? path, account?.Key, tokens, choice);
    }

    private static (SigningAlgorithm Algorithm, SigningReading Reading) Read(
        string file,
        DerivationPath? given,
        ExtendedPublicKey? account,
        TokenBook tokens,
        TransactionChoice choice
    )
    {
        var path = given ?? EvmPaths.FirstHardened;
        var bytes = PsbtFile.Load(file);
        if (PsbtFile.Is(bytes))
            return (SigningAlgorithm.BitcoinTransaction, ReadPsbt(file, bytes, path, account));
        var utf8 = SavedText.ToUtf8(bytes);
        if (RequestDocument.Parse(utf8).Is(out var request, out _))
            return ReadRequest(file, request, tokens);
        if (TypedDataFile.Is(utf8))
            return (
                SigningAlgorithm.EthereumTypedData,
                TypedDataReading.Of(TypedData.Parse(TypedDataFile.Read(utf8, file)).OrEnd(file), path, tokens)
            );

        var transaction = new AnyTransactionFile(bytes, file);
        var algorithm = choice.Algorithm ?? transaction.Recognise(expected: null);
        if (algorithm.Family() is not SignOnlyFamily family)
            return (algorithm, EthereumReading.Of(TransactionFile.Read(utf8, file).Transaction, path, tokens));
        var document = choice.Complete(algorithm, transaction.Read(algorithm));
        var subject = new SigningSubject.Document(algorithm, Hash256.Sha256(document));
        return (algorithm, SigningReader.Read(subject, given ?? family.PathOf(0, 0, choice.IsHardened), document, tokens).OrEnd(file));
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

/// <summary>How a file is read that holds a transaction alone.</summary>
/// <param name="Algorithm">Its algorithm; null where the file is to tell.</param>
/// <param name="IsHardened">True where the account that signs by default has hardened steps.</param>
/// <param name="Complete">Adds what options say to its document.</param>
internal sealed record TransactionChoice(SigningAlgorithm? Algorithm, bool IsHardened, Func<SigningAlgorithm, byte[], byte[]> Complete);
