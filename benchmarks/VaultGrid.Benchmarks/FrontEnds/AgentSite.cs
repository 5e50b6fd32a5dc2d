using System.Security.Cryptography;
using System.Text.RegularExpressions;
using VaultGrid.Client.Secrets;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rules;

namespace VaultGrid.Benchmarks;

/// <summary>
/// Three enclaves, a silo, a relay and <c>vaultgrid agent</c>, each a process, with keys that the agent's client may use alone.
/// </summary>
internal sealed class AgentSite : IAsyncDisposable
{
    /// <summary>A shared ECDSA key that signs digests.</summary>
    public const string Digests = "digests";

    /// <summary>A shared ECDSA key that signs Ethereum messages under a rule.</summary>
    public const string Messages = "messages";

    public const string AccessKey = "AKIABENCHMARK0000000";

    /// <summary>How many more RSA keys of each size the client may create.</summary>
    public const int RsaGenerations = 30;

    private const int Quorum = 2;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);
    private static readonly Dictionary<string, string> Quiet = new() { ["Logging:LogLevel:Default"] = "Warning" };

    private readonly Dictionary<int, DomainId> _rsa = RsaSizes.ToDictionary(bits => bits, _ => LocalTrusts.NewDomain());
    private readonly Queue<DomainId> _spare = new(
        Enumerable.Range(0, RsaSizes.Length * RsaGenerations).Select(_ => LocalTrusts.NewDomain())
    );
    private readonly TrustId _chain = LocalTrusts.NewChain();
    private readonly VaultGridClient _client;
    private LocalProcess? _agent;

    private AgentSite(LocalVaultGrid grid)
    {
        Grid = grid;

        // Under the local client's name it has that client's rights.
        Identity = grid.Ceremony.Client(
            "local",
            ClientClaims.Of(_rsa.Values.Concat(_spare).Select(id => new DomainClaim(id, DomainOperations.All))).Value
        );
        _client = grid.Connect(Identity, retries: 2);
    }

    public static int[] RsaSizes => [2048, 3072];

    public LocalVaultGrid Grid { get; }

    public TlsIdentity Identity { get; }

    /// <summary>The bearer token, and the secret of <see cref="AccessKey"/>.</summary>
    public string Secret { get; } = RandomNumberGenerator.GetHexString(40);

    public string Socket => PathOf("agent.sock");

    public Hash256 MessagesKey { get; private set; }

    private string Log => File.Exists(_agent!.LogFile) ? File.ReadAllText(_agent.LogFile) : "";

    public static string RsaName(int bits) => $"rsa-{bits}";

    public static async Task<AgentSite> BringUpAsync(CancellationToken cancellationToken)
    {
        var options = new LocalGridOptions
        {
            OneCallerForMany = true,
            StepTimeout = TimeSpan.FromMinutes(2),
            Settings = Quiet,
        };
        var site = new AgentSite(await LocalVaultGrid.BringUpAsync(options, null, TimeProvider.System, cancellationToken));
        try
        {
            await site.ShareKeysAsync(cancellationToken);
            await site.CreateDomainsAsync(cancellationToken);
            string[] offers = [Digests, Messages, .. site._rsa.Select(domain => $"{RsaName(domain.Key)}={domain.Value}")];
            await site.StartAgentAsync([.. offers.SelectMany(offer => new[] { "--offer", offer })], cancellationToken);
            return site;
        }
        catch
        {
            await site.DisposeAsync();
            throw;
        }
    }

    /// <summary>The SDK's handle of a key, through the relay and with pins, as the agent has it.</summary>
    public async Task<IKey> OpenAsync(string name, CancellationToken cancellationToken)
    {
        var authorities = new KnownAuthorities(Grid.Ceremony.Trusted());
        var keys = new KeyDirectory(_client, Identity, authorities, TimeProvider.System, GridPins.Open(Grid.Ceremony.PinsFile).Value);
        return (await keys.WithSharedKeys().OpenAsync($"1/{name}", cancellationToken)).Value;
    }

    /// <summary>The URL that the agent printed for a front end.</summary>
    public Uri Address(string frontEnd) => new(Regex.Match(Log, $@"^{frontEnd}: +(http\S+)", RegexOptions.Multiline).Groups[1].Value);

    public TimeSpan AgentTime() => Usage.Time(_agent!.Id);

    /// <summary>Has an enclave draw an RSA key for all three nodes, and the grid store it.</summary>
    public Task GenerateRsaAsync(int bits, CancellationToken cancellationToken) =>
        CreateRsaAsync(_spare.Dequeue(), bits, cancellationToken);

    /// <summary>Adds copied keys until there are so many on secp256k1, and starts the agent anew with all keys.</summary>
    public async Task OfferAsync(int keys, CancellationToken cancellationToken)
    {
        // One more is there: the key of messages signs no digests.
        for (var made = 1; made < keys; made++)
        {
            var policy = Grid.Ceremony.Policy(
                KeyId.Parse($"key-{made}"),
                Quorum,
                [SigningAlgorithm.EcdsaSecp256k1],
                [Pattern("m/44'/60'/0'/0/0")]
            );
            _ = await Grid.CreateKeyAsync(Grid.Clusters.Single(), policy, cancellationToken);
        }

        await _agent!.DisposeAsync();
        await StartAgentAsync([], cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        if (_agent is not null)
            await _agent.DisposeAsync();
        _client.Dispose();
        Identity.Dispose();
        await Grid.DisposeAsync();
    }

    private static PathPattern Pattern(string text) =>
        PathPattern.TryParse(text, out var pattern) ? pattern : throw new InvalidOperationException("A fixed pattern.");

    private string PathOf(string name) => Path.Combine(Grid.Directory, name);

    private async Task ShareKeysAsync(CancellationToken cancellationToken)
    {
        _ = await ShareAsync(Digests, SigningAlgorithm.EcdsaSecp256k1, null);
        var rules = PolicyRules.Create([PolicyRule.Understand("permit any by local").Value], [], [], []).Value;
        MessagesKey = (await ShareAsync(Messages, SigningAlgorithm.EthereumMessage, rules)).Key;

        Task<VerifiedKey> ShareAsync(string name, SigningAlgorithm algorithm, PolicyRules? rules)
        {
            var policy = Grid.Ceremony.Policy(KeyId.Parse(name), Quorum, [algorithm], [Pattern("m")]) with
            {
                Permissions = [KeyGrant.For(Identity.Certificate, KeyOperations.Sign)],
                Rules = rules,
            };
            return Grid.SharedKeys.GenerateAsync(policy, KeyKind.Ecdsa, Grid.SharedKeys.Holders(3, 1), cancellationToken);
        }
    }

    private async Task CreateDomainsAsync(CancellationToken cancellationToken)
    {
        using var first = Grid.Ceremony.Operator(1);
        using var second = Grid.Ceremony.Operator(2);
        var hsms = await Task.WhenAll(Grid.Nodes.Select(node => Grid.Trusts.HsmAsync(_chain, node.Id, cancellationToken)));
        var trust = await Grid.Trusts.MakeAsync(
            LocalTrusts.Write(null, _chain, hsms, [first, second], Quorum),
            [first, second],
            cancellationToken
        );
        GridPins.Open(Grid.Ceremony.PinsFile).Value.Update(pins => pins.WithChain(_chain, trust.Hash));
        foreach (var (bits, id) in _rsa)
            await CreateRsaAsync(id, bits, cancellationToken);
    }

    private async Task CreateRsaAsync(DomainId id, int bits, CancellationToken cancellationToken)
    {
        var kind = bits == 2048 ? MasterKeyKind.Rsa2048 : MasterKeyKind.Rsa3072;
        _ = (await Grid.Domains(_client, Identity).CreateAsync(id, kind, "", _chain, cancellationToken)).Value;
    }

    private async Task StartAgentAsync(string[] offers, CancellationToken cancellationToken)
    {
        DurableFile.Write(PathOf("token"), Secret);
        DurableFile.Write(PathOf("access-keys"), $"{AccessKey} {Secret}\n");
        File.Delete(PathOf("agent.log"));
        string[][] options =
        [
            ["--state", PathOf("agent"), "--socket", Socket],
            ["--kms", "127.0.0.1:0", "--kms-access-keys", PathOf("access-keys")],
            ["--ethereum", "127.0.0.1:0", "--key", $"1/{Messages}", "--chain-id", "31337", "--token-file", PathOf("token")],
            offers,
        ];
        var environment = new Dictionary<string, string>
        {
            ["VAULTGRID_CONTEXT"] = PathOf("context.json"),
            ["VAULTGRID_GRID"] = Grid.Address.ToString(),
            ["VAULTGRID_AUTHORITIES"] = Grid.Ceremony.AuthoritiesFile,
            ["VAULTGRID_PINS"] = Grid.Ceremony.PinsFile,
            ["VAULTGRID_CLIENT_CERT"] = Path.Combine(Grid.Ceremony.Directory, "local.pem"),
            ["VAULTGRID_CLIENT_KEY"] = Path.Combine(Grid.Ceremony.Directory, "local.key"),
            ["VAULTGRID_PASSPHRASE_FILE"] = Grid.Ceremony.PassphraseFile,
        };
        _agent = new(
            "agent",
            LocalProgram.Find(LocalProgram.Cli),
            ["agent", .. options.SelectMany(some => some)],
            PathOf("agent.log"),
            environment
        );
        await _agent.StartAsync();
        await _agent.WaitAsync(_ => Task.FromResult(Log.Contains("ready;", StringComparison.Ordinal)), Patience, cancellationToken);
        await Usage.SettleAsync(AgentTime, cancellationToken);
    }
}
