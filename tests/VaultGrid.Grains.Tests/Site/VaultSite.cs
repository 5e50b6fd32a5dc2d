using System.Globalization;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Client.Grains;
using VaultGrid.Grains.Enclaves;
using VaultGrid.Model.Certificates;
using VaultGrid.Silo.Health;
using VaultGrid.Silo.Hosting;
using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests;

/// <summary>
/// A cluster on this machine: enclaves in processes of their own or on the loop, a silo in this one, and the administrators with their CAs.
/// </summary>
internal sealed partial class VaultSite : IAsyncDisposable
{
    public const string Caller = "vaultgrid://client/desk";

    private readonly DirectoryInfo _directory;
    private readonly Dictionary<string, string?> _settings;
    private readonly List<(NodeId Node, string Socket)> _attached;
    private readonly CallOrder _order = new();
    private readonly LoopLease _loop = new();
    private WebApplication? _silo;
    private SimulatedSilo? _simulated;
    private string? _connection;

    private VaultSite(DirectoryInfo directory, ImmutableArray<SiteEnclave> enclaves, Dictionary<string, string?> settings)
    {
        (_directory, Enclaves, _settings) = (directory, enclaves, settings);
        _attached = [.. enclaves.Select(enclave => (enclave.Node, enclave.Socket))];
        if (!settings.ContainsKey(WithoutWitnesses.Key))
            foreach (var enclave in enclaves)
                enclave.AfterStart = () => WitnessStartsAsync(enclave.Node.Cluster);
    }

    public static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static ClusterId Cluster { get; } = new(1);

    public static KeyId Treasury { get; } = KeyId.Parse("treasury");

    public TestGrid Admins { get; private init; } = new(TestClock.Now.AddDays(-1));

    /// <summary>Adds to the silo's services.</summary>
    private Action<IServiceCollection>? Configure { get; init; }

    /// <summary>All CAs with their first lists: one set of bytes for everybody.</summary>
    public byte[] Authorities => field ??= Admins.Bundle();

    public ImmutableArray<SiteEnclave> Enclaves { get; }

    public IGrainFactory Grains => _silo!.Services.GetRequiredService<IGrainFactory>();

    /// <summary>A part of the running silo.</summary>
    public T Service<T>()
        where T : notnull => _silo!.Services.GetRequiredService<T>();

    public GrainVaultGrid Grid => GrainVaultGrid.For(Grains, Caller);

    public MembershipRecord Members { get; private set; } = null!;

    public KeyPolicy Policy { get; private set; } = null!;

    public Hash256 Key { get; private set; }

    /// <summary>
    /// Among the settings, for tests in which a node acts or restarts while its witnesses are away, as one with a version guard may.
    /// </summary>
    public static (string Key, string Value) WithoutWitnesses => ("unwitnessed", "");

    /// <summary>Among the settings: state is in a PostgreSQL database, not in SQLite files.</summary>
    public static (string Key, string Value) OnPostgres => ("postgres", "");

    /// <summary>Among the settings of several clusters: the enclaves keep a record of the nonces that they spend.</summary>
    public static (string Key, string Value) RecordsNonces => ("nonces", "");

    /// <summary>Starts enclaves and silo; nobody is provisioned.</summary>
    public static async Task<VaultSite> StartAsync(int nodes, params (string Key, string Value)[] settings)
    {
        using var loop = new LoopLease();
        var directory = Directory.CreateTempSubdirectory("vgs-");
        var enclaves = Enumerable
            .Range(1, nodes)
            .Select(index => NewEnclave(directory, new NodeId(Cluster, (uint)index), settings))
            .ToImmutableArray();
        var site = new VaultSite(directory, enclaves, settings.ToDictionary(pair => pair.Key, pair => (string?)pair.Value));
        await OrDisposeAsync(site, site.StartAllAsync);
        return site;
    }

    /// <summary>Starts everything and goes through the whole ceremony: certified nodes, a membership record, a key on every node.</summary>
    public static async Task<VaultSite> StartWithKeyAsync(int nodes, params (string Key, string Value)[] settings)
    {
        var site = await StartAsync(nodes, settings);
        await OrDisposeAsync(site, async () =>
        {
            await site.CertifyAllAsync();
            await site.MakeMembersAsync([.. Enumerable.Range(1, nodes).Select(index => (uint)index)]);
            await site.MakeKeyAsync();
        });
        return site;
    }

