using VaultGrid.Channels;

namespace VaultGrid.Relay;

/// <summary>Makes clients whose calls become this relay's signed messages in a channel.</summary>
internal static class ChannelClient
{
    public static Outcome<VaultGridClient> Create(RelayChannel channel, VaultGridClientOptions reach, RelayTls tls, TimeProvider time)
    {
        var options = new ChannelOptions
        {
            Peer = channel.Peer,
            Life = channel.Life,
            Patience = channel.Patience,
        };
        var handler = new ChannelHandler(new ChannelDirectory(channel.Directory), options, tls.Identity, tls.Authorities, time);
        return VaultGridClient.Over(reach, handler, time);
    }
}
