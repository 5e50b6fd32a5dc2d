using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>One sender for each address, opened at its first use. Thread-safe.</summary>
internal sealed class AccountSenders(AgentCore core, RecentPayments recent, string directory)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<EthereumAddress, AccountSender> _senders = [];

    public ToldCounts Told { get; } = new(core.Time);

    public async Task<RpcResult<JsonNode?>> SendAsync(AccountCall call)
    {
        if (call.Transaction is { Draft: Eip4844Transaction, Blobs: null })
            return RpcError.BadParameters("a transaction of type 3 is sent with its 'blobs', 'commitments' and 'proofs'");
        if (!Of(call.Chain, call.Account.Address).Is(out var sender, out var refusal))
            return refusal;
        return (await sender.SendAsync(call)).Is(out var hash, out var error) ? RpcResult.Bytes(hash.AsSpan()) : error;
    }

    public Outcome<AccountSender> Of(AgentChain chain, EthereumAddress address)
    {
        lock (_lock)
        {
            if (_senders.TryGetValue(address, out var sender))
                return sender;
            if (!chain.Node.Is(out var node, out var refusal))
                return refusal;
            return SendJournal
                .Open(Path.Combine(directory, $"{chain.Id}-{address}"))
                .Then<AccountSender>(journal => _senders[address] = new AccountSender(core, node, address, journal, recent, Told));
        }
    }
}
