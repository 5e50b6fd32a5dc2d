using System.Collections.Concurrent;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>
/// The accounts' wallets on one node. Bitcoin Core has only a few threads for calls, and loading or searching holds one until it ends.
/// So wallets take turns, or a handful of new accounts would silence the node for all others.
/// </summary>
internal sealed class NodeWallets(RpcNode node, ChainSettings settings, TimeProvider time)
{
    private readonly ConcurrentDictionary<string, NodeWallet> _wallets = new();

    public RpcNode Node => node;

    public ChainSettings Settings => settings;

    public TimeProvider Time => time;

    public SerialQueue Loads { get; } = new();

    public SerialQueue Searches { get; } = new();

    public NodeWallet Named(string name) => _wallets.GetOrAdd(name, _ => new NodeWallet(name, this));
}

/// <summary>Runs tasks one after the other, in the order in which they come.</summary>
internal sealed class SerialQueue
{
    private Task _last = Task.CompletedTask;

    public async Task RunAsync(Func<Task> work)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await Interlocked.Exchange(ref _last, done.Task);
        try
        {
            await work();
        }
        finally
        {
            done.SetResult();
        }
    }
}
