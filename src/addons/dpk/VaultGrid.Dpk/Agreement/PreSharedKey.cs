using VaultGrid.Crypto.Tls;

namespace VaultGrid.Dpk;

/// <summary>A key that two devices share, for TLS-PSK, DTLS-PSK or SRTP. Disposing wipes it.</summary>
public sealed class PreSharedKey : IDisposable
{
    /// <summary>How long a server's module keeps it.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromHours(1);

    private const int SrtpLength = 16 + 14;

    private readonly Hash256 _transcript;
    private readonly bool _isInitiator;

    internal PreSharedKey(DeviceId peer, Hash256 transcript, SecretBytes key, bool isInitiator, DateTimeOffset expires) =>
        (Peer, _transcript, Key, _isInitiator, Expires) = (peer, transcript, key, isInitiator, expires);

    /// <summary>Who else has it. Whether that device may do anything is for the application to say.</summary>
    public DeviceId Peer { get; }

    /// <summary>The PSK identity: public, and it names neither device.</summary>
    public string Identity => "dpk-" + Convert.ToHexStringLower(_transcript.AsSpan()[..16]);

    /// <summary>32 bytes.</summary>
    public SecretBytes Key { get; }

    /// <summary>After this no new connection is made with it.</summary>
    public DateTimeOffset Expires { get; }

    /// <summary>Master key (16) and salt (14) of SRTP for one direction: the two must never share a key stream.</summary>
    public SecretBytes SrtpMaster(bool sending) =>
        Key.Derive(sending == _isInitiator ? "dpk-srtp-initiator" : "dpk-srtp-responder", [], SrtpLength);

    /// <summary>Speaks TLS-PSK as the client, over a connection that is taken over.</summary>
    public Task<TlsPskStream> ConnectAsync(Stream transport, CancellationToken cancellationToken = default) =>
        TlsPskStream.ConnectAsync(transport, Identity, Key, cancellationToken);

    /// <inheritdoc/>
    public void Dispose() => Key.Dispose();

    internal PreSharedKey Clone() => new(Peer, _transcript, Key.Clone(), _isInitiator, Expires);
}
