using System.Collections.Concurrent;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using VaultGrid.Model.Certificates;
using CertificateRequest = System.Security.Cryptography.X509Certificates.CertificateRequest;

namespace VaultGrid.Agent.Tests;

/// <summary>
/// One grid of real processes for all tests: cluster 1 of three nodes, cluster 2 of one. Its agents are the client <c>desk</c>.
/// </summary>
public sealed partial class AgentGrid : IAsyncLifetime
{
    public const int Quorum = 2;

    private readonly ConcurrentDictionary<string, Task<AgentProcess>> _agents = new();
    private readonly Queue<DomainId> _claimed = new(Enumerable.Range(0, 64).Select(_ => LocalTrusts.NewDomain()));
    private readonly TrustId _chain = LocalTrusts.NewChain();
    private VaultGridClient _client = null!;
    private AgentCore? _core;

    public LocalVaultGrid Local { get; private set; } = null!;

    /// <summary>A directory for the tests' files, short enough for sockets.</summary>
    public string Folder { get; } = Directory.CreateTempSubdirectory("agent").FullName;

    public string Token { get; } = RandomNumberGenerator.GetHexString(64, lowercase: true);

    public string CertificatesFolder => Path.Combine(Folder, "certificates");

    public BitcoinFaucet Bitcoin { get; } = new();

    public TlsIdentity Desk { get; private set; } = null!;

    public IVaultGrid Client => _client;

    /// <summary>A core in this process. It lists again when it misses a key, or is told to.</summary>
    public AgentCore Core => _core ??= NewCore();

    private string TokenFile => Path.Combine(Folder, "token");

    public async ValueTask InitializeAsync()
    {
        var options = new LocalGridOptions
        {
            SmallClusters = 1,
            Chain = new LocalChainOptions(),
            OneCallerForMany = true,
            StepTimeout = TimeSpan.FromMinutes(3),

            // Most keys sign once or twice.
            Settings = new Dictionary<string, string>
            {
                ["VaultGrid:Grains:Sessions:Presign"] = "2",
                ["VaultGrid:Grains:SharedKeys:Pool"] = "2",
                ["VaultGrid:Webhooks:Authorities"] = WriteReceiver(),
                ["VaultGrid:Webhooks:PrivateNetworks:0"] = "127.0.0.1/32",
            },
        };
        Local = await LocalVaultGrid.BringUpAsync(await WithBitcoinAsync(options), null, TimeProvider.System, Cancel);
        Desk = Local.Ceremony.Client("desk", ClientClaims.Of(_claimed.Select(id => new DomainClaim(id, DomainOperations.All))).Value);
        _client = Local.Connect(Desk, retries: 2);
        await Local.Requests.GrantAsync(
            ["requester to client/desk on cluster 1", "requester to client/desk on cluster 2", "see,execute to client/desk on domains"],
            Cancel
        );

        using LocalOperator first = Local.Ceremony.Operator(1),
            second = Local.Ceremony.Operator(2);
        var hsms = await Task.WhenAll(Local.Nodes.Take(3).Select(node => Local.Trusts.HsmAsync(_chain, node.Id, Cancel)));
        var trust = await Local.Trusts.MakeAsync(LocalTrusts.Write(null, _chain, hsms, [first, second], Quorum), [first, second], Cancel);
        GridPins.Open(Local.Ceremony.PinsFile).Value.Update(pins => pins.WithChain(_chain, trust.Hash));
        DurableFile.Write(TokenFile, Token);
        DurableFile.CreateDirectory(CertificatesFolder);
    }

    /// <summary>A new directory under <see cref="Folder"/>.</summary>
    public string NewFolder() => Directory.CreateDirectory(Path.Combine(Folder, RandomNumberGenerator.GetHexString(8))).FullName;

