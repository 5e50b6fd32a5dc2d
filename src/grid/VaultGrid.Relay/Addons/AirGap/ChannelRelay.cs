namespace VaultGrid.Relay;

/// <summary>
/// The grid behind a channel: calls become signed messages of this relay, which another one carries out (the external relay of an air gap).
/// </summary>
internal sealed class ChannelRelay : IVaultGridProvider, IDisposable
{
    private readonly VaultGridClient _client;
    private readonly CertificateIdentity _self;

    public ChannelRelay(RelayOptions options, RelayTls tls, TimeProvider time)
    {
        var channel = options.Channel ?? throw new InvalidOperationException("A relay with a channel has one.");

        // No repetition: the message lies in the channel until it is answered.
        var reach = new VaultGridClientOptions
        {
            Address = RelayChannel.PlaceholderAddress,
            Timeout = options.Limits.RequestTimeout,
            Retries = 0,
        };
        if (!ChannelClient.Create(channel, reach, tls, time).Is(out var client, out var refusal))
            throw new RelayStartException($"{RelayOptions.Section}:Channel is refused ({refusal})");
        _client = client;
        _self = tls.Identity.Certificate.Identity;
    }

    public IVaultGrid For(Caller caller) => caller.Identity == _self ? _client : _client.OnBehalfOf(caller.Identity, caller.Hops + 1);

    public void Dispose() => _client.Dispose();
}
