using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>
/// Hands out an address's nonces and gets its transactions to the chain: the wallet, or else the agent with its node. A parameter
/// <c>since</c> is the timestamp at which the call arrived; what a node said before it is too old.
/// </summary>
internal interface INonceLedger
{
    /// <summary>The wallet's account; null for the agent's own ledger.</summary>
    string? Wallet { get; }

    /// <summary>The nonce that a transaction would get now.</summary>
    Task<Outcome<ulong>> NextAsync(EthereumTransaction transaction, long since);

    /// <summary>Takes the wanted nonce for a send, or the first that is free.</summary>
    Task<Outcome<ulong>> ReserveAsync(string id, EthereumTransaction transaction, ulong? wanted, DateTimeOffset expires, long since);

    /// <summary>Gives the nonce of a send back, unless the ledger has its signed transaction.</summary>
    Task ReleaseAsync(string id);

    /// <summary>Where a send stands whose nonce is in no block.</summary>
    Task<Outcome<Standing>> FindAsync(SendRecord record, bool isNonceGiven, long since);

    /// <summary>The transaction that the ledger has for a nonce, if it knows one. Only the node can confirm it.</summary>
    Task<Hash256?> GuessUserAsync(ulong nonce);

    /// <summary>Hands a signed transaction over. <c>chain.fee</c> and <c>chain.refused</c> mean that these bytes are of no use.</summary>
    Task<Outcome<Done>> OfferAsync(string id, SignedEthereumTransaction signed, BlobSidecar? blobs);
}

/// <summary>Where an earlier send stands.</summary>
internal abstract record Standing
{
    private Standing() { }

    /// <summary>Its nonce is still there for it.</summary>
    public sealed record Open : Standing;

    /// <summary>The ledger has given its nonce back, so it must reserve that again.</summary>
    public sealed record Released : Standing;

    /// <summary>Another transaction waits with its nonce. Either may be mined.</summary>
    public sealed record Contested : Standing;

    /// <summary>A block has another transaction with its nonce, so it has not paid and never will. No ledger's word shows that.</summary>
    public sealed record Void : Standing;

    /// <summary>The ledger or the chain has it.</summary>
    public sealed record Taken(Hash256 Hash) : Standing;
}
