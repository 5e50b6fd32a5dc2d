using System.Globalization;
using System.Text;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>
/// Settles the one chain that transactions are signed for. Unless it is given, it is what the node named at first contact. That is kept
/// on disk, so a node that names another chain later is refused, also after a restart. Thread-safe.
/// </summary>
internal sealed class ChainPin : IDisposable
{
    private readonly EthereumOptions _options;
    private readonly string _directory;
    private readonly TimeProvider _time;
    private readonly Action<string> _log;
    private readonly SharedAnswer<Outcome<AgentChain>> _settling;
    private volatile AgentChain? _chain;

    public ChainPin(EthereumOptions options, string directory, TimeProvider time, Action<string> log)
    {
        (_options, _directory, _time, _log) = (options, directory, time, log);
        _settling = new(SettleAsync, time);
    }

    public async ValueTask<Outcome<AgentChain>> GetAsync(CancellationToken cancellationToken) =>
        _chain is { } chain ? chain : await _settling.GetAsync(TimeSpan.Zero).WaitAsync(cancellationToken);

    public void Dispose() => _chain?.Dispose();

    private async Task<Outcome<AgentChain>> SettleAsync()
    {
        if (_chain is { } settled)
            return settled;
        if (!(await FindIdAsync()).Is(out var id, out var refusal))
            return refusal;

        var source = _options.ChainId is null ? ", which the blockchain node named at first contact; --chain-id sets it" : "";
        _log($"ethereum: signing transactions for {EthereumChain.Label(id)}{source}");
        return _chain = new AgentChain(id, _options, _time);
    }

    private async Task<Outcome<ulong>> FindIdAsync()
    {
        if (_options.Node is not { } node)
            return _options.ChainId!.Value;

        // The address may hold an API key, so the file is named by its hash.
        var path = Path.Combine(_directory, $"node-{Hash256.Sha256(Encoding.UTF8.GetBytes(node.Url!.AbsoluteUri))}");
        if (_options.ChainId is null && File.Exists(path))
        {
            return
                ulong.TryParse(await File.ReadAllTextAsync(path), CultureInfo.InvariantCulture, out var kept)
                && kept is > 0 and <= EthereumChain.MaxNumber
                ? kept
                : new Refusal(RefusalCode.FileMalformed, $"{path} holds no chain id: start the agent with --chain-id");
        }

        var found = _options.ChainId is { } given ? given : await EvmChain.AskChainIdAsync(node, _time, CancellationToken.None);
        if (found.Is(out var id, out _))
        {
            DurableFile.CreateDirectory(_directory);
            DurableFile.Write(path, id.ToString(CultureInfo.InvariantCulture));
        }

        return found;
    }
}
