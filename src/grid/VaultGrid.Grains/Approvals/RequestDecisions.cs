using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Approvals;

/// <summary>How a request moves: open → done, refused or expired, and from those no further. Pure.</summary>
internal static class RequestDecisions
{
    /// <summary>A request as it is filed; refused where its document is not the one it names, or it could never be carried out.</summary>
    public static Outcome<RequestReport> File(RequestDocument request, SubmitRequest command, DateTimeOffset now)
    {
        if (request.CheckTime(now).Refusal is { } late)
            return late;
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
            Filed = now,
            Changed = now,
            Expires = request.Request.Expires,
            Key = request.Request is SignRequest sign ? sign.Key : null,
        };
    }

    /// <summary>True where filing is a repetition; bytes decide, not callers.</summary>
    public static bool IsSame(RequestReport filed, SubmitRequest command) =>
        PublicBytes.Equal(filed.Request.Span, command.Request.Span) && PublicBytes.Equal(filed.Document.Span, command.Document.Span);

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
            Key = carried.Key,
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
        if (request is DealKeyRequest deal)
            return DealPackage.ParseFor(deal, document).Is(out _, out var wrong)
                ? null
                : new Refusal(RefusalCode.RequestMalformed, wrong.Detail);
        if (request is SignRequest { Subject: SigningSubject.Document subject })
            return Hash256.Sha256(document) == subject.Hash ? null : NotNamed(subject.Hash);
        if (request is SignRequest { Subject: SigningSubject.Batch batch })
            return BatchDocument.NamedBy(batch, document).Refusal;
        if (request is BackupKeyRequest)
            return new Refusal(
                RefusalCode.RequestAction,
                $"a '{request.Action}' request isn't filed: who fetches the backup brings it with its approvals"
            );
        if (request is RestoreShareRequest or RestoreKeyRequest)
            return RestoreDocument.Parse(document).Is(out _, out var unread)
                ? null
                : new Refusal(RefusalCode.RequestMalformed, unread.Detail);
        if (request is RestoreSharedKeyRequest restore)
            return SharedRestore.Of(restore, document).Refusal;
        if (request is ChangeRootRequest root)
            return Hash256.Sha256(document) == root.Root ? null : NotNamed(root.Root);
        (Hash256 Named, string What)? named = request switch
        {
            CreateKeyRequest create => (create.FirstPolicy, "policy"),
            ISharedKeyBirth shared => (shared.FirstPolicy, "policy"),
            DealKeyRequest => throw new InvalidOperationException("A deal's document is a package."),
            ChangePolicyRequest change => (change.NextPolicy, "policy"),
            ChangeAdminsRequest change => (change.NextPolicy, "policy"),
            ChangeMembershipRequest change => (change.Membership, "membership"),
            ChangeRightsRequest change => (change.Rights, "rights"),
            BootstrapTrustRequest bootstrap => (bootstrap.Trust, "trust"),
            SignRequest
            or RetireNodeRequest
            or RestoreNodeRequest
            or ClearAlarmsRequest
            or RefreshKeyRequest
            or ReshareKeyRequest
            or RepairShareRequest
            or DeleteKeyRequest => null,
            _ => throw new InvalidOperationException("An unlisted action."),
        };
        if (named is not { } wanted)
            return document.IsEmpty
                ? null
                : new Refusal(RefusalCode.RequestMalformed, $"a '{request.Action}' request comes without a document");
        return Hash256.Of(wanted.What, document) == wanted.Named ? null : NotNamed(wanted.Named);
    }

    private static Refusal NotNamed(Hash256 named) =>
        new(RefusalCode.RequestMalformed, $"the document is not the one that the request names: its hash must be {named}");
}
