using System.Text.Json.Nodes;
using VaultGrid.Client.Secrets;
using VaultGrid.Model.Certificates;

namespace VaultGrid.LocalGrid;

/// <content>The way from nothing to a grid that signs, step by step.</content>
public sealed partial class LocalVaultGrid
{
    /// <summary>Starts every process and waits until the relay answers.</summary>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (_options.Chain is { } chain)
            await StartChainAsync(chain, cancellationToken).ConfigureAwait(false);
        Say($"starting {Nodes.Count} enclave processes, the silo and its relay");
        OpenClient();
        await Task.WhenAll([
                StartSiloAsync(cancellationToken),
                .. Nodes.Select(node => node.StartAsync(_options.StepTimeout, cancellationToken)),
            ])
            .ConfigureAwait(false);
    }

    /// <summary>Provisions every node and installs its certificate, from the node's own request.</summary>
    public async Task CertifyAsync(CancellationToken cancellationToken)
    {
        Say("provisioning and certifying the nodes");
        await Task.WhenAll(Nodes.Select(node => CertifyAsync(node.Id, cancellationToken))).ConfigureAwait(false);
    }

    /// <summary>Provisions one node and installs its certificate.</summary>
    public async Task CertifyAsync(NodeId node, CancellationToken cancellationToken)
    {
        var provisioning = new NodeProvisioning(
            "p256",
            Ceremony.Trusted().RootsToBytes(),
            [Ceremony.AdminsPolicy.ToUtf8()],
            _options.EnclaveProgram is null ? _options.Adapter.ToString().ToLowerInvariant() : null
        );
        var request = Steps.Done(
            await Client.ProvisionNodeAsync(node, provisioning, cancellationToken).ConfigureAwait(false),
            $"provisioning node {node}"
        );
        if (Steps.Done(DeviceRequest.Parse(request.Request.Span), $"the request of node {node}").Key.Hash != Node(node).DeviceKey)
            throw new LocalGridException($"the certificate request of node {node} is for another device key than its enclave's log shows");
        var issued = Steps.Done(Ceremony.Certify(request.Request.Span, node), $"the certificate of node {node}");
        var certification = new NodeCertification(issued.Certificate.Der, Ceremony.Bundle());
        _ = Steps.Done(
            await Client.CertifyNodeAsync(node, certification, cancellationToken).ConfigureAwait(false),
            $"certifying node {node}"
        );
    }

    /// <summary>Gives each cluster its first membership record, which names the devices, approved by the administrators' quorum.</summary>
    public async Task FormClustersAsync(CancellationToken cancellationToken)
    {
        Say("forming the clusters");
        await Task.WhenAll(Clusters.Select(cluster => NameDevicesAsync(cluster, null, cancellationToken))).ConfigureAwait(false);
    }

    /// <summary>Gives each cluster a key of <see cref="LocalGridOptions.Custody"/>.</summary>
    public async Task CreateKeysAsync(KeyId key, CancellationToken cancellationToken)
    {
        if (_options.Custody == KeyCustody.Shared)
        {
            Say($"having the nodes of each cluster generate the key '{key}' together");
            foreach (var cluster in Clusters)
                await CreateSharedKeyAsync(cluster, key, cancellationToken).ConfigureAwait(false);
            return;
        }

        Say($"making the key '{key}' in each cluster and duplicating it to every node");
        var policy = DefaultPolicy(key) with { TokenNames = PlayTokens };
        await Task.WhenAll(Clusters.Select(cluster => CreateKeyAsync(cluster, policy, cancellationToken))).ConfigureAwait(false);
    }

    /// <summary>Has node 1 of a cluster make a key under a policy, and duplicates it to every other node.</summary>
    public async Task<KeyStatus> CreateKeyAsync(ClusterId cluster, KeyPolicy policy, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(policy);
        _ = await Requests
            .DoAsync(Requests.NewKey(new NodeId(cluster, 1), policy), policy.ToUtf8(), _options.Quorum, cancellationToken)
            .ConfigureAwait(false);
        await SynchroniseAsync(cluster, cancellationToken).ConfigureAwait(false);
        var key = Steps.Done(
            await Client.GetKeyAsync(cluster, policy.KeyId, cancellationToken).ConfigureAwait(false),
            $"key '{policy.KeyId}' of cluster {cluster}"
        );
        return key.Holders.Count == NodesOf(cluster)
            ? key
            : throw new LocalGridException(
                $"key '{policy.KeyId}' of cluster {cluster} is held by {key.Holders.Count} of {NodesOf(cluster)} nodes after synchronisation"
            );
    }

    /// <summary>
    /// The administrators' quorum; all that a cluster's key can sign, at Ethereum's accounts and those of Bitcoin wallets.
    /// </summary>
    public KeyPolicy DefaultPolicy(KeyId key) =>
        Ceremony.Policy(
            key,
            _options.Quorum,
            [
                SigningAlgorithm.EthereumTransaction,
                SigningAlgorithm.EthereumTypedData,
                SigningAlgorithm.EthereumMessage,
                SigningAlgorithm.BitcoinTransaction,
                SigningAlgorithm.BitcoinMessage,
                SigningAlgorithm.BitcoinMessageLegacy,
                SigningAlgorithm.EcdsaSecp256k1,
                SigningAlgorithm.Taproot,
            ],
            Patterns("m/44'/60'/*'/0/*", "m/44'/0'/*'/*/*", "m/49'/0'/*'/*/*", "m/84'/0'/*'/*/*", "m/86'/0'/*'/*/*")
        );

    /// <summary>Brings a cluster's nodes to the same records and keys; a node that can't be is a failure.</summary>
    public async Task<SyncReport> SynchroniseAsync(ClusterId cluster, CancellationToken cancellationToken)
    {
        var report = Steps.Done(
            await Client.SynchroniseAsync(cluster, cancellationToken).ConfigureAwait(false),
            $"synchronising cluster {cluster}"
        );
        var behind = report.Nodes.FirstOrDefault(node => node.Refusal is not null);
        return behind is null
            ? report
            : throw new LocalGridException(
                $"node {behind.Node} could not be synchronised: {behind.Refusal!.Code}: {behind.Refusal.Detail}"
            );
    }

    /// <summary>Starts a killed node's enclave again and, if the silo runs, has its start witnessed.</summary>
    public async Task RestartAsync(NodeId node, CancellationToken cancellationToken)
    {
        await Node(node).StartAsync(_options.StepTimeout, cancellationToken).ConfigureAwait(false);
        await WitnessStartsAsync(node.Cluster, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Starts every silo that does not run (again) and waits until the relay answers and knows every node's place.</summary>
    public async Task StartSiloAsync(CancellationToken cancellationToken)
    {
        if (_options.Inside is { } inside)
        {
            await StartInsideAsync(inside, cancellationToken).ConfigureAwait(false);
            return;
        }

        if (_ownDatabase is { } database)
            await database.StartAsync(_options.StepTimeout, cancellationToken).ConfigureAwait(false);
        await Task.WhenAll(Silos.Select(silo => silo.StartAsync())).ConfigureAwait(false);
        await Relay.StartAsync().ConfigureAwait(false);
        await Relay.WaitAsync(AnswersAsync, _options.StepTimeout, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Starts one silo (again) and waits until it says that it is ready.</summary>
    public async Task StartSiloAsync(LocalProcess silo, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(silo);
        await silo.StartAsync().ConfigureAwait(false);
        await silo.WaitAsync(cancel => IsReadyAsync(silo, cancel), _options.StepTimeout, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Starts one more silo, without enclaves: they stay where their sockets are, and every other grain may come to live there.
    /// </summary>
    /// <exception cref="LocalGridException">The grid's state is in files of its one silo.</exception>
    public async Task<LocalProcess> AddSiloAsync(CancellationToken cancellationToken)
    {
        if (IsOneProcess)
            throw new LocalGridException(
                "one more silo needs a PostgreSQL that all share: start the grid with several, or name a database"
            );
        var silo = MakeSilo(Silos.Count, []);
        _silos.Add(silo);
        await StartSiloAsync(silo, cancellationToken).ConfigureAwait(false);
        return silo;
    }

    /// <summary>Stops the first silo and starts it anew with so many sessions kept prepared for each shared key; 0 keeps none.</summary>
    public async Task RestartSiloAsync(int pool, CancellationToken cancellationToken)
    {
        await Silo.DisposeAsync().ConfigureAwait(false);
        var configuration = JsonNode.Parse(await File.ReadAllTextAsync(SiloFile, cancellationToken).ConfigureAwait(false))!;
        configuration["VaultGrid"]!["Grains"] = new JsonObject { [nameof(SharedKeys)] = new JsonObject { ["Pool"] = pool } };
        DurableFile.Write(SiloFile, configuration.ToJsonString());
        await StartSiloAsync(cancellationToken).ConfigureAwait(false);
    }

    /// <summary>A further client of the relay under the same certificate, for instance one that makes no second attempts.</summary>
    public VaultGridClient NewClient(int retries) => Connect(Identity, retries);

    /// <summary>Verifies the grid's answers by its client's pins, and leaves their file as it is.</summary>
    public GridVerifier NewVerifier() =>
        new(Client, new GridPins(GridPins.Open(Ceremony.PinsFile).Value.Current), new KnownAuthorities(Ceremony.Trusted()), _time);

    /// <summary>The use of shared keys through some door, under the local client's certificate.</summary>
    public SharedKeyCaller NewCaller(ISharedKeyGrid door) => new(door, Identity, new KnownAuthorities(Ceremony.Trusted()), _time);

    /// <summary>The relay under another certificate, such as <see cref="LocalCeremony.Client"/> makes.</summary>
    public VaultGridClient Connect(TlsIdentity identity, int retries) =>
        VaultGridClient
            .Create(
                new VaultGridClientOptions { Address = Address, Retries = retries },
                identity,
                new KnownAuthorities(Ceremony.Trusted()),
                _time
            )
            .Value;

    /// <summary>The device keys of nodes, from their enclaves' logs; null if a node isn't here or shows none.</summary>
    internal NamedDevices? DevicesOf(IReadOnlyList<NodeId> nodes)
    {
        List<Hash256> keys = [.. nodes.Select(id => Nodes.FirstOrDefault(node => node.Id == id)?.DeviceKey).OfType<Hash256>()];
        return keys.Count == nodes.Count ? NamedDevices.Of(keys) : null;
    }

    internal void Say(string what) => _options.Progress?.Report(what);

    internal async Task NameDevicesAsync(ClusterId cluster, ClusterStatus? before, CancellationToken cancellationToken)
    {
        NodeId[] members = [.. Nodes.Select(node => node.Id).Where(node => node.Cluster == cluster)];
        var (write, read) = MembershipRecord.Witnesses(members.Length);
        var record = new MembershipRecord
        {
            Cluster = cluster,
            Number = (before?.MembershipNumber ?? 0) + 1,
            Predecessor = before?.Membership,
            Nodes = [.. members.Select(node => node.Index)],
            Devices = DevicesOf(members) ?? throw new LocalGridException($"an enclave of cluster {cluster} shows no device key in its log"),
            WriteWitnesses = write,
            ReadWitnesses = read,
        };
        var request = Requests.Members(record, before is null ? "first members" : "a node was replaced");
        await Requests.DoAsync(request, record.ToUtf8(), _options.Quorum, cancellationToken).ConfigureAwait(false);
        await SynchroniseAsync(cluster, cancellationToken).ConfigureAwait(false);
    }

    private static IEnumerable<PathPattern> Patterns(params string[] texts) =>
        texts.Select(text =>
            PathPattern.TryParse(text, out var pattern) ? pattern : throw new InvalidOperationException("A fixed pattern.")
        );

    private async Task<bool> AnswersAsync(CancellationToken cancellationToken)
    {
        // A relay on its own would wait for its silo for ever.
        if (_options.Inside is null && Silos.FirstOrDefault(silo => !silo.IsRunning) is { } ended)
            throw ended.Failed("ended");
        if ((await Client.GetGridAsync(cancellationToken).ConfigureAwait(false)).Is(out var grid, out var refusal))
            return grid.Clusters.Sum(cluster => cluster.Nodes) >= Nodes.Count;
        return refusal.Code.IsRetriable() ? false : throw Relay.Failed($"refuses its own client: {refusal}");
    }

    private int NodesOf(ClusterId cluster) => Nodes.Count(node => node.Id.Cluster == cluster);

    private void OpenClient()
    {
        _identity = Ceremony.Identity(Ceremony.ClientCertificateFile, Ceremony.ClientKeyFile);
        _client = NewClient(retries: 2);
    }
}
