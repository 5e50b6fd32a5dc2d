using System.Globalization;
using System.Text;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>
/// Settles the one chain that transactions are signed for. Unless it is given, it is what the node named at first contact. That is kept
/// on disk, so a node that names another chain later is refused, also after a restart. Thread-safe.
/// </summary>
internal sealed class ChainPin(ChainOptions options, string directory, TimeProvider time, Action<string> log) : IDisposable
{
    private readonly SharedCall<Outcome<AgentChain>> _settling = new() { OnThreadPool = true };
    private volatile AgentChain? _chain;

    public async ValueTask<Outcome<AgentChain>> GetAsync(CancellationToken cancellationToken) =>
        _chain is { } chain ? chain : await _settling.RunAsync(SettleAsync, Freshness.InFlight).WaitAsync(cancellationToken);

    public void Dispose() => _chain?.Dispose();

    private async Task<Outcome<AgentChain>> SettleAsync()
    {
        if (_chain is { } settled)
            return settled;
        if (!(await FindIdAsync()).Is(out var id, out var refusal))
            return refusal;

        var source = options.ChainId is null ? ", which the blockchain node named at first contact; --chain-id sets it" : "";
        log($"ethereum: signing transactions for {EthereumChain.Label(id)}{source}");
        return _chain = new AgentChain(id, options, time);
    }

    private async Task<Outcome<ulong>> FindIdAsync()
    {
        if (options.Node is not { } node)
            return options.ChainId!.Value;

        // The address may hold an API key, so the file is named by its hash.
        var path = Path.Combine(directory, $"node-{Hash256.Sha256(Encoding.UTF8.GetBytes(node.Url!.AbsoluteUri))}");
        if (options.ChainId is null && File.Exists(path))
        {
            return
                ulong.TryParse(await File.ReadAllTextAsync(path), CultureInfo.InvariantCulture, out var kept)
                && kept is > 0 and <= EthereumChain.MaxNumber
                ? kept
                : new Refusal(RefusalCode.FileMalformed, $"{path} holds no chain id: start the agent with --chain-id");
        }

        var found = options.ChainId is { } given ? given : await EvmChain.AskChainIdAsync(node, time, CancellationToken.None);
        if (found.Is(out var id, out _))
        {
            DurableFile.CreateDirectory(directory);
            DurableFile.Write(path, id.ToString(CultureInfo.InvariantCulture));
        }

        return found;
    }
}
