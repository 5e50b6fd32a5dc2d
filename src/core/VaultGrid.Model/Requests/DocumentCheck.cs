using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rights;

namespace VaultGrid.Model;

/// <summary>Is this the document that the request names? All ask here but enclaves, which check on their own.</summary>
public static class DocumentCheck
{
    /// <summary>Refuses another document than the request names, a missing one, and one beside a request that names none.</summary>
    /// <param name="request">The request.</param>
    /// <param name="document">What came with it; empty for nothing.</param>
    /// <param name="packages">Without it, a deal or a backup is <see cref="DocumentMatch.Unchecked"/>.</param>
    public static Outcome<DocumentMatch> CheckDocument(this Request request, ReadOnlySpan<byte> document, IPackageReader? packages = null)
    {
        ArgumentNullException.ThrowIfNull(request);
        if (request.NamedDocument() is not { } named)
            return document.IsEmpty ? DocumentMatch.Exact : Malformed($"a '{request.Action}' request comes without a document");

        return named.Kind switch
        {
            DocumentKind.Policy => Compare("policy", Hash256.Of("policy", document)),
            DocumentKind.Membership => Compare("membership record", Hash256.Of("membership", document)),
            DocumentKind.Rights => Compare("rights document", Hash256.Of("rights", document)),
            DocumentKind.Trust => Compare("Trust", Hash256.Of("trust", document)),
            DocumentKind.Root => Compare("Root's certificate", Hash256.Sha256(document)),
            DocumentKind.Subject => Compare("document", Hash256.Sha256(document)),
            DocumentKind.Batch => Compare("list of items", RootOf((SignRequest)request, document)),
            DocumentKind.Deal => ComparePackage("deal's package", document),
            DocumentKind.KeyBackup or DocumentKind.ShareBackup or DocumentKind.SharedKeyBackup => ComparePackage("backup", document),
            _ => throw new InvalidOperationException("An unlisted kind of document."),
        };

        Outcome<DocumentMatch> ComparePackage(string what, ReadOnlySpan<byte> package)
        {
            if (package.IsEmpty)
                return NotNamed(what);
            return packages is null ? DocumentMatch.Unchecked : Compare(what, packages.HashOf(request, package));
        }

        Outcome<DocumentMatch> Compare(string what, Outcome<Hash256> hashed)
        {
            if (!hashed.Is(out var hash, out var unread))
                return unread;
            return hash == named.Hash ? DocumentMatch.Exact : NotNamed(what);
        }

        Refusal NotNamed(string what) => Malformed($"this is not the {what} that the request names ({named.Hash})");
    }

    /// <summary>
    /// The same for whoever shows the document, and so has to read it. A parser's refusal comes first: it tells a file that an editor has
    /// reformatted from another one.
    /// </summary>
    public static Outcome<DocumentMatch> CheckShownDocument(this Request request, byte[] document, IPackageReader? packages = null)
    {
        ArgumentNullException.ThrowIfNull(request);
        var unread = request.NamedDocument()?.Kind switch
        {
            DocumentKind.Policy => KeyPolicy.Parse(document).Refusal,
            DocumentKind.Membership => MembershipRecord.Parse(document).Refusal,
            DocumentKind.Rights => GridRights.Parse(document).Refusal,
            DocumentKind.Trust => TrustBody.Parse(document, new CertificateCache()).Refusal,
            _ => null,
        };
        return unread ?? request.CheckDocument(document, packages);
    }

    private static Outcome<Hash256> RootOf(SignRequest request, ReadOnlySpan<byte> items) =>
        BatchDocument.NamedBy((SigningSubject.Batch)request.Subject, items).Then<Hash256>(batch => batch.Root);

    private static Refusal Malformed(string detail) => new(RefusalCode.RequestMalformed, detail);
}

/// <summary>What <see cref="DocumentCheck"/> knows of a document that it doesn't refuse.</summary>
public enum DocumentMatch
{
    /// <summary>It may be any: there was no reader for it. Say so to whoever is shown the request.</summary>
    Unchecked,

    /// <summary>It is the one that the request names, or the request names none and none came.</summary>
    Exact,
}