    private static SiteEnclave NewEnclave(DirectoryInfo directory, NodeId node, (string Key, string Value)[] settings) =>
        LoopLease.World is { } world
            ? new EnclaveOnLoop(world, directory.FullName, node, !settings.Contains(WithoutWitnesses))
            : new EnclaveProcess(directory.FullName, node)
            {
                Witnesses = !settings.Contains(WithoutWitnesses),
                RecordsNonces = settings.Contains(RecordsNonces),
            };

    // A start that fails half-way leaves no process behind.
    private static async Task OrDisposeAsync(VaultSite site, Func<Task> step)
    {
        try
        {
            await step();
        }
        catch
        {
            await site.DisposeAsync();
            throw;
        }
    }

    // The silo's next check would do this, but tests put that off.
    private async Task WitnessStartsAsync(ClusterId cluster)
    {
        var members = Enclaves.Where(enclave => enclave.Node.Cluster == cluster).ToList();
        if (_silo is not null && members.Count > 1)
            await Task.WhenAll(members.Select(member => new WitnessCourier(Grains, TestClock.Current).RunAsync(member.Node, Cancellation)));
    }

    private async Task StartAllAsync()
    {
        await Task.WhenAll(Enclaves.Select(enclave => enclave.StartAsync()));
        await StartSiloAsync();
    }

    public async Task StartSiloAsync()
    {
        var settings = new Dictionary<string, string?>(_settings) { ["VaultGrid:Name"] = "test" };
        await ChooseStoreAsync(settings);

        SiteDefaults.AddTo(settings);
        for (var i = 0; i < _attached.Count; i++)
        {
            settings[$"VaultGrid:Enclaves:{i}:Node"] = _attached[i].Node.ToString();
            settings[$"VaultGrid:Enclaves:{i}:Socket"] = _attached[i].Socket;
        }

        if (LoopLease.World is { } world)
            _simulated = new SimulatedSilo(world, new SimulatedDatabase(world, SiloFolder), SimulatedAt);
        _silo = _simulated?.Build(settings, _order.Attach + Configure) ?? SiloHost.Build(null, settings, _order.Attach + Configure);

        // The tests' token would keep a killed silo in memory.
        await _silo.StartAsync(CancellationToken.None);
        Relay?.Serve(_simulated!);
        await Grains
            .GetGrain<IGridGrain>(IGridGrain.Key)
            .AttachAsync(new AttachSilo("test", [.. _attached.Select(attached => attached.Node)]), Cancellation);
    }

    /// <summary>Why the silo says that it isn't ready; null where it is.</summary>
    public Task<Refusal?> UnreadyAsync() => _silo!.Services.GetRequiredService<SiloReadiness>().CheckAsync(Cancellation);

    public async Task StopSiloAsync()
    {
        if (_simulated is not null)
        {
            await _simulated.KillAsync();
        }
        else
        {
            await _silo!.StopAsync(CancellationToken.None);
            await _silo.DisposeAsync();
        }

        _silo = null;
    }

    private SimulatedEnclave? SimulatedAt(NodeId node) =>
        Enclaves.Cast<EnclaveOnLoop>().FirstOrDefault(enclave => _attached.Contains((node, enclave.Socket)))?.Simulated;

    /// <summary>Attaches a node at another socket, or at one more; takes effect when the silo starts again.</summary>
    public void Attach(NodeId node, string socket)
    {
        _attached.RemoveAll(attached => attached.Node == node);
        _attached.Add((node, socket));
    }

    public Task CertifyAllAsync() => Task.WhenAll(Enclaves.Select(enclave => CertifyAsync(enclave.Node)));

    public async Task<NodeStatus> CertifyAsync(NodeId node, byte[]? bundle = null)
    {
        var request = (await ProvisionAsync(node)).Value;
        return (
            await Grid.CertifyNodeAsync(
                node,
                new NodeCertification(Admins.Device(request.Request.Span).Der, Pem(bundle ?? Authorities)),
                Cancellation
            )
        ).Value;
    }

