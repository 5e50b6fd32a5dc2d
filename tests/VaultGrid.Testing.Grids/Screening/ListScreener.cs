using System.Collections.Concurrent;
using VaultGrid.LocalGrid;

namespace VaultGrid.Testing;

/// <summary>The SDK's screener with a list in memory, and a connection of its own.</summary>
public sealed class ListScreener(VaultGridClient client, TlsIdentity identity) : IAsyncDisposable
{
    public const string Name = "screen";

    private readonly ConcurrentDictionary<string, ScreeningAnswer> _answers = new(StringComparer.OrdinalIgnoreCase);
    private (CancellationTokenSource Stop, Task Ended)? _running;

    public ListScreener(LocalVaultGrid grid, TlsIdentity identity)
        : this(grid.Connect(identity, retries: 2), identity) { }

    public VaultGridClient Client => client;

    /// <summary>All that it was asked, in order.</summary>
    public ConcurrentQueue<ScreeningItem> Asked { get; } = [];

    /// <summary>A certificate for a screener, with the right to see the first cluster.</summary>
    public static async Task<TlsIdentity> AdmitAsync(LocalVaultGrid grid, string name, CancellationToken cancellationToken)
    {
        await grid.Requests.GrantAsync([$"see to client/{name} on cluster 1"], cancellationToken);
        return grid.Ceremony.Client(name, claims: null);
    }

    public static string ReasonFor(string address) => $"<b>{address}</b> is listed";

    /// <summary>Answers the address, which it refuses from now on.</summary>
    public string List(string address) => Set(address, ScreeningAnswer.Refuse(ReasonFor(address)));

    /// <summary>Answers the address, on which it gives no verdict from now on.</summary>
    public string Ponder(string address) => Set(address, ScreeningAnswer.Later);

    public void Forget(string address) => _answers.TryRemove(address, out _);

    public void Start(WalletAccountStatus account) => Start(account.Clusters[0], account.Key!.Value);

    public void Start(ClusterId cluster, Hash256 key)
    {
        var (screener, stop) = (new Screener(Client, identity, cluster, key) { Time = TestClock.Current }, new CancellationTokenSource());
        _running = (stop, screener.RunAsync(JudgeAsync, _ => { }, stop.Token));
    }

    public async Task StopAsync()
    {
        if (_running is not var (stop, ended))
            return;
        _running = null;
        await stop.CancelAsync();
        await Xunit.Assert.ThrowsAnyAsync<OperationCanceledException>(() => ended);
        stop.Dispose();
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        Client.Dispose();
    }

    private string Set(string address, ScreeningAnswer answer)
    {
        _answers[address] = answer;
        return address;
    }

    private Task<ScreeningAnswer> JudgeAsync(ScreeningItem item, CancellationToken cancellationToken)
    {
        Asked.Enqueue(item);
        var answers = item.Sheet.Parties.Select(party => _answers.GetValueOrDefault(party)).OfType<ScreeningAnswer>();
        return Task.FromResult(answers.FirstOrDefault() ?? ScreeningAnswer.Clear());
    }
}
