using System.Collections.Frozen;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Silo.Attachment;

/// <summary>
/// The enclaves at the sockets and ports that the configuration names. Each connection is made at its first call, and again when it broke.
/// </summary>
internal sealed class SocketAttachments : IEnclaveAttachments, IAsyncDisposable
{
    private readonly FrozenDictionary<NodeId, EnclaveConnection> _connections;
    private readonly List<LinkKey> _keys = [];

    public SocketAttachments(SiloOptions options) =>
        _connections = options.Enclaves.ToFrozenDictionary(enclave => NodeId.Parse(enclave.Node), Connect);

    public IEnclavePort? Find(NodeId node) => _connections.GetValueOrDefault(node);

    public async ValueTask DisposeAsync()
    {
        foreach (var connection in _connections.Values)
            await connection.DisposeAsync();
        _keys.ForEach(key => key.Dispose());
    }

    private EnclaveConnection Connect(EnclaveAttachment enclave)
    {
        if (enclave.Address is null)
            return new EnclaveConnection(enclave.Socket);
        _keys.Add(LinkKey.Load(enclave.LinkKeyFile!).Value);
        return new EnclaveConnection(EnclaveConnectionOptions.OverTcp(HostAndPort.Parse(enclave.Address).Value, _keys[^1]));
    }
}
