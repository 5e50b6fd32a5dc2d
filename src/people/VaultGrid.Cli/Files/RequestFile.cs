using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rights;

namespace VaultGrid.Cli.Files;

/// <summary>
/// A request as a file of its exact canonical bytes, and beside it the document that it names by hash, if it names one:
/// <c>request.json</c> and <c>request.document.json</c>.
/// </summary>
internal sealed record RequestFile(RequestDocument Request, byte[]? Document)
{
    private const int Limit = SigningSubject.Document.Limit;
    private const string Binary = "bin";
    private const string TrustBodyKind = "trust-body";

    public RequestSubmission ForGrid => new(Request.Utf8, Document is null ? default(ReadOnlyMemory<byte>?) : Document);

    /// <summary>Reads both; the document has to be the one that the request names.</summary>
    public static RequestFile Read(string path, string? documentPath = null)
    {
        var request = RequestDocument.Parse(InputFile.Utf8(path)).OrEnd(path);
        if (NamedDocument(request.Request) is not { } named)
            return new RequestFile(request, null);

        documentPath ??= DocumentPath(path, request.Request);
        var document = Decode(request.Request, InputFile.Bytes(documentPath, Limit), documentPath);
        var hash = named.HashOf(document).OrEnd(documentPath);
        if (hash != named.Hash)
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.RequestMalformed, $"{documentPath} is not the {named.What} that the request names ({named.Hash})")
            );
        return new RequestFile(request, document);
    }

    /// <summary>Where a request's document lies: beside it, with the ending that its kind of file has.</summary>
    public static string DocumentPath(string path, Request request) =>
        DocumentPath(
            path,
            request switch
            {
                DealKeyRequest or RestoreShareRequest or RestoreSharedKeyRequest or RestoreKeyRequest or ChangeRootRequest => Binary,
                SignRequest { Subject: SigningSubject.Batch } => Binary,
                SignRequest { Algorithm: SigningAlgorithm.EthereumTypedData } => "json",
                SignRequest { Algorithm: SigningAlgorithm.BitcoinTransaction } => "psbt",
                SignRequest { Algorithm: SigningAlgorithm.EthereumTransaction } => Binary,
                SignRequest sign when sign.Algorithm.Family() is SignOnlyFamily => Binary,
                SignRequest => "txt",
                _ => "json",
            }
        );

    /// <summary>The same for a kind of file.</summary>
    public static string DocumentPath(string path, string ending = Binary) =>
        Path.Combine(Path.GetDirectoryName(path) ?? "", $"{Path.GetFileNameWithoutExtension(path)}.document.{ending}");

    /// <summary>
    /// The document as people read one: that of a deal is shown by what its manifest and policy say; a backup or certificate is not text.
    /// </summary>
    public byte[]? Policy =>
        (Document, Request.Request) switch
        {
            (null, _) or (_, RestoreShareRequest or SignRequest or ChangeRootRequest) => null,
            (_, RestoreKeyRequest) => KeyBackupFile.InDocument(Document).OrEnd().Policy.ToArray(),
            (_, RestoreSharedKeyRequest) => SharedRestoreDocument.Parse(Document).OrEnd().Evidence.Policy.ToArray(),
            (_, DealKeyRequest deal) => DealPackage.ParseFor(deal, Document).OrEnd().FirstPolicy.ToArray(),
            _ => DocumentFileBytes(),
        };

    /// <summary>The document as its file holds it: text as it is, a Trust as a document's file (docs/formats.md).</summary>
    public byte[] DocumentFileBytes() =>
        Request.Request is BootstrapTrustRequest ? DocumentFile.Write(TrustBodyKind, Document!) : Document!;

    /// <summary>What document a request names, and how the hash of one is computed.</summary>
    public static NamedDocument? NamedDocument(Request request) =>
        request switch
        {
            CreateKeyRequest create => PolicyNamed(create.FirstPolicy),
            ISharedKeyBirth shared => PolicyNamed(shared.FirstPolicy),
            RestoreShareRequest restore => new NamedDocument("backup with its opened pieces", restore.Backup, bytes =>
                RestoreDocument
                    .Parse(bytes)
                    .Then(document => ShareBackup.Parse(document.Backup.Statement.Span))
                    .Then<Hash256>(backup => backup.Hash())
            ),
            RestoreKeyRequest restore => new NamedDocument("backup with its opened pieces", restore.Backup, bytes =>
                KeyBackupFile.InDocument(bytes).Then<Hash256>(backup => backup.Hash())
            ),
            RestoreSharedKeyRequest restore => new NamedDocument("backup", restore.Backup, bytes =>
                SharedRestore.Of(restore, bytes).Then<Hash256>(_ => restore.Backup)
            ),
            DealKeyRequest deal => new NamedDocument("deal's package", deal.Manifest, bytes =>
                DealPackage.ParseFor(deal, bytes).Then<Hash256>(_ => deal.Manifest)
            ),
            ChangePolicyRequest change => PolicyNamed(change.NextPolicy),
            ChangeAdminsRequest change => PolicyNamed(change.NextPolicy),
            ChangeMembershipRequest change => new NamedDocument("membership record", change.Membership, utf8 =>
                MembershipRecord.Parse(utf8).Then<Hash256>(record => record.Hash())
            ),
            ChangeRightsRequest change => new NamedDocument("rights document", change.Rights, utf8 =>
                GridRights.Parse(utf8).Then<Hash256>(rights => rights.Hash())
            ),
            ChangeRootRequest change => new NamedDocument("Root's certificate", change.Root, der => Hash256.Sha256(der)),
            BootstrapTrustRequest bootstrap => new NamedDocument("Trust", bootstrap.Trust, bytes =>
                TrustBody.Parse(bytes, new CertificateCache()).Then<Hash256>(body => body.Hash)
            ),
            SignRequest { Subject: SigningSubject.Document subject } => new NamedDocument("document", subject.Hash, bytes =>
                Hash256.Sha256(bytes)
            ),
            SignRequest { Subject: SigningSubject.Batch batch } => new NamedDocument("list of items", batch.Root, bytes =>
                BatchDocument.NamedBy(batch, bytes).Then<Hash256>(items => items.Root)
            ),
            SignRequest
            or RetireNodeRequest
            or RestoreNodeRequest
            or ClearAlarmsRequest
            or RefreshKeyRequest
            or ReshareKeyRequest
            or RepairShareRequest
            or DeleteKeyRequest
            or BackupKeyRequest => null,
            _ => throw new InvalidOperationException("An unlisted action."),
        };

    private static byte[] Decode(Request request, byte[] file, string path) =>
        request switch
        {
            BootstrapTrustRequest => DocumentFile.Read(TrustBodyKind, SavedText.ToUtf8(file).AsSpan().TrimEnd("\r\n"u8)).OrEnd(path),
            CreateKeyRequest
            or ISharedKeyBirth
            or ChangePolicyRequest
            or ChangeAdminsRequest
            or ChangeMembershipRequest
            or ChangeRightsRequest => SavedText.ToUtf8(file),
            _ => file,
        };

    private static NamedDocument PolicyNamed(Hash256 hash) =>
        new("policy", hash, utf8 => KeyPolicy.Parse(utf8).Then<Hash256>(policy => policy.Hash()));
}

/// <summary>A document that a request names by hash.</summary>
internal sealed record NamedDocument(string What, Hash256 Hash, Func<byte[], Outcome<Hash256>> HashOf);
