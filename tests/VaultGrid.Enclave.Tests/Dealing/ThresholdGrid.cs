namespace VaultGrid.Enclave.Tests;

/// <summary>Several clusters of enclaves in this process, all members; the nodes of a cluster are numbered from 1.</summary>
internal sealed class ThresholdGrid : IAsyncDisposable
{
    private readonly Dictionary<string, TestStore> _stores = [];
    private readonly Dictionary<string, TestNode> _nodes = [];
    private readonly int _nodesPerCluster;
    private readonly bool _witnesses;

    public ThresholdGrid(int clusters, int nodesPerCluster = 1, bool witnesses = false)
    {
        (Clusters, _nodesPerCluster, _witnesses) = (clusters, nodesPerCluster, witnesses);
        Grid = new TestGrid(Time.GetUtcNow().AddDays(-1), clusters: clusters) { Now = Time.GetUtcNow() };
    }

    public ManualTime Time { get; } = new();

    public TestGrid Grid { get; }

    public int Clusters { get; }

    /// <summary>A node such as 1/1.</summary>
    public TestNode this[string id] => _nodes[id];

    /// <summary>The first node of a cluster.</summary>
    public TestNode First(int cluster) => _nodes[$"{cluster}/1"];

    public TestStore Store(string id) => _stores[id];

    public async Task StartAsync()
    {
        foreach (var cluster in Enumerable.Range(1, Clusters))
        {
            string[] ids = [.. Enumerable.Range(1, _nodesPerCluster).Select(index => $"{cluster}/{index}")];
            foreach (var id in ids)
            {
                _stores[id] = new TestStore(Time) { Witnesses = _witnesses };
                _nodes[id] = _stores[id].Start(Grid, id);
                if (_witnesses)
                    _nodes[id] = new TestNode(Grid, _nodes[id].Id, new CourierPort(() => _stores[id].Core!, () => CarryAsync(id)));
                await _nodes[id].CertifyAsync();
            }

            // Witnesses of the first step are certified before.
            var membership = TestGrid.Membership(
                [.. Enumerable.Range(1, _nodesPerCluster).Select(index => (uint)index)],
                cluster: (uint)cluster
            );
            var change = Grid.Approved(Grid.ChangeMembership(membership, cluster: (uint)cluster), membership.ToUtf8());
            foreach (var id in ids)
                await _nodes[id].AskAsync(change);
        }
    }

    /// <summary>Where nodes are each other's witnesses: whether anybody carries what they say.</summary>
    public void CarryWords(bool isCarried)
    {
        foreach (var node in _nodes.Values)
            ((CourierPort)node.Port).Carries = isCarried;
    }

    /// <summary>Stops an enclave and starts it again from its store.</summary>
    public void Restart(string id)
    {
        _stores[id].Stop();
        _nodes[id] = _stores[id].Start(Grid, id);
    }

    /// <summary>The same, with a probe that is called at each step of a save from then on.</summary>
    public void Restart(string id, Action<SaveStep>? probe)
    {
        _stores[id].Stop();
        _stores[id].Probe = null;
        Action<SaveStep>? armed = null;
        _stores[id].Probe = step => armed?.Invoke(step);
        _nodes[id] = _stores[id].Start(Grid, id);
        armed = probe;
    }

    /// <summary>A fresh enclave in the place of one whose disk died: a new D key under the same name.</summary>
    public async Task ReplaceAsync(string id)
    {
        _stores[id].Dispose();
        _stores[id] = new TestStore(Time);
        _nodes[id] = _stores[id].Start(Grid, id);
        await _nodes[id]
            .JoinClusterAsync(
                TestGrid.Membership(
                    [.. Enumerable.Range(1, _nodesPerCluster).Select(index => (uint)index)],
                    cluster: NodeId.Parse(id).Cluster.Number
                )
            );
    }

    // The request to all others of the cluster, their words back.
    private async Task<WitnessNeed> CarryAsync(string id)
    {
        var need = await AskAsync(id, new WitnessesCall([]));
        if (need.Request is null)
            return need;
        var words = new List<SignedStatement>();
        foreach (var other in _stores.Keys.Where(other => other != id && NodeId.Parse(other).Cluster == NodeId.Parse(id).Cluster))
            words.Add(await AskAsync(other, new WitnessCall(need.Request)));
        return await AskAsync(id, new WitnessesCall(words));
    }

    private async Task<T> AskAsync<T>(string id, EnclaveCall<T> call)
        where T : notnull => (await new CorePort(_stores[id].Core!).AskAsync(call, TestContext.Current.CancellationToken)).Value;

    /// <summary>Deals a key to all clusters.</summary>
    public async Task<TestDeal> DealAsync(int threshold, string name = "shared", Func<string, KeyPolicy>? policy = null)
    {
        var deal = await TestDeal.DrawAsync(Grid, [.. Enumerable.Range(1, Clusters).Select(First)], threshold, name, policy: policy);
        foreach (var cluster in Enumerable.Range(1, Clusters))
            await First(cluster).AskAsync(deal.Import(new ClusterId((uint)cluster)));
        return deal;
    }

    /// <summary>The same as a <see cref="PlantedKey"/>.</summary>
    public async Task<TestDeal> PlantAsync(int threshold, Func<string, KeyPolicy>? policy = null)
    {
        var deal = await TestDeal.DrawAsync(Grid, [.. Enumerable.Range(1, Clusters).Select(First)], threshold, policy: policy);
        foreach (var cluster in Enumerable.Range(1, Clusters))
            PlantedKey.Into(First(cluster), deal);
        return deal;
    }

    public ValueTask DisposeAsync()
    {
        foreach (var store in _stores.Values)
            store.Dispose();
        return ValueTask.CompletedTask;
    }
}
