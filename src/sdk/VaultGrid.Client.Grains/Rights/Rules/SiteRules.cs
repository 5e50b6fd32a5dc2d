using VaultGrid.Client.Operations;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Client.Grains;

/// <summary>
/// What the relay of another site may ask. The grid's rights don't apply to it: a grant to all relays must not show it other keys.
/// </summary>
internal sealed class SiteRules(OtherSite site, ISiteBridgeGrain bridge, GrainVaultGrid grid, CancellationToken cancellationToken)
{
    private const string DealtProtocol = "threshold-ecdsa";

    /// <summary>For a relay that is no site's: it signs with dealt keys alone, and reaches no session of a site.</summary>
    public static Refusal? CheckUnnamed(SessionCall call)
    {
        var reader = new WireReader(call.Body.Span);
        var plan = call.Kind == (uint)EnclaveCallKind.OpenSession ? SessionPlan.Read(ref reader) : null;
        var session = plan?.Session ?? reader.Hash();
        return !reader.Failed && (plan is { Protocol: not DealtProtocol } || SiteSessionId.CoordinatorOf(session) is not null)
            ? new Refusal(RefusalCode.CallerRefused, "sessions of shared keys are for the sites that Remotes names, with their Relays")
            : null;
    }

    public async Task<Outcome<TAnswer>> SendAsync<TArguments, TAnswer>(Operation<TArguments, TAnswer> operation, TArguments arguments)
        where TArguments : notnull
        where TAnswer : notnull
    {
        if (arguments is ValueTuple<NodeId, SessionCall>(var node, var call))
            return (await CallAsync(node, call).ConfigureAwait(false)).Then<TAnswer>(answer => (TAnswer)(object)answer);
        var refusal = arguments switch
        {
            _ when operation.Audience != Audience.Relays => Refused("anything but the keys that it holds a share of"),
            ValueTuple<ClusterId, Hash256>(var cluster, var key) => await CheckHoldsAsync(cluster, key).ConfigureAwait(false),
            ValueTuple<ClusterId, PartOrder>(_, var order) when IsJoint(order) => null,
            _ => Refused("a request that isn't for a dealt key of its clusters"),
        };
        return refusal is null ? await operation.Call(grid, arguments, cancellationToken).ConfigureAwait(false) : refusal;
    }

    private bool IsJoint(PartOrder order) =>
        RequestDocument.Parse(order.Request.Span).Is(out var document, out _)
        && document.Request is DealKeyRequest or ChangePolicyRequest or DeleteKeyRequest
        && site.Clusters.Any(document.Request.IsFor);

    private async Task<Outcome<SessionCallAnswer>> CallAsync(NodeId node, SessionCall call) =>
        call.Kind > byte.MaxValue
            ? new Refusal(RefusalCode.InputMalformed, "a call's number is at most 255")
            : await GrainDoor
                .AskAsync<EnclaveReply, SessionCallAnswer>(
                    () => bridge.CallAsync(site.Name, node, new EnclaveMessage((byte)call.Kind, call.Body), cancellationToken),
                    reply => new SessionCallAnswer(reply.Body)
                )
                .ConfigureAwait(false);

    private async Task<Refusal?> CheckHoldsAsync(ClusterId cluster, Hash256 key)
    {
        var holds = GrainDoor.AskAsync<Nothing, Nothing>(
            () => bridge.CheckHoldsAsync(site.Name, cluster, key, cancellationToken),
            done => done
        );
        return (await holds.ConfigureAwait(false)).Refusal;
    }

    private Refusal Refused(string what) => new(RefusalCode.CallerRefused, $"site '{site.Name}' may not ask about {what}");
}
