using System.Collections.Frozen;
using VaultGrid.Client.Operations;

namespace VaultGrid.Client.Grains;

/// <summary>Carries an operation out in place of its <c>Call</c>, once its declared requirement is met.</summary>
internal delegate Task<Outcome<TAnswer>> OperationRule<TArguments, TAnswer>(GuardedCall call, TArguments arguments)
    where TAnswer : notnull;

/// <summary>The operations that need more than a check beforehand, mostly because the answer says whose it is.</summary>
internal static class OperationRules
{
    private static readonly FrozenDictionary<IOperation, Delegate> Rules = FrozenDictionary.ToFrozenDictionary([
        Narrowed(GridOperations.GetGrid, (access, grid) => access.Seen(grid)),
        Narrowed(ClusterOperations.GetCluster, (access, cluster) => access.Seen(cluster)),
        Narrowed(NodeOperations.GetNode, (access, node) => access.Seen(node)),
        Rule(RequestOperations.GetRequest, RequestRules.GetAsync),
        Checked(SessionOperations.GetSession, (call, session) => call.Access.SeeAsync(session, call.Cancellation)),
        Checked(SharedKeyOperations.GetCeremony, (call, ceremony) => call.Access.SeeAsync(ceremony, call.Cancellation)),
        Checked(WalletOperations.FindPayment, (call, payment) => AccountCheck.RefusalAsync(call, Right.See, payment.Account)),
        Checked(EventOperations.GetEvent, EventRules.RefusalAsync),
        Rule(EventOperations.ListEvents, EventRules.ListAsync),
        Rule(WebhookOperations.AddWebhook, (call, webhook) => new WebhookRules(call).AddAsync(webhook)),
        Rule(WebhookOperations.ListWebhooks, (call, _) => new WebhookRules(call).ListAsync()),
        Rule(WebhookOperations.GetWebhook, (call, name) => new WebhookRules(call).GetAsync(name)),
        Rule(WebhookOperations.RemoveWebhook, (call, name) => new WebhookRules(call).RemoveAsync(name)),
        Rule(WebhookOperations.TestWebhook, (call, name) => new WebhookRules(call).TestAsync(name)),
        Rule(WebhookOperations.EnableWebhook, (call, name) => new WebhookRules(call).EnableAsync(name)),
        Rule(WebhookOperations.RotateWebhookSecret, (call, asked) => new WebhookRules(call).RotateAsync(asked.Name, asked.Body)),
        Rule(WebhookOperations.ListWebhookTries, (call, asked) => new WebhookRules(call).ListTriesAsync(asked.Name, asked.Page)),
        Rule(WebhookOperations.ResendToWebhook, (call, asked) => new WebhookRules(call).ResendAsync(asked.Name, asked.Body)),
        Rule(RequestOperations.ListRequests, RequestRules.ListAsync),
        Rule(ClusterKeyOperations.ListKeys, (call, listing) => ListingRules.KeysAsync(call, listing.Cluster, listing.Page)),
        Rule(SharedKeyOperations.ListSharedKeys, ListingRules.SharedKeysAsync),
        Rule(WalletOperations.ListWalletAccounts, ListingRules.AccountsAsync),
        Rule(WalletOperations.SendPayment, (call, asked) => ReturnRules.SendAsync(call, asked.Account, asked.Body)),
        Rule(WalletOperations.CancelPayment, (call, asked) => ReturnRules.CancelAsync(call, asked.Account, asked.Payment, asked.Body)),
        Rule(FreezeOperations.FreezeKey, (call, asked) => FreezeRules.FreezeAsync(call, asked.Cluster, asked.Key, asked.Body)),
        Rule(FreezeOperations.FindFreezableKeys, (call, key) => FreezeRules.FindAsync(call, key)),
        Rule(NodeOperations.CertifyNode, (call, arguments) => AuthorityRules.CertifyAsync(call, arguments.Node, arguments.Body)),
        Rule(StatementOperations.GetNodeState, (call, asked) => StatementRules.StateAsync(call, asked.Node, asked.Query)),
        Rule(AuthorityOperations.PublishAuthorities, AuthorityRules.PublishAsync),
        Rule(SafetyOperations.ListKeySafety, SafetyRules.ListAsync),
        Rule(SafetyOperations.ListKeyLimits, LimitRules.ListAsync),
        Rule(ExpiryOperations.ListExpiries, ExpiryRules.ListAsync),
        Rule(ExpiryOperations.ReportCertificates, ExpiryRules.ReportAsync),
        Rule(ExpiryOperations.GetCertificate, ExpiryRules.GetAsync),
        Rule(NodeOperations.GetChecks, (call, _) => CheckRules.GetAsync(call)),
        Rule(GridOperations.GetRights, (call, _) => RightsAsync(call)),
        Rule(DeviceOperations.RegisterDevice, RegisterDeviceAsync),
    ]);

    public static OperationRule<TArguments, TAnswer>? Of<TArguments, TAnswer>(Operation<TArguments, TAnswer> operation)
        where TArguments : notnull
        where TAnswer : notnull => (OperationRule<TArguments, TAnswer>?)Rules.GetValueOrDefault(operation);

    private static KeyValuePair<IOperation, Delegate> Rule<TArguments, TAnswer>(
        Operation<TArguments, TAnswer> operation,
        OperationRule<TArguments, TAnswer> rule
    )
        where TArguments : notnull
        where TAnswer : notnull => new(operation, rule);

    /// <summary>Removes from the answer what the caller doesn't see.</summary>
    private static KeyValuePair<IOperation, Delegate> Narrowed<TArguments, TAnswer>(
        Operation<TArguments, TAnswer> operation,
        Func<Access, TAnswer, TAnswer> narrow
    )
        where TArguments : notnull
        where TAnswer : notnull => Rule(operation, async (call, arguments) =>
        {
            var answer = await operation.Call(call.Grid, arguments, call.Cancellation).ConfigureAwait(false);
            return answer.Then<TAnswer>(whole => narrow(call.Access, whole));
        });

    /// <summary>Reads first, and hands the answer out unless a check refuses it. For operations that change nothing.</summary>
    private static KeyValuePair<IOperation, Delegate> Checked<TArguments, TAnswer>(
        Operation<TArguments, TAnswer> operation,
        Func<GuardedCall, TAnswer, ValueTask<Refusal?>> check
    )
        where TArguments : notnull
        where TAnswer : notnull => Rule(operation, async (call, arguments) =>
        {
            var answer = await operation.Call(call.Grid, arguments, call.Cancellation).ConfigureAwait(false);
            return answer.Is(out var value, out _) && await check(call, value).ConfigureAwait(false) is { } denied ? denied : answer;
        });

    private static async Task<Outcome<RightsStatus>> RightsAsync(GuardedCall call)
    {
        var inForce = call.Access.InForce;
        if ((inForce.Substitute ?? inForce.Document?.Approving) is { } approving)
            return RightsMapping.Status(call.Access, approving);
        var answer = await call.Grid.GetGridAsync(call.Cancellation).ConfigureAwait(false);
        return answer.Then(grid => RightsMapping.Status(call.Access, grid.Clusters is [var first, ..] ? first.Cluster : null));
    }

    // Devices are registered by a key manager beside the grains.
    private static Task<Outcome<DeviceRegistrationStatus>> RegisterDeviceAsync(GuardedCall call, DeviceRegistration registration) =>
        call.Devices?.RegisterDeviceAsync(registration, call.Cancellation)
        ?? DeviceOperations.RegisterDevice.Call(call.Grid, registration, call.Cancellation);
}
