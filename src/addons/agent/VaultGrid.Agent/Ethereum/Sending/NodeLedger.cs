using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>
/// The nonces of an address that the wallet doesn't have. No counter runs ahead: a send takes the lowest nonce that neither the node nor
/// a record holds, so the next send fills any gap.
/// </summary>
internal sealed class NodeLedger(EvmChain node, EthereumAddress address, SendJournal journal, TimeProvider time) : INonceLedger
{
    private readonly SharedCall<Outcome<Counts>> _counts = new() { OnThreadPool = true };

    public string? Wallet => null;

    public Task<Outcome<ulong>> NextAsync(EthereumTransaction transaction, long since) => FirstFreeAsync([], since);

    /// <summary>The lowest nonce that neither the node, nor a record, nor somebody else holds.</summary>
    public async Task<Outcome<ulong>> FirstFreeAsync(IEnumerable<ulong> others, long since)
    {
        // Before the counts: a record that goes in between is mined, and in them.
        var held = journal.All.Where(record => record.HoldsNonce).SelectMany(NoncesOf).Concat(others).ToHashSet();
        if (!(await CountsSinceAsync(since)).Is(out var counts, out var refusal))
            return refusal;
        var nonce = counts.Pending;
        while (held.Contains(nonce))
            nonce++;
        return nonce;
    }

    // The record that the sender stores is the reservation. A wanted nonce may replace a transaction, as at any node.
    public async Task<Outcome<ulong>> ReserveAsync(
        string id,
        EthereumTransaction transaction,
        ulong? wanted,
        DateTimeOffset expires,
        long since
    )
    {
        if (wanted is not { } nonce)
            return await NextAsync(transaction, since);
        return (await CountsSinceAsync(since)).Then<ulong>(counts =>
            nonce >= counts.Mined
                ? nonce
                : new Refusal(RefusalCode.ChainRefused, $"nonce too low: {nonce} is used, and the next is {counts.Pending}")
        );
    }

    public Task ReleaseAsync(string id) => Task.CompletedTask;

    public async Task<Outcome<Standing>> FindAsync(SendRecord record, bool isNonceGiven, long since)
    {
        if (!(await CountsSinceAsync(since)).Is(out var counts, out var refusal))
            return refusal;
        var isHeld = journal.All.Exists(other => other.Id != record.Id && other.HoldsNonce && other.Nonce == record.Nonce);
        return isNonceGiven || (record.Nonce >= counts.Pending && !isHeld) ? new Standing.Open() : new Standing.Contested();
    }

    // Each record knows its rival.
    public Task<Hash256?> GuessUserAsync(ulong nonce) => Task.FromResult<Hash256?>(null);

    /// <summary>True if this is the nonce that the chain takes next.</summary>
    public async Task<bool> IsDueAsync(ulong? nonce, long since) =>
        (await CountsSinceAsync(since)).Is(out var counts, out _) && nonce == counts.Mined;

    public async Task<Outcome<Done>> OfferAsync(string id, SignedEthereumTransaction signed, BlobSidecar? blobs)
    {
        var answer = await node.SendAsync(signed, blobs, CancellationToken.None);
        if (answer.IsAccepted)
            return default(Done);

        // The node may have it after all, and no record holds its nonce.
        _counts.Invalidate();
        return answer.Verdict switch
        {
            SendVerdict.InsufficientFunds => new Refusal(RefusalCode.ChainFunds, answer.Detail),
            SendVerdict.Underpriced or SendVerdict.ReplacementUnderpriced => new Refusal(RefusalCode.ChainFee, answer.Detail),
            SendVerdict.Rejected => new Refusal(RefusalCode.ChainRefused, answer.Detail),
            _ => new Refusal(
                RefusalCode.ChainUnavailable,
                $"the blockchain node hasn't confirmed {signed.Hash} ({answer.Detail}): it may have been sent; repeat the same call, which pays once"
            ),
        };
    }

    /// <summary>Forgets answered sends that are mined, and offers those again that the node has lost.</summary>
    /// <returns>Why accepted sends can't be mined; null if nothing holds them up.</returns>
    public async Task<string?> FollowAsync(long since)
    {
        var sent = journal.All.FindAll(record => record is { Wallet: null, State: SendState.Accepted or SendState.Answered });
        if (sent.Count == 0 || !(await CountsSinceAsync(since)).Is(out var counts, out _))
            return null;
        foreach (var mined in sent.Where(record => record.State == SendState.Answered && record.Nonce < counts.Mined))
            journal.Remove(mined.Id);

        var next = counts.Pending;
        foreach (var lost in sent.Where(record => record.Nonce >= counts.Pending))
        {
            if (lost.Nonce > next && !sent.Exists(other => NoncesOf(other).Contains(next)))
                return $"nonce {lost.Nonce} waits for nonce {next}, which {WhoHas(next)}";
            if (lost.Offered.FirstOrDefault(signed => signed.Hash == lost.Hash) is not { Transaction: not Eip4844Transaction } whole)
                return $"the blockchain node has lost {lost.Hash} with nonce {lost.Nonce}: send it again with that 'nonce'";

            var answer = await node.SendAsync(whole, CancellationToken.None);
            if (!answer.IsAccepted && answer.Verdict != SendVerdict.Spent)
                return $"the blockchain node has lost {lost.Hash} with nonce {lost.Nonce}, and doesn't take it again ({answer.Detail})";
            next = lost.Nonce + 1;
        }

        return null;
    }

    // Nodes leave authorisations out of their pending count. The chain takes one only with the nonce that is next by then.
    private IEnumerable<ulong> NoncesOf(SendRecord record) =>
        record
            .Transaction.AuthorisedNoncesOf(address)
            .TakeWhile((nonce, place) => nonce == record.Nonce + 1 + (ulong)place)
            .Prepend(record.Nonce);

    private string WhoHas(ulong nonce) =>
        journal.All.Exists(record => record.Nonce == nonce && record.State == SendState.Filed)
            ? "a send has that awaits approval, or its repetition"
            : "the next send takes";

    private Task<Outcome<Counts>> CountsSinceAsync(long since) => _counts.RunAsync(CountAsync, Freshness.StartedSince(since, time));

    private async Task<Outcome<Counts>> CountAsync()
    {
        var (mined, pending) = (node.NonceAsync(address), node.NonceAsync(address, BlockTag.Pending));
        if (!(await mined).Is(out var inBlocks, out var refusal) || !(await pending).Is(out var withPool, out refusal))
            return refusal;
        return new Counts(inBlocks, Math.Max(inBlocks, withPool));
    }

    private sealed record Counts(ulong Mined, ulong Pending);
}
