using VaultGrid.Model.Certificates;

namespace VaultGrid.Simulation;

/// <summary>The sites and their people, and what the operator knows of the machines without asking the grid.</summary>
internal sealed class Estate
{
    public Estate(World world, Setup setup)
    {
        var (sites, nodes) = (setup.Sites, setup.NodesPerSite);
        (Setup, Troubles) = (setup, new Troubles(world));
        (World, Admins, Judge) = (world, new Administrators(world, sites), new KeyJudge(world));
        Sites = [.. Enumerable.Range(1, sites).Select(number => NewSite(new ClusterId((uint)number), nodes))];
        Enclaves = [.. Sites.SelectMany(site => site.Enclaves)];
        Lost = [.. Enclaves];
        foreach (var enclave in Enclaves)
            enclave.Crashed += () => Troubles.Crashes.Add(world.Now);
        if (setup.Has(Feature.SlowPolls))
            PollSlowly();
        foreach (var site in Sites.Where(_ => sites > 1))
            site.Configure += services => JoinedSites.Attach(services, site.Relay, Sites.Select(each => each.Relay));
    }

    /// <summary>The home site's database goes back to a copy of this time, or is emptied.</summary>
    public event Action<TimeSpan?>? HomeForgets;

    public World World { get; }

    public Setup Setup { get; }

    public Troubles Troubles { get; }

    public Administrators Admins { get; }

    public KeyJudge Judge { get; }

    public IReadOnlyList<Site> Sites { get; }

    public Site Home => Sites[0];

    public IReadOnlyList<SimulatedEnclave> Enclaves { get; }

    /// <summary>Always the same node, since f is 1.</summary>
    public SimulatedEnclave Liar => World.Dice.For("liar").Of(Enclaves);

    /// <summary>The nodes that wait for a new machine. At first all do.</summary>
    public HashSet<SimulatedEnclave> Lost { get; }

    /// <summary>The device key that the operator has last certified for each node.</summary>
    public Dictionary<NodeId, Hash256> Devices { get; } = [];

    /// <summary>How often clients have needed new pins: after a cluster began with no member left, or a restore lost a policy.</summary>
    public int PinResets { get; set; }

    /// <summary>When machines have taken a lost one's place.</summary>
    public List<TimeSpan> Replacements { get; } = [];

    public int Replaced => Replacements.Count;

    /// <summary>When holders were to leave, by a resharing or by the restore of a cluster key.</summary>
    public List<TimeSpan> HolderChanges { get; } = [];

    /// <summary>How often administrators let a node go on from an older disk.</summary>
    public int NodesRestored { get; set; }

    /// <summary>True once a machine that held the key may be gone for good.</summary>
    public bool HasFormerHolders => Replaced + HolderChanges.Count + Judge.Restores > 0;

    /// <summary>When the mishaps end, no new machine is at hand at first.</summary>
    public bool AwaitsSpare { get; set; }

    /// <summary>A database has gone back, or was lost.</summary>
    public bool HasForgotten => TimesForgotten > 0;

    public int TimesForgotten { get; private set; }

    public void OnForgetting(Site site, TimeSpan? copied)
    {
        TimesForgotten++;
        if (site == Home)
            HomeForgets?.Invoke(copied);
    }

    public Site SiteOf(NodeId node) => Sites.Single(site => site.Cluster == node.Cluster);

    public NamedDevices DevicesOf(IEnumerable<NodeId> nodes) => NamedDevices.Of(nodes.Select(node => Devices[node]));

    /// <summary>A verifier that has pinned only the administrators.</summary>
    public GridVerifier NewVerifier(IVaultGrid grid)
    {
        var trusted = TrustedAuthorities.Of(Admins.Authorities, World.Clock.GetUtcNow()).Value;
        return new GridVerifier(grid, new GridPins(PinSet.Of(Admins.Papers.AdminPolicy.Hash())), new(trusted), World.Clock);
    }

    public async Task<SignedStatement> SessionKeyAsync(NodeId node)
    {
        var said = await SiteOf(node).Grid.Trusts.GetSessionKeyAsync(node, default).OrSetback();
        return new SignedStatement(said.Statement, said.Certificate, said.Signature);
    }

    public async Task EndAsync()
    {
        foreach (var site in Sites)
            await site.EndAsync();
        foreach (var enclave in Enclaves)
            enclave.Kill();
    }

    private void PollSlowly()
    {
        foreach (var (name, seconds) in new[] { ("CheckEvery", 15), ("SharedKeys:TendEvery", 20) })
            Home.Settings[$"VaultGrid:Grains:{name}"] = TimeSpan.FromSeconds(seconds * World.Dice.For(name).Between(1, 2)).ToString();
    }

    private Site NewSite(ClusterId cluster, int nodes)
    {
        var enclaves =
            from index in Enumerable.Range(1, nodes)
            let disk = World.Folder.CreateSubdirectory($"node-{cluster}-{index}")
            select new SimulatedEnclave(World, new NodeId(cluster, (uint)index), disk) { Nonces = Judge, Watcher = Judge.See };

        // A full pool of presignatures would be most of a life's cost.
        return new Site(World, cluster, [.. enclaves]) { Settings = { ["VaultGrid:Grains:SharedKeys:Pool"] = "1" } };
    }
}
