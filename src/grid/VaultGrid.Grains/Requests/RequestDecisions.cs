using System.Diagnostics.CodeAnalysis;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Approvals;

/// <summary>How a request moves: open → done, refused or expired, and from those no further. Pure.</summary>
internal static class RequestDecisions
{
    public static bool IsOwnCall(this SignRequest request) => request.Policy == default;

    /// <summary>True while the grid has to execute it by itself, once it is approved.</summary>
    public static bool AwaitsExecution([NotNullWhen(true)] this RequestReport? report) =>
        report is { State: RequestState.Open, ExecutesWhenApproved: true };

    /// <summary>A request as it is filed; refused where its document is not the one it names, or it could never be carried out.</summary>
    public static Outcome<RequestReport> File(RequestDocument request, SubmitRequest command, DateTimeOffset now)
    {
        if (request.CheckTime(now).Refusal is { } late)
            return late;
        if (request.Request is BackupKeyRequest)
            return new Refusal(
                RefusalCode.RequestAction,
                $"a '{request.Request.Action}' request isn't filed: who fetches the backup brings it with its approvals"
            );
        if (CheckDocument(request.Request, command.Document.Span) is { } wrong)
            return wrong;
        return new RequestReport
        {
            RequestId = request.Request.Id,
            Hash = request.Hash,
            Request = command.Request,
            Document = command.Document,
            Action = request.Request.Action,
            Cluster = request.Request.Cluster,
            Clusters = request.Request.Clusters?.All ?? [],
            State = RequestState.Open,
            Caller = command.Caller,
            RefiledFrom = command.RefiledFrom,
            Filed = now,
            Changed = now,
            Expires = request.Request.Expires,
            Key = request.Request is SignRequest or ChangePolicyRequest ? request.Request.ExistingKey() : null,
        };
    }

    /// <summary>True where filing is a repetition; bytes decide, not callers.</summary>
    public static bool IsSame(RequestReport filed, SubmitRequest command) =>
        PublicBytes.Equal(filed.Request.Span, command.Request.Span) && PublicBytes.Equal(filed.Document.Span, command.Document.Span);

    /// <summary>True if the refusal says nothing about the request: a node is silent, held or behind.</summary>
    public static bool IsOutage(Refusal refusal) =>
        refusal.Code.IsRetriable() || refusal.Code.Cause() == RefusalCause.NodeUnavailable || refusal.Code == RefusalCode.StateStale;

    /// <summary>True if what was refused may be done later under the same approvals.</summary>
    public static bool IsTemporary(Refusal refusal) => IsOutage(refusal) || refusal.Hold == SigningHold.Deferred;

    /// <summary>True where some clusters have destroyed a key in time and others have not: they still have to, however late.</summary>
    public static bool IsBegunDeletion(RequestReport report) =>
        report is { State: RequestState.Open, Action: "delete-key" } && report.Parts.Any(part => part.Node is not null);

    /// <summary>The request as time leaves it.</summary>
    public static RequestReport At(RequestReport report, DateTimeOffset now) =>
        report.State == RequestState.Open && now > report.Expires && !IsBegunDeletion(report)
            ? report with
            {
                State = RequestState.Expired,
                Changed = now.NotBefore(report.Changed),
                Refusal = Refused.Of(Expired(report)),
            }
            : report;

    /// <summary>Why a request that is not open can't go on; null where it can.</summary>
    public static Refusal? WhyClosed(RequestReport report) =>
        report.State switch
        {
            RequestState.Open or RequestState.Done => null,
            RequestState.Expired => Expired(report),
            RequestState.Refused => report.Refusal!.ToRefusal(),
            _ => throw new InvalidOperationException("An unlisted state."),
        };

    /// <summary>The request after it was carried out.</summary>
    public static RequestReport Done(RequestReport report, Carried carried, DateTimeOffset now) =>
        report with
        {
            State = RequestState.Done,
            Changed = now.NotBefore(report.Changed),
            Node = carried.Node,
            Refusal = null,
            Signature = carried.Signature,
            Message = carried.Message,
            Signatures = carried.Signatures,
            Blamed = carried.Blamed.IsEmpty ? null : carried.Blamed,
            Ceremony = carried.Ceremony ?? report.Ceremony,
            Key = carried.Key ?? report.Key,
        };

    /// <summary>The request after an enclave refused it.</summary>
    public static RequestReport Refuse(RequestReport report, Refusal refusal, DateTimeOffset now) =>
        report with
        {
            // What some clusters have done can't be taken back; the others may follow.
            State =
                EndsRequest(refusal.Code) && !report.Parts.Any(part => part.Node is not null) ? RequestState.Refused : RequestState.Open,
            Changed = now.NotBefore(report.Changed),
            Refusal = Refused.Of(refusal),
        };

    // Neither time, nor news, nor further approvals cure these: the request's own bytes are at fault, or what it replaces is gone.
    private static bool EndsRequest(RefusalCode code) => code.Cause() is RefusalCause.Request or RefusalCause.Conflict;

    private static Refusal Expired(RequestReport report) =>
        new(
            RefusalCode.RequestExpired,
            $"the request expired at {report.Expires:yyyy-MM-dd'T'HH:mm:ss'Z'}; make a new one and have it approved"
        );

    private static Refusal? CheckDocument(Request request, ReadOnlySpan<byte> document)
    {
        if (request.CheckDocument(document, PackageReader.Instance).Is(out _, out var refusal))
            return null;

        // To whoever files it, a package that can't be read is a fault of the request. A batch keeps the codes of its limits.
        return request is SignRequest ? refusal : new Refusal(RefusalCode.RequestMalformed, refusal.Detail);
    }
}
