using System.Net;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Dpk;

namespace VaultGrid.LocalGrid;

/// <summary>
/// A key registry on a local chain, with its key manager and its devices in this process. What fails throws
/// <see cref="LocalGridException"/>.
/// </summary>
public sealed class LocalRegistry : IAsyncDisposable
{
    private readonly List<DeviceModule> _devices = [];
    private readonly LocalChain _chain;
    private readonly string _directory;
    private readonly Founder _founder;
    private readonly IPEndPoint _endpoint = new(IPAddress.Loopback, FreePort.Take());
    private (KeyManager Manager, DpkListener Listener)? _running;

    /// <summary>Plans one; its files go into <paramref name="directory"/>.</summary>
    public LocalRegistry(LocalChain chain, string directory)
    {
        (_chain, _directory, _founder) = (chain, directory, new Founder(Path.Combine(directory, "founder.key")));
        Network = new DpkNetwork
        {
            ChainId = chain.ChainId,
            Contract = _founder.Contract,
            Nodes = [chain.Url, new UriBuilder(chain.Url) { Host = "localhost" }.Uri],
            MaxBlockAgeSeconds = 0,
            Manager = _endpoint.ToString(),
        };
    }

    /// <summary>For light reading. The one node plays two providers.</summary>
    public DpkNetwork Network { get; }

    /// <summary>The key manager that runs.</summary>
    public KeyManager Manager => _running?.Manager ?? throw new InvalidOperationException("No key manager runs.");

    /// <summary>Default options for a manager on a machine that has nothing yet.</summary>
    public KeyManagerOptions NewMachine() => new() { KeyFile = Path.Combine(_directory, $"manager-{Guid.NewGuid()}.key") };

    /// <summary>Makes a key in a grid's first cluster whose rules let the grid's own client be the key manager.</summary>
    public async Task<VaultAccount> CreateOwnerAsync(LocalVaultGrid grid, KeyId key, CancellationToken cancellationToken = default)
    {
        var (cluster, client) = (grid.Clusters.First(), grid.Identity.Certificate);
        var policy = grid.DefaultPolicy(key) with
        {
            Algorithms = [SigningAlgorithm.EthereumTransaction, SigningAlgorithm.EthereumTypedData],
            Permissions = [KeyGrant.For(client, KeyOperations.Sign)],
            Rules = OwnerRules.For(Network, client.Identity.Name, NewMachine().Grant, EtherAmount.WeiPerEther).Value,
        };
        _ = await grid.CreateKeyAsync(cluster, policy, cancellationToken);
        return Steps.Done(
            await VaultAccount.OpenAsync(grid.Client, grid.Identity, cluster, key, null, cancellationToken),
            "the owner's account"
        );
    }

    /// <summary>Deploys the contract, and leaves its owner about ten ether.</summary>
    public async Task DeployAsync(EthereumAddress owner, CancellationToken cancellationToken = default)
    {
        using var registry = new KeyRegistry(Network);
        await _chain.FundAsync(_founder.Address, 10 * EtherAmount.WeiPerEther, cancellationToken);
        _ = Steps.Done(await _founder.DeployAsync(registry, owner, cancellationToken), "deploying the registry");
    }

    /// <summary>Starts a key manager, in the place of one that runs.</summary>
    public async Task ManageAsync(ISigningAccount owner, KeyManagerOptions options, CancellationToken cancellationToken = default)
    {
        await StopAsync();
        var manager = Steps.Done(await KeyManager.StartAsync(Network, owner, options, cancellationToken), "starting the key manager");
        _running = (manager, manager.Listen(_endpoint));
    }

    /// <summary>Installs a device, which ends with this.</summary>
    public DeviceModule Install(DeviceId? id = null, Model.Certificates.CertificateKey? certified = null)
    {
        var device = DeviceModule.Install(Path.Combine(_directory, $"device-{Guid.NewGuid()}"), Network, id, certified).Value;
        lock (_devices)
            _devices.Add(device);
        return device;
    }

    /// <summary>Asks for a device's token, or for that of a device that it is to speak for.</summary>
    public Task<Outcome<DeviceRegistrationStatus>> ApplyAsync(
        DeviceModule device,
        DeviceId? id = null,
        CancellationToken cancellationToken = default
    ) => Manager.RegisterDeviceAsync(new DeviceRegistration((id ?? device.Id).ToString(), device.Wallet.ToString()), cancellationToken);

    /// <summary>Gets such a token, and pays its fee first where there is one.</summary>
    public async Task<RegistrationToken> TokenAsync(DeviceModule device, DeviceId? id = null, CancellationToken cancellationToken = default)
    {
        var status = Steps.Done(await ApplyAsync(device, id, cancellationToken), "a token");
        if (status.Payment is { } due)
        {
            _ = await _chain.TransactAsync(
                new(Network.Contract, due.Data) { Value = _chain.Settings().Assets()[0].ParseAmount(due.Amount).Value },
                cancellationToken
            );
            status = Steps.Done(await ApplyAsync(device, id, cancellationToken), "a token");
        }

        return RegistrationToken
            .Parse(status.Token ?? throw new LocalGridException($"no token: {status.Refusal?.Detail ?? status.State}"))
            .Value;
    }

    /// <summary>Gets such a token and registers with it.</summary>
    public async Task<DeviceModule> RegisterAsync(DeviceModule device, DeviceId? id = null, CancellationToken cancellationToken = default)
    {
        _ = Steps.Done(
            await device.Entry.RegisterAsync(await TokenAsync(device, id, cancellationToken), null, cancellationToken),
            "registering"
        );
        return device;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _devices.ForEach(device => device.Dispose());
        _founder.Dispose();
    }

    private async Task StopAsync()
    {
        if (_running is not var (manager, listener))
            return;
        _running = null;
        using (manager)
            await listener.DisposeAsync();
    }
}
