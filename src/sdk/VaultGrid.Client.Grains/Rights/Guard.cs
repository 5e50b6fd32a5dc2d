using VaultGrid.Client.Operations;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Grains;

/// <summary>Checks the rights that each operation declares, for one caller. Where the rights can't be read, nothing passes.</summary>
internal sealed class Guard(
    IGrainFactory grains,
    RightsView view,
    KeyRegister keys,
    SiteRegister sites,
    IDeviceRegistrar? devices,
    CertificateIdentity caller,
    CertificateIdentity? relay,
    int hops,
    string name
) : IOperationTransport
{
    private readonly GrainVaultGrid _grid = GrainVaultGrid.For(grains, name, new WebhookOwner(caller.Uri, relay?.Uri, hops));

    public IGrainFactory Grains => grains;

    public WebhookOwner AsOwner => new(caller.Uri, relay?.Uri, hops);

    public Task<Outcome<TAnswer>> SendAsync<TArguments, TAnswer>(
        Operation<TArguments, TAnswer> operation,
        TArguments arguments,
        CancellationToken cancellationToken
    )
        where TArguments : notnull
        where TAnswer : notnull => SendAsync(operation, arguments, OperationRules.Of(operation), cancellationToken);

    /// <summary>All checks of a call for an event, without reading it again.</summary>
    public Task<Outcome<GridEvent>> CheckEventAsync(GridEvent news, CancellationToken cancellationToken) =>
        SendAsync(
            EventOperations.GetEvent,
            news.Cursor,
            async (call, _) => await EventRules.RefusalAsync(call, news).ConfigureAwait(false) is { } denied ? denied : news,
            cancellationToken
        );

    private async Task<Outcome<TAnswer>> SendAsync<TArguments, TAnswer>(
        Operation<TArguments, TAnswer> operation,
        TArguments arguments,
        OperationRule<TArguments, TAnswer>? rule,
        CancellationToken cancellationToken
    )
        where TArguments : notnull
        where TAnswer : notnull
    {
        var needs = operation.Needs(arguments);
        if (needs is not Requirement.Public && (caller.Role == CertificateRole.Relay || relay is not null))
        {
            if (!(await sites.ListAsync(cancellationToken).ConfigureAwait(false)).Is(out var others, out var unlisted))
                return unlisted;
            if (SiteRegister.Find(others, relay) is { } forwarding)
                return new Refusal(RefusalCode.CallerRefused, $"the relay of site '{forwarding.Name}' may not call for anybody else");
            // Only the last relay is known, and one before it may be a site's.
            if (hops > 1 && !others.Sites.IsEmpty)
                return new Refusal(RefusalCode.CallerRefused, $"a grid with other sites takes calls through one relay, not through {hops}");
            if (SiteRegister.Find(others, caller) is { } site)
                return await new SiteRules(site, sites.Bridge, _grid, cancellationToken)
                    .SendAsync(operation, arguments)
                    .ConfigureAwait(false);
            if (arguments is ValueTuple<NodeId, SessionCall>(_, var session) && SiteRules.CheckUnnamed(session) is { } unnamed)
                return unnamed;
        }

        if (caller.Role != CertificateRole.Admin)
            return await SendByRightsAsync(operation, arguments, rule, cancellationToken).ConfigureAwait(false);
        return await new AdminRules(_grid, caller, cancellationToken)
            .SendAsync(operation, arguments, () => SendByRightsAsync(operation, arguments, rule, cancellationToken))
            .ConfigureAwait(false);
    }

    private async Task<Outcome<TAnswer>> SendByRightsAsync<TArguments, TAnswer>(
        Operation<TArguments, TAnswer> operation,
        TArguments arguments,
        OperationRule<TArguments, TAnswer>? rule,
        CancellationToken cancellationToken
    )
        where TArguments : notnull
        where TAnswer : notnull
    {
        var needs = operation.Needs(arguments);
        if (needs is Requirement.Public)
            return await operation.Call(_grid, arguments, cancellationToken).ConfigureAwait(false);

        if (needs is Requirement.WithRule withRule)
        {
            if (rule is null)
                return new Refusal(RefusalCode.CallerRefused, $"operation {operation.Id} needs a rights rule, and has none");
            needs = withRule.First;
        }

        if (!(await AccessAsync(needs, cancellationToken).ConfigureAwait(false)).Is(out var access, out var refusal))
            return refusal;
        var mustFound = operation.FoundsGrid && access.InForce.IsClosed;
        if (mustFound && !(await FoundAsync(cancellationToken).ConfigureAwait(false)).Is(out access, out refusal))
            return refusal;

        var call = new GuardedCall(this, caller, access, _grid, devices, cancellationToken);
        if (await RequirementCheck.RefusalAsync(call, needs).ConfigureAwait(false) is { } denied)
        {
            return
                needs is Requirement.OnRequest { OrSeeResult: true } repeated
                && await RequestRules.ResultAsync(call, repeated.Document).ConfigureAwait(false) is TAnswer result
                ? result
                : denied;
        }

        var answer = rule is null ? operation.Call(_grid, arguments, cancellationToken) : rule(call, arguments);
        var outcome = await LimitRules.NarrowAsync(call, needs, await answer.ConfigureAwait(false)).ConfigureAwait(false);
        return outcome.Refusal is { } why && access.SeesAll
            ? await sites.NameSiteAsync(why, cancellationToken).ConfigureAwait(false)
            : outcome;
    }

    // Answers the caller's rights afterwards: another caller may have founded the grid first.
    private async Task<Outcome<Access>> FoundAsync(CancellationToken cancellationToken)
    {
        var rights = grains.GetGrain<IRightsGrain>(IGridGrain.Key);
        var founded = await GrainDoor
            .AskAsync<Nothing, Nothing>(() => rights.FoundAsync(caller.Uri, cancellationToken), done => done)
            .ConfigureAwait(false);
        return founded.Refusal ?? await AccessAsync(cancellationToken).ConfigureAwait(false);
    }

    /// <summary>The caller's rights at this moment.</summary>
    public Task<Outcome<Access>> AccessAsync(CancellationToken cancellationToken) =>
        GrainDoor.AskAsync<RightsInForce, Access>(
            async () => await view.GetAsync(cancellationToken).ConfigureAwait(false),
            inForce => new Access(inForce, RightsUnder(inForce), keys, name)
        );

    /// <summary>The same for one call. An administrator's rights come from the policies of the keys that it is about.</summary>
    public async Task<Outcome<Access>> AccessAsync(Requirement needs, CancellationToken cancellationToken)
    {
        var granted = await AccessAsync(cancellationToken).ConfigureAwait(false);
        if (caller.Role != CertificateRole.Admin || !granted.Is(out var access, out _))
            return granted;
        var own = await new AdminGrants(grains, _grid, caller, cancellationToken).ForAsync(needs, access.Rights).ConfigureAwait(false);
        return own.Then<Access>(its => new Access(access.InForce, its.Rights, keys, name) { OnlyKeys = its.Keys });
    }

    private CallerRights RightsUnder(RightsInForce inForce) =>
        inForce.Document?.For(caller, relay, hops) ?? (inForce.IsOpen ? CallerRights.Open(caller) : CallerRights.None(caller));
}
