using VaultGrid.Cli.Files;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Solana;

namespace VaultGrid.Cli.Approvals;

/// <summary>
/// What a grid is asked to sign for a request file: the request itself, a call of one's own in its place, or what replaces the approved
/// transaction.
/// </summary>
/// <param name="Submission">What is sent.</param>
/// <param name="Asked">What it asks, to compare the answer with.</param>
/// <param name="Document">What is signed, where it travels beside the request.</param>
internal sealed record SigningOrder(RequestSubmission Submission, RequestDocument Asked, byte[]? Document)
{
    /// <summary>The request.</summary>
    public static SigningOrder Of(RequestFile file) => new(file.ForGrid, file.Request, file.Document);

    /// <summary>A call of one's own. The request's approvals, purpose and time don't count for it; what it asks to sign does.</summary>
    public static SigningOrder OwnCall(Invocation run, RequestFile file)
    {
        var request = (SignRequest)file.Request.Request;
        var (subject, document) = request.Subject switch
        {
            SigningSubject.Document named => (named, file.Document!),
            SigningSubject.EthereumTransaction inline => (
                new SigningSubject.Document(request.Algorithm, Hash256.Sha256(inline.Unsigned.Span)),
                inline.Unsigned.ToArray()
            ),
            _ => throw CommandEndedException.Refused(
                new Refusal(
                    RefusalCode.PolicyRules,
                    "nobody can read what this signature would do, so no rule permits it without approvals"
                )
            ),
        };
        return Of(
            Client.OwnCall.ToSign(
                run.Identity,
                request.Key,
                request.Clusters?.All ?? [request.Cluster],
                new SubjectParameters(subject, request.Path),
                document,
                run.Now
            ),
            document
        );
    }

    /// <summary>Another transaction under the same approvals.</summary>
    /// <param name="run">The command.</param>
    /// <param name="file">The approved request.</param>
    /// <param name="replacement">The transaction as JSON, or the PSBT.</param>
    public static SigningOrder Replacing(Invocation run, RequestFile file, string replacement)
    {
        if (file.Request.Request is not SignRequest { FeeCeiling: not null } request)
            throw CommandEndedException.Usage(
                "the request lets nothing replace its transaction",
                "write such a request with --fee-ceiling; it has to be approved anew"
            );
        var document = request.Algorithm switch
        {
            SigningAlgorithm.BitcoinTransaction => PsbtFile.Read(replacement).ToBytes(),
            SigningAlgorithm.EthereumTransaction => Raised(run, request, file, TransactionFile.Read(replacement).Transaction)
                .EncodeUnsigned(),
            SigningAlgorithm.SolanaTransaction => (
                SolanaDocument.Parse(file.Document).OrEnd() with
                {
                    Transaction = AnyTransactionFile.Load(replacement).Read(request.Algorithm),
                }
            ).ToBytes(),
            var other => throw CommandEndedException.Usage($"--replace reads no transaction of '{other.Name()}'"),
        };
        return Of(
            new RequestSubmission(
                new ReplacementDocument(
                    file.Request.Utf8,
                    file.Document ?? default(ReadOnlyMemory<byte>),
                    Hash256.Sha256(document)
                ).ToBytes(),
                document
            ),
            document
        );
    }

    private static EthereumTransaction Raised(Invocation run, SignRequest request, RequestFile file, EthereumTransaction next)
    {
        var first = EthereumTransaction
            .DecodeUnsigned((request.Subject is SigningSubject.EthereumTransaction inline ? inline.Unsigned : file.Document).Span)
            .OrEnd();
        if (
            !IsTenthMore(first.GasPriceLimit, next.GasPriceLimit)
            || (
                first is FeeMarketTransaction before
                && next is FeeMarketTransaction after
                && !IsTenthMore(before.MaxPriorityFeePerGas, after.MaxPriorityFeePerGas)
            )
        )
            run.Screen.Progress(
                "note: nodes take a transaction in another's place only where each of its fees, the priority fee too, is higher by a tenth or more"
            );
        return next;
    }

    private static bool IsTenthMore(UInt256 before, UInt256 after) =>
        before.TryMultiply(11, out var least) && after.TryMultiply(10, out var most) && most >= least;

    private static SigningOrder Of(RequestSubmission submission, byte[] document) =>
        new(submission, RequestDocument.ParseAsked(submission.Request.Span).OrEnd(), document);
}
