using VaultGrid.Model.Tee;
using VaultGrid.Testing.Tee;

namespace VaultGrid.Enclave.Tests;

/// <summary>Gives the enclaves of one cluster stand-in machines and a demand, and carries evidence as a silo does.</summary>
internal sealed class TeeNodes(Func<string, TestNode> nodes, TimeProvider time) : IDisposable
{
    private readonly string _folder = Scratch.NewFolder();
    private readonly Dictionary<string, TeeHost> _hosts = [];

    public TeeHost this[string id] => _hosts[id];

    /// <summary>Puts a store onto a machine, from its next start on.</summary>
    public void Put(string id, TestStore store, TeeKind kind = TeeKind.Snp)
    {
        var host = _hosts[id] = new TeeHost(new StandInMachine(Path.Combine(_folder, $"{_hosts.Count}"), kind) { Now = time.GetUtcNow() });
        store.Adapter = () => new HostedAdapter(new SoftwareAdapter(KeyFileSecret.Read(store.KeyFile).Value), host);
    }

    /// <summary>Enacts the next membership record, which names the devices and has this demand.</summary>
    public Task DemandAsync(params string[] clauses) => DemandAsync(clauses, keptFrom: null);

    /// <summary>The same, but one member isn't told.</summary>
    public async Task DemandAsync(string[] clauses, string? keptFrom)
    {
        var (grid, inForce) = (nodes("1/1").Grid, nodes("1/1").Inside.State.Membership!);
        TestNode[] members = [.. inForce.Nodes.Select(index => nodes($"1/{index}"))];
        var next = TestGrid.Membership([.. inForce.Nodes], inForce) with
        {
            Devices = NamedDevices.Of(members.Select(member => member.Inside.State.Self.Device)),
            Tee = TeeDemand.Of([.. clauses, $"{clauses[0][..3]}:adapter=software"]).Value,
        };
        var request = grid.ChangeMembership(next, inForce.Hash()) with { Expires = time.GetUtcNow().AddHours(1) };
        var change = grid.Approved(request, next.ToUtf8());
        foreach (var member in members.Where(member => member.Inside.State.Node.ToString() != keptFrom))
            await member.AskAsync(change);
    }

    /// <summary>Brings an enclave the evidence that it waits for, or what a lie makes of it.</summary>
    public async Task CarryAsync(string id, Func<AttestCall, TestNode, Task<SignedStatement?>>? lie = null)
    {
        var need = await nodes(id).AskAsync(new PeerEvidenceCall(null, null));
        foreach (var peer in need.Nodes)
        {
            var (call, node) = (new AttestCall(need.Challenge.ToArray()), nodes(peer.ToString()));
            await nodes(id).AskAsync(new PeerEvidenceCall(peer, lie is null ? await node.AskAsync(call) : await lie(call, node)));
        }
    }

    /// <summary>Makes a call that must wait for evidence, brings that, and makes the call again.</summary>
    public async Task<Outcome<T>> AskAsync<T>(
        string id,
        EnclaveCall<T> call,
        Func<AttestCall, TestNode, Task<SignedStatement?>>? lie = null
    )
        where T : notnull
    {
        Refused.With(RefusalCode.NodeUnattested, await nodes(id).TryAsync(call), "its evidence hasn't come");
        await CarryAsync(id, lie);
        return await nodes(id).TryAsync(call);
    }

    public void Dispose()
    {
        foreach (var host in _hosts.Values)
            host.Machine.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>A machine, and what a test changes of the enclave on it.</summary>
    internal sealed class TeeHost(StandInMachine machine)
    {
        public StandInMachine Machine => machine;

        public ulong? SealedTcb { get; set; }

        /// <summary>The evidence for 64 bytes; null for none.</summary>
        public Func<byte[], byte[]?> Evidence { get; set; } = machine.Evidence;
    }

    // The product's adapter refuses false evidence itself. This one is an enclave that lies.
    private sealed class HostedAdapter(SoftwareAdapter store, TeeHost host) : IVaultAdapter
    {
        public string Kind => store.Kind;

        public ulong? SealedTcb => host.SealedTcb;

        public HardwareEvidence? Evidence(Hash256 data) =>
            host.Evidence([.. data.AsSpan(), .. new byte[32]]) is { } evidence
                ? new(
                    OwnReport.Read(host.Machine.Kind, evidence, TeeEvidence.Parse(evidence).Value.Data.Span),
                    host.Machine.GivesCertificates ? [.. host.Machine.Collateral().Select(file => (ReadOnlyMemory<byte>)file)] : []
                )
                : null;

        public byte[] NewParameters() => store.NewParameters();

        public Outcome<SecretBytes> SealingKey(ReadOnlySpan<byte> parameters) => store.SealingKey(parameters);

        public SecretBytes CreateDeviceKey(DeviceKeyAlgorithm algorithm) => store.CreateDeviceKey(algorithm);

        public Outcome<IDeviceKey> OpenDeviceKey(DeviceKeyAlgorithm algorithm, SecretBytes handle) =>
            store.OpenDeviceKey(algorithm, handle);

        public void DestroyDeviceKey(DeviceKeyAlgorithm algorithm, SecretBytes handle) => store.DestroyDeviceKey(algorithm, handle);

        public void Dispose() => store.Dispose();
    }
}
