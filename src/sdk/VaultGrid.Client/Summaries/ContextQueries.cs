namespace VaultGrid.Client;

/// <summary>Asks a grid for the parts of a <see cref="ReadingContext"/>. A refusal only leaves a part out.</summary>
internal static class ContextQueries
{
    private const int HistoryPages = 4;

    public static async Task<List<ReadOnlyMemory<byte>>> InForceAsync(IVaultGrid grid, Request request, CancellationToken cancellationToken)
    {
        var found = new List<ReadOnlyMemory<byte>>();
        if (KeyOf(request) is { } key && await KeyPolicyAsync(grid, request, key, cancellationToken).ConfigureAwait(false) is { } policy)
            found.Add(policy);
        if (found is [var newest] && KeyPolicy.Parse(newest.Span).Is(out var later, out _) && IsUnderAnother(request, later))
            found.AddRange(await FormerAsync(grid, request, cancellationToken).ConfigureAwait(false));
        if (await CreationRecordAsync(grid, request, cancellationToken).ConfigureAwait(false) is { } record)
            found.Add(record);
        if (request is SignRequest || found.Exists(utf8 => Hash256.Of("policy", utf8.Span) == request.Policy))
            return found;

        var replaced = (request as ChangeMembershipRequest)?.Replaces;
        foreach (var site in SiteApprovals.SitesOf(request))
        {
            if (!(await grid.GetClusterRecordsAsync(site.Clusters[0], cancellationToken).ConfigureAwait(false)).Is(out var history, out _))
                continue;
            found.AddRange(
                history
                    .Policies.Concat(history.Records.Select(record => record.Document))
                    .Where(utf8 => Hash256.Of("policy", utf8.Span) == site.Policy || Hash256.Of("membership", utf8.Span) == replaced)
            );
        }

        if (
            request is ChangeRightsRequest
            && (await grid.GetRightsAsync(cancellationToken).ConfigureAwait(false)).Is(out var rights, out _)
            && rights.Document is { } document
        )
            found.Add(document);
        return found;
    }

    /// <summary>What comes with a request whose policy is not the one in force.</summary>
    public static async Task<IEnumerable<ReadOnlyMemory<byte>>> FormerAsync(
        IVaultGrid grid,
        Request request,
        CancellationToken cancellationToken
    )
    {
        var told = await grid.GetRequestAsync(request.Id, cancellationToken).ConfigureAwait(false);
        var sent = told.Is(out var status, out _) ? status.InForce : null;
        return (sent ?? []).Where(utf8 => Hash256.Of("policy", utf8.Span) == request.Policy);
    }

    /// <summary>The wallet's account for a request, if it is the one that the request has sign.</summary>
    public static async Task<WalletAccountStatus?> AccountAsync(IVaultGrid grid, SignRequest request, CancellationToken cancellationToken)
    {
        if (!(await grid.Wallet.FindPaymentAsync(request.Id, cancellationToken).ConfigureAwait(false)).Is(out var payment, out _))
            return null;
        var told = await grid.Wallet.GetAccountAsync(payment.Account, cancellationToken).ConfigureAwait(false);
        return told.Is(out var account, out _) && account.Key == request.Key && account.Path == request.Path.ToString() ? account : null;
    }

    public static async Task<PaidPayees?> PaidAsync(IVaultGrid grid, string account, RequestId asked, CancellationToken cancellationToken)
    {
        var paid = new HashSet<string>(StringComparer.Ordinal);
        var query = new PaymentQuery { State = PaymentStates.Final, Limit = PageQuery.LimitMax };
        for (var pages = 0; pages < HistoryPages; pages++)
        {
            if (!(await grid.Wallet.ListPaymentsAsync(account, query, cancellationToken).ConfigureAwait(false)).Is(out var page, out _))
                return null;
            paid.UnionWith(
                page.Items.Where(payment => payment.State == PaymentStates.Final && payment.RequestId != asked)
                    .Select(payment => payment.To)
            );
            if (page.Next is null)
                return new PaidPayees(paid, IsComplete: true);
            query = query with { After = page.Next };
        }

        return new PaidPayees(paid, IsComplete: false);
    }

    private static bool IsUnderAnother(Request request, KeyPolicy inForce) =>
        request is ChangePolicyRequest ? !inForce.Governs(request) : inForce.Keeps(request);

    // Requests about shares name their key by the hash of this record alone.
    private static async Task<ReadOnlyMemory<byte>?> CreationRecordAsync(
        IVaultGrid grid,
        Request request,
        CancellationToken cancellationToken
    )
    {
        if (request is not (RefreshKeyRequest or ReshareKeyRequest or RepairShareRequest or RestoreShareRequest))
            return null;
        var key = request.ExistingKey()!.Value;
        var told = await grid.SharedKeys.GetEvidenceAsync(key, cancellationToken).ConfigureAwait(false);
        return told.Then(evidence => CreationEvidence.In(evidence, key)).Is(out var creation, out _)
            ? creation.Record
            : default(ReadOnlyMemory<byte>?);
    }

    // Restored and imported keys bring their policies along, and alarms don't depend on one.
    private static Hash256? KeyOf(Request request) =>
        request is RestoreKeyRequest or RestoreSharedKeyRequest or ImportKeyRequest or ClearAlarmsRequest ? null : request.ExistingKey();

    private static async Task<ReadOnlyMemory<byte>?> KeyPolicyAsync(
        IVaultGrid grid,
        Request request,
        Hash256 key,
        CancellationToken cancellationToken
    )
    {
        foreach (var cluster in request.Clusters?.All ?? [request.Cluster])
        {
            var told = await grid.GetClusterAsync(cluster, cancellationToken).ConfigureAwait(false);
            var nodes = told.Is(out var status, out _) ? status.Nodes : [];
            if (
                nodes.SelectMany(node => node.Keys).FirstOrDefault(held => held.Key == key) is { } named
                && (await grid.GetKeyAsync(cluster, named.KeyId, cancellationToken).ConfigureAwait(false)).Is(out var found, out _)
            )
                return found.PolicyDocument;
        }

        var shared = await grid.SharedKeys.GetAsync(key, cancellationToken).ConfigureAwait(false);
        return shared.Is(out var known, out _) ? known.PolicyDocument : default(ReadOnlyMemory<byte>?);
    }
}
