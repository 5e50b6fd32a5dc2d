using System.Net.Sockets;

namespace VaultGrid.Enclave;

/// <summary>Where callers reach the enclave, and how they show that they may.</summary>
internal interface IEntrance : IDisposable
{
    /// <summary>Its name for people.</summary>
    string Name { get; }

    /// <summary>True if callers can't find it any more, until it listens again.</summary>
    bool IsGone { get; }

    /// <summary>A listening socket, which is the caller's to close.</summary>
    Outcome<Socket> Listen();

    /// <summary>The connection of a caller who may call; null for anybody else.</summary>
    Task<Stream?> AdmitAsync(Socket socket, CancellationToken stopping);
}
