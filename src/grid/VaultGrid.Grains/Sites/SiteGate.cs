using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;
using static VaultGrid.Grains.Sites.GuardedEnclave;

namespace VaultGrid.Grains.Sites;

/// <summary>
/// The table of what another site may ask of one enclave; a call that isn't in it is refused. It keeps one site's keys and work from
/// another. The safety of a key rests on the enclave, which checks everything again.
/// </summary>
internal sealed class SiteGate
{
    private readonly GuardedEnclave _enclave;
    private readonly SiteSessions _sessions;
    private readonly Func<OtherSite, Hash256, Task<Refusal?>> _checkClusterHolds;
    private Task _listing = Task.CompletedTask;

    /// <param name="enclave">The enclave.</param>
    /// <param name="sites">The number of sites that share its room.</param>
    /// <param name="checkClusterHolds">Null where a node of the enclave's cluster holds a key together with a site.</param>
    public SiteGate(GuardedEnclave enclave, int sites, Func<OtherSite, Hash256, Task<Refusal?>> checkClusterHolds)
    {
        (_enclave, _checkClusterHolds) = (enclave, checkClusterHolds);
        Holdings = new SiteHoldings(enclave);
        _sessions = new SiteSessions(enclave, Holdings, sites);
        Ceremonies = new SiteCeremonies(enclave, Holdings, sites);
    }

    public SiteHoldings Holdings { get; }

    public SiteCeremonies Ceremonies { get; }

    public async Task<Outcome<ReadOnlyMemory<byte>>> PassAsync(OtherSite site, EnclaveMessage message, CancellationToken cancellationToken)
    {
        switch ((EnclaveCallKind)message.Kind)
        {
            case EnclaveCallKind.OpenSession:
                return await _sessions.OpenAsync(site, message, cancellationToken);
            case EnclaveCallKind.StepSession or EnclaveCallKind.AnnounceRequest or EnclaveCallKind.CloseSession:
                return await _sessions.ContinueAsync(site, message, cancellationToken);
            case EnclaveCallKind.OpenCeremony
            or EnclaveCallKind.StepCeremony
            or EnclaveCallKind.CeremonyStatus
            or EnclaveCallKind.CloseCeremony
            or EnclaveCallKind.BindingCeremony
            or EnclaveCallKind.SettleCeremony:
                return await Ceremonies.PassAsync(site, message, cancellationToken);
            case EnclaveCallKind.Status:
                return await StatusInTurnAsync(site, cancellationToken);
            case EnclaveCallKind.LearnVersion:
                return await LearnAsync(site, message, cancellationToken);
            default:
                return await CheckAsync(site, message, cancellationToken) is { } refusal
                    ? refusal
                    : await _enclave.SendAsync(message, cancellationToken);
        }
    }

    private static Request? RequestIn(ReadOnlyMemory<byte> bytes) =>
        RequestDocument.ParseAsked(bytes.Span).Is(out var document, out _) ? document.Request : null;

    private static bool IsNamed(OtherSite site, Request? request) => request?.NewHolders()?.Clusters.Any(site.Clusters.Contains) is true;

    // The key of a call that only the key's holders may make; null for any other call.
    private static Hash256? KeyOf(EnclaveMessage message) =>
        (EnclaveCallKind)message.Kind switch
        {
            EnclaveCallKind.Vouch or EnclaveCallKind.Freeze or EnclaveCallKind.Count => SubjectOf(message),
            EnclaveCallKind.Aggregate when TryOpen(message.Body, AggregateCall.Read, out var call) => call.Plan.Key,
            EnclaveCallKind.Reject when TryOpen(message.Body, RejectCall.Read, out var call) => RequestIn(call.Request)?.ExistingKey(),
            EnclaveCallKind.Evaluate
                when TryOpen(message.Body, EvaluateCall.Read, out var call)
                    && CallBody.Parse(call.Call.Body.Span).Is(out var body, out _) => (body.Target as CallTarget.Key)?.Birth,
            EnclaveCallKind.Perform
                when TryOpen(message.Body, PerformCall.Read, out var call)
                    && RequestIn(call.Request)
                        is (ChangePolicyRequest or DeleteKeyRequest or RepairShareRequest or RestoreShareRequest)
                            and var request => request.ExistingKey(),
            _ => null,
        };