    public Task<Outcome<CertificateRequest>> ProvisionAsync(NodeId node) =>
        Grid.ProvisionNodeAsync(node, new NodeProvisioning("p256", Admins.Root.Der, [AdminPolicyOf(node.Cluster).ToUtf8()]), Cancellation);

    public async Task MakeMembersAsync(params uint[] nodes)
    {
        var next = TestGrid.Membership(nodes, Members);
        (await ExecuteAsync(Admins.ChangeMembership(next, Members?.Hash()), next.ToUtf8())).EnsureDone();
        Members = next;
    }

    public async Task MakeKeyAsync()
    {
        Policy = Admins.KeyPolicy();
        var status = (await ExecuteAsync(Admins.CreateKey(Policy), Policy.ToUtf8())).EnsureDone();
        Key = status.Key!.Value;
    }

    public SignRequest SignRequest(int n = 0, string path = "m/44'/60'/0'/0/0") =>
        Admins.Sign(Key, Policy, new SigningSubject.Digest(Hash256.Sha256(BitConverter.GetBytes(n))), path);

    /// <summary>Two administrators approve, and it is carried out in one call.</summary>
    public Task<Outcome<RequestStatus>> ExecuteAsync(Request request, byte[]? document = null)
    {
        var (submission, approvals) = Approved(request, document);
        return Grid.ExecuteApprovedAsync(submission, approvals, Cancellation);
    }

    public (RequestSubmission Submission, IReadOnlyList<RequestApproval> Approvals) Approved(Request request, byte[]? document = null)
    {
        var call = Offices?.Approved(request) ?? Admins.Approved(request);
        return (
            new RequestSubmission(call.Request, document),
            [.. call.Approvals.Select(approval => new RequestApproval(approval.Certificate, approval.Signature))]
        );
    }

    public RequestApproval Approve(RequestDocument request, int admin)
    {
        var approval = Admins.Approve(request, Admins.Admins[admin]);
        return new RequestApproval(approval.Certificate, approval.Signature);
    }

    /// <summary>Rejects a filed request as an administrator, counted from 0.</summary>
    public async Task<Outcome<RequestStatus>> RejectAsync(RequestId request, int admin, string reason = Rejections.Reason)
    {
        var rejection = Admins.Admins[admin].Reject((await Grid.GetRequestAsync(request, Cancellation)).Value.Hash, reason);
        return await Grid.RejectAsync(request, new RequestRejection(rejection.Certificate, rejection.Signature, reason), Cancellation);
    }

    public static AuthorityFile Pem(byte[] bundle) => new(AuthorityBundle.Parse(bundle).Value.ToPem());

    // One store for the site's whole life; where silos may be several, new ports for each start, since sites run side by side.
    private async Task ChooseStoreAsync(Dictionary<string, string?> settings)
    {
        if (!settings.Remove(OnPostgres.Key))
        {
            settings["VaultGrid:Storage:Kind"] = "sqlite";
            settings["VaultGrid:Storage:Directory"] = SiloFolder;
            return;
        }

        _connection ??= await SharedPostgres.CreateDatabaseAsync();
        settings["VaultGrid:Storage:Kind"] = "postgres";
        settings["VaultGrid:Storage:Connection"] = _connection;
        settings["VaultGrid:Membership:SiloPort"] = FreePort.Take().ToString(CultureInfo.InvariantCulture);
        settings["VaultGrid:Membership:GatewayPort"] = "0";
    }

    public async ValueTask DisposeAsync()
    {
        using var loop = _loop;
        if (_silo is not null)
            await StopSiloAsync();
        foreach (var enclave in Enclaves)
            await enclave.KillAsync();
        _directory.Delete(recursive: true);
        _order.Verify();
    }
}

internal static class Outcomes
{
    /// <summary>The request, which must be done.</summary>
    public static RequestStatus EnsureDone(this Outcome<RequestStatus> outcome)
    {
        Assert.Null(outcome.Refusal);
        Assert.Equal("done", outcome.Value.State);
        return outcome.Value;
    }

    /// <summary>The code of the refusal that there must be.</summary>
    public static RefusalCode Code<T>(this Outcome<T> outcome)
        where T : notnull
    {
        Assert.NotNull(outcome.Refusal);
        return outcome.Refusal.Code;
    }
}
