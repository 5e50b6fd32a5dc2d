using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>Keeps the filed sends of one address from holding up the others when nobody repeats their calls.</summary>
/// <remarks>
/// None changes its nonce, and each is remembered. So a repetition still pays once, whatever the grid has said of the request.
/// </remarks>
internal sealed class UnattendedSends(
    AgentCore core,
    EthereumAddress address,
    SendJournal journal,
    SendCallers callers,
    RecentPayments recent,
    Func<SendRecord, INonceLedger> ledgerOf
)
{
    // The sends with the lowest nonces hold up the others.
    private const int MaxWatched = 16;

    private static readonly TimeSpan BetweenLooks = TimeSpan.FromSeconds(10);

    private long _looked;

    /// <summary>Asks the grid about the requests, if that is due. It needs no turn of the account.</summary>
    public async Task<List<(SendRecord Record, RequestStatus Request)>> LookAsync(CancellationToken cancellationToken)
    {
        List<(SendRecord, RequestStatus)> seen = [];
        if (core.Time.GetElapsedTime(_looked) < BetweenLooks)
            return seen;
        _looked = core.Time.GetTimestamp();
        foreach (var record in journal.Filed.Take(MaxWatched))
        {
            if (await core.Waits.LookAsync(record.Filed.Id, cancellationToken) is { } request)
                seen.Add((record, request));
        }

        return seen;
    }

    /// <summary>Acts on what was seen, unless the send has changed since. In the account's turn.</summary>
    public async Task SettleAsync(SendRecord record, RequestStatus request, AgentKey key)
    {
        if (!journal.Filed.Exists(filed => ReferenceEquals(filed, record)))
            return;
        if (request.Refusal?.Code == RefusalCode.RequestRejected.Name())
        {
            await FreeAsync(record.RejectedAt(core.Time.GetUtcNow()), "is rejected");
        }
        else if (IsUntouched(request))
        {
            // The wallet's other payments can fill the gap, and the agent's can't.
            if (callers.HasHungUp(record) && !(await BehindAsync(record)).TrueForAll(IsOfAgent))
                await GiveWayAsync(record);
        }
        else if (!callers.IsAwaited(record))
        {
            // A caller that got an error may have paid in another way, so it keeps the choice while that harms nobody.
            if (callers.HasHungUp(record) || (await BehindAsync(record)).Count > 0)
                await SendIfApprovedAsync(record, key);
        }
    }

    /// <summary>Frees the first nonce that a caller has hung up on, for a send that needs nobody. In the account's turn.</summary>
    public async Task MakeWayAsync(SendAttempt attempt)
    {
        if (journal.Filed.Find(callers.HasHungUp) is not { } record || !await attempt.NeedsNobodyAsync())
            return;
        if (await core.Waits.LookAsync(record.Filed.Id, CancellationToken.None) is { } request && IsUntouched(request))
            await GiveWayAsync(record);
    }

    private static bool IsUntouched(RequestStatus request) => request is { Approvals: 0, State: not "done" };

    private static bool IsOfAgent(string id) => id.StartsWith(SendRecord.IdPrefix, StringComparison.Ordinal);

    private async Task<List<string>> BehindAsync(SendRecord record) =>
        ledgerOf(record) is WalletLedger wallet
            ? await wallet.SignedBehindAsync(record.Nonce)
            : [.. journal.All.Where(other => other.Nonce > record.Nonce && other.Hash is not null).Select(other => other.Id)];

    private Task GiveWayAsync(SendRecord record) => FreeAsync(record with { State = SendState.Unconfirmed }, "is abandoned");

    private async Task FreeAsync(SendRecord ended, string why)
    {
        journal.Store(ended);
        await ledgerOf(ended).ReleaseAsync(ended.Id);
        core.Log($"ethereum: request {ended.Filed.Id} {why}, and nonce {ended.Nonce} of {address} is free");
    }

    private async Task SendIfApprovedAsync(SendRecord record, AgentKey key)
    {
        // Only the caller has the blobs.
        if (record.Transaction is Eip4844Transaction)
            return;

        // What was cancelled or replaced meanwhile must not be signed.
        var ledger = ledgerOf(record);
        var found = await ledger.FindAsync(record, isNonceGiven: false, core.Time.GetTimestamp());
        if (!found.Is(out var standing, out _) || standing is not Standing.Open)
            return;
        var resumed = await key.Handle.ResumeAsync(record.Request, CancellationToken.None);
        if (!resumed.Is(out var result, out _) || result is not SignResult.Signed)
            return;

        var signed = SendAttempt.SignedOf(result);
        var offered = journal.Store(record.WithOffer(signed) with { Expires = core.Time.GetUtcNow() + SendAttempt.Day });
        if ((await ledger.OfferAsync(offered.Id, signed, blobs: null)).Refusal is { } refusal)
        {
            core.Log($"ethereum: request {record.Filed.Id} is approved, and can't be sent: {refusal.Detail}");
            return;
        }

        journal.Accept(offered, signed.Hash);
        recent.Note(offered, signed.Hash);
        core.Log($"ethereum: request {record.Filed.Id} is approved, and sent without its caller as {signed.Hash}");
    }
}
