namespace VaultGrid.Client.Grains;

// Trusts, their chains, operators and HSMs' keys.
internal static partial class Mapping
{
    public static Outcome<TrustListing> ToQuery(TrustQuery query)
    {
        TrustState? state = null;
        if (query.State is { } name)
        {
            if (!TrustStates.TryParse(name, out var parsed))
                return new Refusal(RefusalCode.PageInvalid, "a Trust's state is unsigned, signed or passed");
            state = parsed;
        }

        return ToQuery(query, state);
    }

    public static partial SignTrust ToCommand(TrustSignature signature, Hash256 trust);

    public static partial ApproveTrust ToCommand(TrustApproval approval, Hash256 trust);

    public static partial SealTrust ToCommand(TrustSealing sealing, Hash256 trust);

    [MapProperty(nameof(TrustReport.State), nameof(TrustStatus.State), Use = nameof(TrustStateName))]
    public static partial TrustStatus ToStatus(TrustReport report);

    [MapProperty(nameof(TrustPage.Trusts), nameof(Page<>.Items))]
    public static partial Page<TrustStatus> ToPage(TrustPage page);

    [MapProperty(nameof(HsmKeyReport.Kind), nameof(HsmKeyStatus.Kind), Use = nameof(WrapKeyKindName))]
    public static partial HsmKeyStatus ToStatus(HsmKeyReport report);

    [MapProperty(nameof(HsmKeyPage.Keys), nameof(Page<>.Items))]
    public static partial Page<HsmKeyStatus> ToPage(HsmKeyPage page);

    public static partial OperatorStatus ToStatus(OperatorReport report);

    [MapProperty(nameof(OperatorPage.Operators), nameof(Page<>.Items))]
    public static partial Page<OperatorStatus> ToPage(OperatorPage page);

    public static ChainStatus ToStatus(ChainReport report) =>
        ToStatus(report, first: report.Trusts[0], newest: report.Trusts[^1], number: (ulong)report.Trusts.Length);

    [MapProperty(nameof(RewrapReport.Phase), nameof(RewrapStatus.State), Use = nameof(RewrapPhaseName))]
    [MapProperty(nameof(RewrapReport.Changed), nameof(RewrapStatus.Changed), Use = nameof(TimeOrNull))]
    public static partial RewrapStatus ToStatus(RewrapReport report);

    /// <summary>That a document doesn't count is an answer; that nobody can say is a refusal.</summary>
    public static async Task<Outcome<DocumentVerdict>> ToVerdictAsync(Task<Outcome<Nothing>> asked)
    {
        var outcome = await asked.ConfigureAwait(false);
        if (outcome.Refusal is not { } refusal)
            return new DocumentVerdict(Counts: true);
        return refusal.Code.IsRetriable() ? refusal : new DocumentVerdict(Counts: false, Problem.Of(refusal));
    }

    public static WrapKeyKind? WrapKeyKindOf(string name) =>
        name switch
        {
            "p256" => WrapKeyKind.P256,
            "rsa3072" => WrapKeyKind.Rsa3072,
            _ => null,
        };

    [MapperIgnoreSource(nameof(TrustQuery.State))]
    private static partial TrustListing ToQuery(TrustQuery query, TrustState? state);

    private static partial ChainStatus ToStatus(ChainReport report, Hash256 first, Hash256 newest, ulong number);

    [MapProperty(nameof(RefusedDomain.Refusal), nameof(UnwrappedDomain.Problem))]
    private static partial UnwrappedDomain ToStatus(RefusedDomain refused);

    private static string TrustStateName(TrustState state) => state.Name();

    private static string WrapKeyKindName(byte kind) => kind == (byte)WrapKeyKind.Rsa3072 ? "rsa3072" : "p256";

    private static string RewrapPhaseName(RewrapPhase phase) =>
        phase switch
        {
            RewrapPhase.Idle => "idle",
            RewrapPhase.Running => "running",
            RewrapPhase.Waiting => "waiting",
            RewrapPhase.Done => "done",
            _ => throw new ArgumentOutOfRangeException(nameof(phase), phase, "Not a phase."),
        };

    private static DateTimeOffset? TimeOrNull(DateTimeOffset time) => time == default ? null : time;
}
