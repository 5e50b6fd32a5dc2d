namespace VaultGrid.Client.Grains;

internal static partial class Mapping
{
    public static partial GivenApproval ToCommand(RequestApproval approval);

    public static partial AddComparison ToCommand(SignedComparison comparison);

    public static RejectRequest ToCommand(RequestRejection rejection, string caller) =>
        new(
            rejection.Certificate,
            rejection.Signature,
            rejection.Reason,
            rejection.Request is { } request ? new SubmitRequest(request, rejection.Document ?? default, caller) : null
        );

    [MapValue(nameof(PerformApproved.First), null)]
    public static partial PerformApproved ToCommand(ApprovedSubmission submission);

    [MapProperty(nameof(RequestReport.State), nameof(RequestStatus.State), Use = nameof(RequestStateName))]
    [MapProperty(nameof(RequestReport.Approvers), nameof(RequestStatus.Approvers))]
    [MapProperty(nameof(@RequestReport.Approvers.Length), nameof(RequestStatus.Approvals))]
    [MapProperty(nameof(RequestReport.Clusters), nameof(RequestStatus.Clusters), Use = nameof(ClustersOrNull))]
    [MapProperty(nameof(RequestReport.Parts), nameof(RequestStatus.Parts), Use = nameof(PartsOrNull))]
    [MapProperty(nameof(RequestReport.Behind), nameof(RequestStatus.Behind), Use = nameof(NodesOrNull))]
    [MapProperty(nameof(RequestReport.Signatures), nameof(RequestStatus.Signatures), Use = nameof(SignaturesOrNull))]
    [MapProperty(nameof(RequestReport.Blamed), nameof(RequestStatus.Blamed), Use = nameof(BlamesOrNull))]
    [MapProperty(nameof(RequestReport.ExecutesWhenApproved), nameof(RequestStatus.ExecutesWhenApproved), Use = nameof(TrueOrNull))]
    [MapProperty(nameof(RequestReport.Rejections), nameof(RequestStatus.Rejections), Use = nameof(RejectionsOrNull))]
    [MapPropertyFromSource(nameof(RequestStatus.Comparisons), Use = nameof(ComparisonsOf))]
    [MapPropertyFromSource(nameof(RequestStatus.ApproverKeys), Use = nameof(ApproverKeysOf))]
    [MapPropertyFromSource(nameof(RequestStatus.Warnings), Use = nameof(WarningsOf))]
    [MapperIgnoreTarget(nameof(RequestStatus.InForce))]
    [MapperIgnoreTarget(nameof(RequestStatus.Payer))]
    [MapperIgnoreSource(nameof(RequestReport.Customers)), MapperIgnoreSource(nameof(RequestReport.Executor))]
    [MapperIgnoreSource(nameof(RequestReport.RefiledFrom))]
    public static partial RequestStatus ToStatus(RequestReport report);

    private static bool? TrueOrNull(bool flag) => flag ? true : null;

    [MapProperty(nameof(HistoryPage.Requests), nameof(Page<>.Items))]
    public static partial Page<RequestStatus> ToPage(HistoryPage page);

    public static Outcome<HistoryQuery> ToQuery(RequestQuery query)
    {
        if (Paging.CheckLimit(query.Limit) is { } invalid)
            return invalid;
        RequestState? state = null;
        if (query.State is { } name)
        {
            if (!RequestStates.TryParse(name, out var known))
                return new Refusal(RefusalCode.InputMalformed, $"'{name}' is no state of a request: open, done, refused and expired are");
            state = known;
        }

        if (query.Customer is { } customer && !CustomerId.TryParse(customer, out _))
            return new Refusal(RefusalCode.InputMalformed, "a customer's name is 1 to 64 of a-z, 0-9 and '-', starting with a letter");
        return ToQuery(query, state);
    }

    // The rights check narrows a query to some clusters.
    [MapperIgnoreSource(nameof(RequestQuery.State)), MapperIgnoreTarget(nameof(HistoryQuery.Among))]
    private static partial HistoryQuery ToQuery(RequestQuery query, RequestState? state);

    private static partial ClusterProgress ToStatus(ClusterPart part);

    [MapProperty(nameof(PartSignatureReport.Path), nameof(PartSignatureStatus.KeyPath))]
    private static partial PartSignatureStatus ToStatus(PartSignatureReport signature);

    private static string RequestStateName(RequestState state) => state.Name();

    private static IReadOnlyList<ClusterId>? ClustersOrNull(ImmutableArray<ClusterId> clusters) =>
        clusters.IsDefaultOrEmpty ? null : [.. clusters];

    private static IReadOnlyList<ClusterProgress>? PartsOrNull(ImmutableArray<ClusterPart> parts) =>
        parts.IsDefaultOrEmpty ? null : [.. parts.Select(ToStatus)];

    private static IReadOnlyList<PartSignatureStatus>? SignaturesOrNull(ImmutableArray<PartSignatureReport> signatures) =>
        signatures.IsDefaultOrEmpty ? null : [.. signatures.Select(ToStatus)];

    [UserMapping(Default = false)]
    private static IReadOnlyList<Hash256>? ApproverKeysOf(RequestReport report) =>
        report is { State: RequestState.Open, Request.IsEmpty: false, ApproverKeys: { IsEmpty: false } keys } ? [.. keys] : null;

    [UserMapping(Default = false)]
    private static IReadOnlyList<string>? WarningsOf(RequestReport report) => report.Warnings is { } all ? [.. all] : null;

    // Listings and events lack the bytes that these are verified against.
    [UserMapping(Default = false)]
    private static IReadOnlyList<ComparisonStatus>? ComparisonsOf(RequestReport report) =>
        report is { Request.IsEmpty: false, Comparisons: { } all }
            ? [.. all.Select(one => new ComparisonStatus(one.By, one.Certificate, one.Signature))]
            : null;

    private static IReadOnlyList<RejectionStatus>? RejectionsOrNull(ImmutableArray<RejectionReport>? rejections) =>
        rejections is { } all ? [.. all.Select(rejection => new RejectionStatus(rejection.By, rejection.Reason, rejection.Time))] : null;
}
