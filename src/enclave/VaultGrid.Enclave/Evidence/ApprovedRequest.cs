using VaultGrid.Model.Effects;

namespace VaultGrid.Enclave;

/// <summary>
/// A request that comes with approvals, or one with what replaces the transaction that was approved. Parsed, not verified.
/// </summary>
/// <param name="document">The request: what approvals sign.</param>
/// <param name="replaced">The approved transaction; null where nothing replaces it.</param>
/// <param name="replacement">The hash of what does.</param>
internal sealed class ApprovedRequest(RequestDocument document, ApprovedTransaction? replaced = null, Hash256 replacement = default)
{
    /// <summary>The request: what approvals sign.</summary>
    public RequestDocument Document => document;

    /// <summary>SHA-256 of what replaces the approved transaction; null where nothing does.</summary>
    public Hash256? Instead => replaced is null ? null : replacement;

    /// <summary>The client's call that covers the filler or replacement; null where approvals decide.</summary>
    public CallDocument? Call => replaced?.Call;

    public bool FillsGap => replaced is { FillsGap: true };

    /// <summary>What a request to sign has signed.</summary>
    public SigningSubject Subject =>
        replaced is null ? ((SignRequest)document.Request).Subject : replaced.Subject with { Hash = replacement };

    /// <summary>Reads either.</summary>
    public static Outcome<ApprovedRequest> Parse(ReadOnlyMemory<byte> bytes) =>
        ReplacementDocument.Is(bytes.Span)
            ? ReplacementDocument
                .Parse(bytes.Span)
                .Then(asked =>
                    asked.Read().Then<ApprovedRequest>(transaction => new ApprovedRequest(transaction.Document, transaction, asked.Hash))
                )
            : RequestDocument.ParseApproved(bytes.Span).Then<ApprovedRequest>(request => new ApprovedRequest(request));

    /// <summary>Reads the document that is signed; see <see cref="SubjectReading"/>.</summary>
    public Outcome<SigningReading> Read(
        ReadOnlyMemory<byte> bytes,
        VaultKey key,
        Func<DerivationPath, Outcome<ExtendedPublicKey>> accountAt
    ) =>
        replaced is null
            ? SubjectReading.Of((SigningSubject.Document)Subject, ((SignRequest)document.Request).Path, bytes, key, accountAt)
            : SubjectReading.OfReplacement(replaced, replacement, bytes, key, accountAt);

    /// <summary>Refuses what a rejected request asks for, unless that is the cancellation of its transaction.</summary>
    /// <param name="reading">What <see cref="Read"/> gave; null where the request names no document.</param>
    /// <param name="state">The state now.</param>
    public Outcome<Done> CheckNotRejected(SigningReading? reading, VaultState state) =>
        reading is { IsCancellation: true } ? default(Done) : state.Rejected.Check(document);
}
