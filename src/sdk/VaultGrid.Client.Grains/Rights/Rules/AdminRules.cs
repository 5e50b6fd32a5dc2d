using VaultGrid.Client.Operations;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Grains;

/// <summary>
/// What a caller with an administrator's certificate may do: read, approve and reject the requests whose policy lists them, and fetch their
/// renewed certificates. The grid's rights document has no part in it, so that no change of rights can keep administrators from deciding.
/// </summary>
internal sealed class AdminRules(GrainVaultGrid grid, CertificateIdentity admin, CancellationToken cancellation)
{
    private static readonly IOperation[] WithoutGrants =
    [
        RequestOperations.ListRequests,
        RequestOperations.GetRequest,
        RequestOperations.ApproveRequest,
        RequestOperations.RejectRequest,
        RequestOperations.WithdrawRequest,
        ExpiryOperations.GetCertificate,
        ExpiryOperations.ReportCertificates,
        ExpiryOperations.ListRevokedAdmins,
    ];

    /// <summary><paramref name="byGrants"/> checks the call like a client's, under <see cref="AdminGrants"/>.</summary>
    public async Task<Outcome<TAnswer>> SendAsync<TArguments, TAnswer>(
        Operation<TArguments, TAnswer> operation,
        TArguments arguments,
        Func<Task<Outcome<TAnswer>>> byGrants
    )
        where TArguments : notnull
        where TAnswer : notnull
    {
        if (!operation.IsOpenToAdmins)
            return Refused();
        if (ReferenceEquals(operation, FreezeOperations.FindFreezableKeys) && arguments is string named)
            return (await OwnKeysAsync(named).ConfigureAwait(false)).Then<TAnswer>(keys => (TAnswer)(object)keys);
        if (
            arguments is ValueTuple<ClusterId, Hash256, FreezeSubmission>(_, var frozen, _)
            && FreezeRules.IsFound(await OwnKeysAsync(frozen.ToString()).ConfigureAwait(false))
        )
            return await operation.Call(grid, arguments, cancellation).ConfigureAwait(false);
        if (!WithoutGrants.Contains(operation) || arguments is RequestQuery { Awaits: null })
            return await byGrants().ConfigureAwait(false);
        if (ReferenceEquals(operation, ExpiryOperations.GetCertificate) && arguments is Hash256 key)
            return (await OwnCertificateAsync(key).ConfigureAwait(false)).Then<TAnswer>(newest => (TAnswer)(object)newest);
        if (await RefusalAsync(arguments).ConfigureAwait(false) is { } denied)
            return denied;
        if (arguments is not RequestId id)
            return await operation.Call(grid, arguments, cancellation).ConfigureAwait(false);
        if (ReferenceEquals(operation, RequestOperations.WithdrawRequest))
            return (await FindAsync(id).ConfigureAwait(false)).Refusal
                ?? await operation.Call(grid, arguments, cancellation).ConfigureAwait(false);

        // A key's history is its administrators' to see, whichever policy a request had.
        var own = (await ReadAsync(id).ConfigureAwait(false)).Then<TAnswer>(status => (TAnswer)(object)status);
        return own.Refusal?.Code == RefusalCode.RequestUnknown && await byGrants().ConfigureAwait(false) is { Refusal: null } seen
            ? seen
            : own;
    }

    private async Task<Refusal?> RefusalAsync(object arguments) =>
        arguments switch
        {
            RequestQuery query when query.Awaits == admin.Uri => null,
            CertificateReport report when ExpiryRules.IsOwn(report, admin) => null,

            // Revocation lists are public.
            Done => null,

            // Reading it is the check.
            RequestId => null,

            // The caller has the request already, and nothing is stored or answered unless its policy lists who signed.
            ValueTuple<RequestId, RequestRejection>(_, { Request: not null }) => null,
            ValueTuple<RequestId, RequestRejection>(var id, _) => (await FindAsync(id).ConfigureAwait(false)).Refusal,
            ValueTuple<RequestId, RequestApproval>(var id, _) => (await FindAsync(id).ConfigureAwait(false)).Refusal,
            _ => Refused(),
        };

    // They can't ask for every account and record, so what helps to read the request comes with it.
    private async Task<Outcome<RequestStatus>> ReadAsync(RequestId id)
    {
        if (!(await FindAsync(id).ConfigureAwait(false)).Is(out var status, out var refusal))
            return refusal;
        var request = RequestDocument.Parse(status.Request!.Value.Span).Value.Request;
        var context = await ReadingContext.AskAsync(grid, request, cancellation).ConfigureAwait(false);
        if (status.State == "open")
            context = await context.WithWalletAsync(grid, request, cancellation).ConfigureAwait(false);
        return status with
        {
            InForce = context.InForce,
            Payer = context is { Account: { } account, Paid: { } paid } ? new(account, [.. paid.Addresses], paid.IsComplete) : null,
        };
    }

    private async Task<Outcome<NewestCertificate>> OwnCertificateAsync(Hash256 key)
    {
        var answer = await grid.GetCertificateAsync(key, admin.Uri, cancellation).ConfigureAwait(false);
        return answer.Refusal?.Code == RefusalCode.ResourceUnknown
            ? new Refusal(RefusalCode.CallerRefused, $"the grid knows no certificate of {admin.Uri} with this key")
            : answer;
    }

    private Task<Outcome<Page<FreezableKeyStatus>>> OwnKeysAsync(string key) => FreezeRules.FindAsync(grid, key, admin, cancellation);

    private Task<Outcome<RequestStatus>> FindAsync(RequestId id) => grid.GetRequestForAdminAsync(id, admin.Uri, cancellation);

    private Refusal Refused() =>
        new(
            RefusalCode.CallerRefused,
            $"the certificate of {admin.Uri} only lists (awaits), reads, approves and rejects their own requests, and looks after their own keys"
        );
}
