using VaultGrid.Grains.SharedKeys;

namespace VaultGrid.Grains.Approvals;

/// <content>
/// Batches whose items are signed one by one, each under an id of its own. The batch's request only gathers their approvals: signing it
/// whole would also sign a payout that was cancelled.
/// </content>
internal sealed partial class RequestHandling
{
    // Only digests of a copied key are signed in one call.
    private async ValueTask<bool> IsSignedByItemAsync(CancellationToken cancellationToken)
    {
        if (Document.Request is not SignRequest { Subject: SigningSubject.Batch batch } request)
            return false;
        if (batch.Algorithm != SigningAlgorithm.EcdsaSecp256k1 || request.Clusters is not null)
            return true;
        return !desk.Unshared.Contains(request.Key) && await SharedKeyExecution.TakesAsync(desk.Grains, request, cancellationToken);
    }

    // Closes the request once every item is closed: as done if any was signed. Its approvals stay for replacements.
    private async Task<Answer<RequestReport>> CloseBatchAsync(RequestReport report, CancellationToken cancellationToken)
    {
        var count = ((SigningSubject.Batch)((SignRequest)Document.Request).Subject).Count;
        NodeId? signer = null;
        for (var index = 0; index < count; index++)
        {
            var item = (await desk.Records.FindAsync(BatchItemDocument.IdOf(report.Hash, index), cancellationToken)).Report;
            if (item is not { State: not RequestState.Open } || item.Hash != report.Hash)
                return new Refusal(
                    RefusalCode.RequestAction,
                    $"the items of this batch are signed one by one, and item {index} is still open; a wallet's batch goes on by itself"
                );
            signer ??= item.Node;
        }

        if (signer is { } node)
        {
            await PersistAsync(report = RequestDecisions.Done(report, new Carried(node, null, report.Key), Now));
            return report;
        }

        var unsigned = new Refusal(RefusalCode.WalletConflict, "every item of the batch was withdrawn or refused");
        await PersistAsync(RequestDecisions.Refuse(report, unsigned, Now));
        return unsigned;
    }
}
