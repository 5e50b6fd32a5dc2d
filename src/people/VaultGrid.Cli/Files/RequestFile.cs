using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Files;

/// <summary>
/// A request as a file of its exact canonical bytes, and beside it the document that it names by hash, if it names one:
/// <c>request.json</c> and <c>request.document.json</c>.
/// </summary>
internal sealed record RequestFile(RequestDocument Request, byte[]? Document)
{
    private const string Binary = "bin";
    private const string TrustBodyKind = "trust-body";

    public RequestSubmission ForGrid => new(Request.Utf8, Document is null ? default(ReadOnlyMemory<byte>?) : Document);

    /// <summary>Reads both; the document has to be the one that the request names.</summary>
    public static RequestFile Read(string path, string? documentPath = null)
    {
        var request = RequestDocument.Parse(InputFile.Utf8(path)).OrEnd(path);
        if (request.Request.NamedDocument()?.Kind is not { } kind)
            return new RequestFile(request, null);

        documentPath ??= DocumentPath(path, request.Request);
        var document = Decode(kind, InputFile.Bytes(documentPath, SigningSubject.Document.Limit), documentPath);
        return Of(request, document).OrEnd(documentPath);
    }

    /// <summary>Refuses another document than the request names, and one that can't be shown.</summary>
    public static Outcome<RequestFile> Of(RequestDocument request, byte[] document)
    {
        if (request.Request.CheckShownDocument(document, PackageReader.Instance).Refusal is { } wrong)
            return wrong;
        return new RequestFile(request, request.Request.NamedDocument() is null ? null : document);
    }

    /// <summary>Where a request's document lies: beside it, with the ending that its kind of file has.</summary>
    public static string DocumentPath(string path, Request request) => DocumentPath(path, EndingOf(request));

    /// <summary>The same for a kind of file.</summary>
    public static string DocumentPath(string path, string ending = Binary) =>
        Path.Combine(Path.GetDirectoryName(path) ?? "", $"{Path.GetFileNameWithoutExtension(path)}.document.{ending}");

    /// <summary>
    /// The document as people read one: that of a deal is shown by what its manifest and policy say; a backup or certificate is not text.
    /// </summary>
    public byte[]? Policy =>
        Kind switch
        {
            _ when Document is null => null,
            DocumentKind.KeyBackup => PackageReader.KeyBackupIn(Document).OrEnd().Policy.ToArray(),
            DocumentKind.SharedKeyBackup => SharedRestoreDocument.Parse(Document).OrEnd().Evidence.Policy.ToArray(),
            DocumentKind.Deal => DealPackage.ParseFor((DealKeyRequest)Request.Request, Document).OrEnd().FirstPolicy.ToArray(),
            _ => IsJson(Kind) ? DocumentFileBytes() : null,
        };

    private DocumentKind? Kind => Request.Request.NamedDocument()?.Kind;

    /// <summary>The document as its file holds it: text as it is, a Trust as a document's file (docs/reference/formats.md).</summary>
    public byte[] DocumentFileBytes() => Kind == DocumentKind.Trust ? DocumentFile.Write(TrustBodyKind, Document!) : Document!;

    private static bool IsJson(DocumentKind? kind) =>
        kind is DocumentKind.Policy or DocumentKind.Membership or DocumentKind.Rights or DocumentKind.Trust;

    private static string EndingOf(Request request) =>
        request switch
        {
            SignRequest { Subject: SigningSubject.Batch } => Binary,
            SignRequest { Algorithm: SigningAlgorithm.EthereumTypedData } => "json",
            SignRequest { Algorithm: SigningAlgorithm.BitcoinTransaction } => "psbt",
            SignRequest { Algorithm: SigningAlgorithm.EthereumTransaction } => Binary,
            SignRequest sign => sign.Algorithm.Family() is SignOnlyFamily ? Binary : "txt",
            _ => request.NamedDocument() is { } named && !IsJson(named.Kind) ? Binary : "json",
        };

    private static byte[] Decode(DocumentKind? kind, byte[] file, string path)
    {
        if (!IsJson(kind))
            return file;
        var utf8 = SavedText.ToUtf8(file);
        return kind == DocumentKind.Trust ? DocumentFile.Read(TrustBodyKind, utf8.AsSpan().TrimEnd("\r\n"u8)).OrEnd(path) : utf8;
    }
}
