using VaultGrid.Grains.Custodies;

namespace VaultGrid.Grains.Approvals;

/// <summary>
/// Requests that only gather approvals, while their signatures are made under other ids. Executing one looks at how far those have come.
/// </summary>
/// <remarks>
/// A batch that is signed item by item is one: signing it whole would also sign a payout that was cancelled. So is a request whose keepers
/// sign it with one nonce only: signed as it stands, it could be spent on a nonce that a later payment has taken.
/// </remarks>
internal sealed class IndirectSigning(RequestExecutors executors, RequestRecords records, IRequestPayments payments, TimeProvider time)
{
    // Never stored. Older silos recognise it by its wording; where they refuse without the facts, the wallet's poll finds the approvals.
    private static readonly Answer<RequestReport> LeftToWallet = new(
        null,
        new Refused(
            RefusalCode.ApprovalQuorum.Name(),
            "the wallet has this payment signed once it has its approvals; 'vaultgrid wallet status' says what it waits for"
        )
    )
    {
        Facts = new() { IsLeftToWallet = true },
    };

    public async ValueTask<bool> AppliesAsync(StoredRequest stored, RequestReport report, CancellationToken cancellationToken) =>
        KeepersOf(stored, report) is not null || await executors.SignsByItemAsync(stored.Request, cancellationToken);

    /// <summary>Closes the request, or says what it waits for. Returns null if it is to be carried out like any other.</summary>
    public async ValueTask<Answer<RequestReport>?> FollowAsync(
        StoredRequest stored,
        RequestReport report,
        CancellationToken cancellationToken
    )
    {
        if (await executors.SignsByItemAsync(stored.Request, cancellationToken))
            return await FollowBatchAsync(stored, report, cancellationToken);
        if (KeepersOf(stored, report) is not { } keepers)
            return null;
        if (!(await payments.UseOfAsync(stored.Id, cancellationToken)).Is(out var use, out var refusal))
            return refusal;
        return use switch
        {
            RequestUse.SignAsApproved => null,
            RequestUse.LeftToWallet => LeftToWallet,
            RequestUse.Signed => await CloseSignedAsync(stored, report, keepers.Nodes[0].Node),
            RequestUse.None => await CloseUnsignedAsync(stored, report, "no payment of the wallet waits for this request"),
            _ => throw new InvalidOperationException("An unlisted use."),
        };
    }

    private static NonceKeepers? KeepersOf(StoredRequest stored, RequestReport report) =>
        ReplacementDocument.Is(report.Request.Span) ? null : (stored.Request as SignRequest)?.Keepers;

    // Closes the request once every item is closed: as done if any was signed. Its approvals stay for replacements.
    private async Task<Answer<RequestReport>> FollowBatchAsync(
        StoredRequest stored,
        RequestReport report,
        CancellationToken cancellationToken
    )
    {
        var count = ((SigningSubject.Batch)((SignRequest)stored.Request).Subject).Count;
        NodeId? signer = null;
        for (var index = 0; index < count; index++)
        {
            var item = (await records.FindAsync(BatchItemDocument.IdOf(report.Hash, index), cancellationToken)).Report;
            if (item is not { State: not RequestState.Open } || item.Hash != report.Hash)
                return new Refusal(
                    RefusalCode.RequestAction,
                    $"the items of this batch are signed one by one, and item {index} is still open; a wallet's batch goes on by itself"
                );
            signer ??= item.Node;
        }

        return signer is { } node
            ? await CloseSignedAsync(stored, report, node)
            : await CloseUnsignedAsync(stored, report, "every item of the batch was withdrawn or refused");
    }

    private async Task<Answer<RequestReport>> CloseSignedAsync(StoredRequest stored, RequestReport report, NodeId signer) =>
        await stored.SaveAsync(RequestDecisions.Done(report, new Carried(signer, null, report.Key), time.GetUtcNow()));

    private async Task<Answer<RequestReport>> CloseUnsignedAsync(StoredRequest stored, RequestReport report, string why)
    {
        var refusal = new Refusal(RefusalCode.WalletConflict, why);
        await stored.SaveAsync(RequestDecisions.Refuse(report, refusal, time.GetUtcNow()));
        return refusal;
    }
}
