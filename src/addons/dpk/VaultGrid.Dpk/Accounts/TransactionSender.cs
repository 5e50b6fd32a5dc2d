using System.Collections.Concurrent;

namespace VaultGrid.Dpk;

/// <summary>
/// Sends straight to the nodes, for accounts that the grid's wallet doesn't have. It keeps nothing on disk: the contract lets no call count
/// twice, so after a crash one reads the chain and goes on, and outbids what was left waiting.
/// </summary>
internal sealed class TransactionSender(EvmChain chain, ISigningAccount account) : ICallSender
{
    private const int Bids = 4;

    private readonly SemaphoreSlim _turn = new(1);
    private readonly ConcurrentDictionary<ulong, Done> _underWay = new();

    /// <summary>How long a transaction waits before its fee is raised.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(45);

    public Task<Outcome<Done>> SendAsync(EvmCall call, CancellationToken cancellationToken) =>
        SendAsync(
            nonce => chain.PrepareAsync(call with { From = account.Address }, nonce, cancellationToken: cancellationToken),
            cancellationToken
        );

    public async Task<Outcome<Done>> SendAsync(Func<ulong, Task<Outcome<PreparedTransaction>>> prepare, CancellationToken cancellationToken)
    {
        List<Hash256> versions = [];
        if (!(await BeginAsync(prepare, versions, cancellationToken)).Is(out var transaction, out var refusal))
            return refusal;
        var nonce = transaction.Nonce;
        try
        {
            for (var bid = 1; !await IsMinedAsync(nonce, cancellationToken); bid++)
            {
                if (bid == Bids)
                    return new Refusal(RefusalCode.ChainUnavailable, $"transaction {versions[^1]} is still in no block; try again later");

                // Where the higher fee is refused, the last one still stands.
                if (
                    (await chain.SpeedUpAsync(transaction, cancellationToken: cancellationToken)).Is(out var faster, out _)
                    && await OfferAsync(faster, versions, cancellationToken) is null
                )
                    transaction = faster;
            }

            return await chain.ConfirmAsync(versions, cancellationToken);
        }
        finally
        {
            _underWay.TryRemove(nonce, out _);
        }
    }

    public void Dispose() => _turn.Dispose();

    // One at a time until it is sent, so that a refusal leaves no gap among the nonces.
    private async Task<Outcome<EthereumTransaction>> BeginAsync(
        Func<ulong, Task<Outcome<PreparedTransaction>>> prepare,
        List<Hash256> versions,
        CancellationToken cancellationToken
    )
    {
        await _turn.WaitAsync(cancellationToken);
        try
        {
            // Before the chain is asked: what is mined in between would be in neither.
            var taken = _underWay.Keys;
            if (!(await chain.NonceAsync(account.Address, cancellationToken: cancellationToken)).Is(out var nonce, out var refusal))
                return refusal;
            while (taken.Contains(nonce))
                nonce++;
            if (!(await prepare(nonce)).Is(out var prepared, out refusal))
                return refusal;
            if (await OfferAsync(prepared.Transaction, versions, cancellationToken) is { } refused)
                return refused;
            _underWay[nonce] = default;
            return prepared.Transaction;
        }
        finally
        {
            _turn.Release();
        }
    }

    private async Task<Refusal?> OfferAsync(EthereumTransaction transaction, List<Hash256> versions, CancellationToken cancellationToken)
    {
        if (
            !(await account.SignAsync(transaction, cancellationToken))
                .Then(signature => EthereumTransaction.DecodeSigned(transaction.EncodeSigned(signature)))
                .Is(out var signed, out var refusal)
        )
            return refusal;
        versions.Add(signed.Hash);
        var answer = await chain.SendAsync(signed, cancellationToken);
        return answer.Verdict switch
        {
            SendVerdict.InsufficientFunds => new Refusal(RefusalCode.ChainFunds, $"{account.Address} can't pay for the transaction"),
            SendVerdict.Rejected => new Refusal(RefusalCode.ChainRefused, answer.Detail),
            _ => null,
        };
    }

    private async Task<bool> IsMinedAsync(ulong nonce, CancellationToken cancellationToken)
    {
        foreach (var pause in Waiting.Pauses(Patience))
        {
            if ((await chain.NonceAsync(account.Address, cancellationToken: cancellationToken)).Is(out var mined, out _) && mined > nonce)
                return true;
            await Task.Delay(pause, cancellationToken);
        }

        return false;
    }
}
