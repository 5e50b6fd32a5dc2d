using System.Net.Sockets;

namespace VaultGrid.LocalGrid;

/// <summary>A vault node of a grid on this machine: one enclave process with a store and a socket of its own.</summary>
public sealed class LocalNode
{
    private readonly IEnclaveHardware _hardware;

    internal LocalNode(NodeId id, string directory, string socket, LocalGridOptions options)
    {
        (Id, Socket, Store) = (id, socket, Path.Combine(directory, "store"));
        DurableFile.CreateDirectory(directory);
        DurableFile.CreateDirectory(Store);
        _hardware = options.Adapter switch
        {
            LocalAdapter.Software => new KeyFileHardware(directory),
            LocalAdapter.Pkcs11 => new SoftToken(directory),
            LocalAdapter.Tpm => new SoftTpm(directory, Path.ChangeExtension(socket, "tpm")),
            _ => throw new ArgumentOutOfRangeException(nameof(options), options.Adapter, "Not an adapter."),
        };
        var (name, log) = ($"enclave {id}", Path.Combine(directory, "enclave.log"));
        if (options.Image is { } image && id == new NodeId(new ClusterId(1), (uint)options.Nodes))
        {
            Machine =
                options.Adapter == LocalAdapter.Software
                    ? new VirtualMachine(name, directory, image, log)
                    : throw new LocalGridException("the image has no token and no TPM: leave out --adapter");
            (Process, Socket) = (Machine.Process, Machine.Address.ToString());
            return;
        }

        Process = new LocalProcess(
            name,
            options.EnclaveProgram ?? LocalProgram.Find(LocalProgram.Enclave),
            [
                "run",
                "--store",
                Store,
                "--socket",
                socket,
                .. options.HasWitnesses ? (string[])[] : ["--without-witnesses"],
                .. _hardware.Switches,
            ],
            log,
            new Dictionary<string, string>(_hardware.Variables) { ["DOTNET_TieredPGO"] = "0" }
        );
    }

    /// <summary>The node.</summary>
    public NodeId Id { get; }

    /// <summary>Its enclave's socket; of a virtual machine, the TCP address.</summary>
    public string Socket { get; }

    /// <summary>The socket at which the silo finds it: the enclave's own, or somebody's in between.</summary>
    public string Door => Between?.Invoke(Id, Socket) ?? Socket;

    /// <summary>The virtual machine that it runs in, if it does.</summary>
    internal VirtualMachine? Machine { get; }

    internal Func<NodeId, string, string>? Between { get; init; }

    /// <summary>Its sealed store.</summary>
    public string Store { get; }

    /// <summary>Its enclave process.</summary>
    public LocalProcess Process { get; }

    /// <summary>Its device key, read from its enclave's own log and not asked of the grid; null before provisioning.</summary>
    public Hash256? DeviceKey
    {
        get
        {
            var notice = $"vaultgrid-enclave: node {Id} has the device key ";
            var line = File.ReadLines(Process.LogFile).LastOrDefault(said => said.StartsWith(notice, StringComparison.Ordinal));
            return Hash256.TryParse(line?[notice.Length..], out var key) ? key : null;
        }
    }

    /// <summary>Its enclave process, and its hardware's where that is one: neither goes on without the other.</summary>
    internal IReadOnlyList<LocalProcess> Processes => _hardware.Process is { } hardware ? [Process, hardware] : [Process];

    internal async Task StartAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        if (Machine is not null)
        {
            await Machine.StartAsync(timeout, cancellationToken).ConfigureAwait(false);
            return;
        }

        await _hardware.StartAsync(timeout, cancellationToken).ConfigureAwait(false);
        await Process.StartAsync().ConfigureAwait(false);
        await Process.WaitAsync(AcceptsAsync, timeout, cancellationToken).ConfigureAwait(false);
    }

    internal async ValueTask StopAsync()
    {
        await Process.DisposeAsync().ConfigureAwait(false);
        await _hardware.DisposeAsync().ConfigureAwait(false);
    }

    private async Task<bool> AcceptsAsync(CancellationToken cancellationToken)
    {
        if (!File.Exists(Socket))
            return false;
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            await socket.ConnectAsync(new UnixDomainSocketEndPoint(Socket), cancellationToken).ConfigureAwait(false);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