    /// <summary>A core with pins of its own, which the caller disposes of.</summary>
    public AgentCore NewCore(
        Func<AgentSettings, AgentSettings>? change = null,
        IVaultGrid? through = null,
        TimeProvider? time = null,
        Action<string>? log = null
    )
    {
        var folder = NewFolder();
        var settings = new AgentSettings
        {
            StateDirectory = folder,
            CertificatesDirectory = CertificatesFolder,
            RefreshEvery = TimeSpan.FromHours(1),
        };
        return new AgentCore(
            through ?? _client,
            Desk,
            new KnownAuthorities(Local.Ceremony.Trusted()),
            GridPins.Open(CopyPins(folder)).Value,
            change?.Invoke(settings) ?? settings,
            time ?? TimeProvider.System,
            log ?? (_ => { })
        );
    }

    /// <summary>The one agent with these arguments, which runs until all tests have.</summary>
    public Task<AgentProcess> AgentAsync(params string[] arguments) =>
        _agents.GetOrAdd(string.Join('\n', arguments), _ => StartAgentAsync(arguments));

    /// <summary>A new agent that is ready, and that the caller disposes of.</summary>
    public async Task<AgentProcess> StartAgentAsync(params string[] arguments)
    {
        var agent = NewAgent(arguments);
        await agent.RestartAsync();
        return agent;
    }

    /// <summary>
    /// An agent that isn't started. It gets the grid, pins, token, certificates and state, unless the arguments name others.
    /// </summary>
    public AgentProcess NewAgent(params string[] arguments) => NewAgent([], arguments);

    /// <summary>The same with further variables.</summary>
    public AgentProcess NewAgent(Dictionary<string, string> variables, params string[] arguments)
    {
        var folder = NewFolder();
        string[][] defaults =
        [
            ["--token-file", TokenFile],
            ["--certificates", CertificatesFolder],
            ["--state", folder],
            ["--refresh", "2s"],
        ];
        var environment = new Dictionary<string, string>(variables)
        {
            ["VAULTGRID_CONTEXT"] = Path.Combine(folder, "context.json"),
            ["VAULTGRID_GRID"] = Local.Address.ToString(),
            ["VAULTGRID_AUTHORITIES"] = Local.Ceremony.AuthoritiesFile,
            ["VAULTGRID_PINS"] = CopyPins(folder),
            ["VAULTGRID_CLIENT_CERT"] = Path.Combine(Local.Ceremony.Directory, "desk.pem"),
            ["VAULTGRID_CLIENT_KEY"] = Path.Combine(Local.Ceremony.Directory, "desk.key"),
            ["VAULTGRID_PASSPHRASE_FILE"] = Local.Ceremony.PassphraseFile,
        };
        return new AgentProcess(
            folder,
            [.. arguments, .. defaults.Where(pair => !arguments.Contains(pair[0])).SelectMany(pair => pair)],
            environment
        );
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var agent in _agents.Values.Where(started => started.IsCompletedSuccessfully))
            await (await agent).DisposeAsync();
        if (_core is not null)
            await _core.DisposeAsync();
        _client?.Dispose();
        Desk?.Dispose();
        if (Local is not null)
            await Local.DisposeAsync();
        await Bitcoin.DisposeAsync();
        Directory.Delete(Folder, recursive: true);
    }

    private async Task<LocalGridOptions> WithBitcoinAsync(LocalGridOptions options)
    {
        await Bitcoin.InitializeAsync();
        var chain = Bitcoin.Settings();
        (chain.Confirmations, chain.FallbackFeeRate, chain.PollInterval) = (1, 20, TimeSpan.FromSeconds(1));
        return Bitcoin.Node.IsInstalled ? options.WithChain("regtest", chain) : options;
    }

    // The key and the certificate of a webhook's receiver.
    private string WriteReceiver()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        var request = new CertificateRequest("CN=receiver", key, HashAlgorithmName.SHA256) { CertificateExtensions = { names.Build() } };
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = request.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
        var file = Path.Combine(Folder, "receiver.pem");
        DurableFile.Write(file, certificate.ExportCertificatePem());
        DurableFile.Write(Path.ChangeExtension(file, "key"), key.ExportPkcs8PrivateKeyPem());
        return file;
    }

    private string CopyPins(string folder)
    {
        var copy = Path.Combine(folder, "pins.json");
        File.Copy(Local.Ceremony.PinsFile, copy);
        return copy;
    }
}