    private ValueTask<Refusal?> CheckAsync(OtherSite site, EnclaveMessage message, CancellationToken cancellationToken) =>
        (EnclaveCallKind)message.Kind switch
        {
            // These tell who a node is, and nothing of keys.
            EnclaveCallKind.SessionKey or EnclaveCallKind.Attest => default,
            EnclaveCallKind.DescribeShare or EnclaveCallKind.DescribeKey or EnclaveCallKind.DescribeHolding => Holdings.CheckFollowsAsync(
                site,
                SubjectOf(message),
                cancellationToken
            ),
            EnclaveCallKind.Reject when TryOpen(message.Body, RejectCall.Read, out var call) && IsNamed(site, RequestIn(call.Request)) =>
                default,

            // A change is confirmed by all members, so one without a share has to sign that it has none.
            EnclaveCallKind.State when TryOpen(message.Body, StateCall.Read, out var call) && call.Query.Key is { } key =>
                CheckNodeOrClusterHoldsAsync(site, key, cancellationToken),
            _ when KeyOf(message) is { } key => Holdings.CheckHoldsAsync(site, key, cancellationToken),
            var kind => new(new Refusal(RefusalCode.CallerRefused, $"another site may not make this call of kind {kind}")),
        };

    private async ValueTask<Refusal?> CheckNodeOrClusterHoldsAsync(OtherSite site, Hash256 key, CancellationToken cancellationToken)
    {
        var refusal = await Holdings.CheckHoldsAsync(site, key, cancellationToken);
        return refusal?.Code == RefusalCode.KeyUnknown ? await _checkClusterHolds(site, key) : refusal;
    }

    // A version that names the site proves itself: that is how a node hears of a key that it has missed.
    private async Task<Outcome<ReadOnlyMemory<byte>>> LearnAsync(
        OtherSite site,
        EnclaveMessage message,
        CancellationToken cancellationToken
    )
    {
        if (!TryOpen(message.Body, LearnVersionCall.Read, out var call))
            return Malformed(message);
        var version = call.Certified.Version;
        if (
            await Holdings.CheckFollowsAsync(site, version.Key, cancellationToken) is { } refusal
            && !version.Holders.Any(holder => site.Clusters.Contains(holder.Node.Cluster))
        )
            return refusal;
        var outcome = await _enclave.SendAsync(message, cancellationToken);
        Holdings.Outdate(version.Key);
        return outcome;
    }

    // One at a time, so that the next finds the holders of all keys known.
    private async Task<Outcome<ReadOnlyMemory<byte>>> StatusInTurnAsync(OtherSite site, CancellationToken cancellationToken)
    {
        while (!_listing.IsCompleted)
            await _listing.ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        var listing = StatusAsync(site, cancellationToken);
        _listing = listing;
        return await listing;
    }

    // Without other keys, and without the counts that would tell how much those are used.
    private async Task<Outcome<ReadOnlyMemory<byte>>> StatusAsync(OtherSite site, CancellationToken cancellationToken)
    {
        if (!(await _enclave.Port.AskAsync(new StatusCall(), cancellationToken)).Is(out var status, out var refusal))
            return refusal;
        var common = new List<HeldKey>();
        foreach (var key in status.Keys.Where(key => key.Kind.IsShared()))
        {
            refusal = await Holdings.CheckListsAsync(site, key.Key, cancellationToken);
            if (refusal is null)
                common.Add(key);
            else if (refusal.Code is RefusalCode.EnclaveDetached or RefusalCode.EnclaveBusy)
                return refusal;
        }

        var writer = new WireWriter();
        var seen = status with
        {
            Keys = common,
            Alarms = [],
            AlarmsHash = default,
            Sessions = 0,
            StoreVersion = 0,
            VersionedPart = default,
        };
        seen.Write(writer);
        return new ReadOnlyMemory<byte>(writer.ToArray());
    }
}
