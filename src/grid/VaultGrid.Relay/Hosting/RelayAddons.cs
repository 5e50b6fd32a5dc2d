using System.CommandLine;
using VaultGrid.Platform;

namespace VaultGrid.Relay;

/// <summary>All that the relay takes from add-ons. No other file outside <c>Addons</c> names one.</summary>
internal static class RelayAddons
{
    /// <summary>The commands that serve isolated nodes.</summary>
    public static IEnumerable<Command> Commands() => [PlatformCommands.Group(), WatchNodeCommand.Create()];

    /// <summary>Passes devices' registrations on to DPK's key manager.</summary>
    public static void AddDeviceRegistrar(IServiceCollection services) => services.AddSingleton<IDeviceRegistrar, KeyManagerSocket>();

    public static void AddGridBehindAirGap(IServiceCollection services) => services.AddSingleton<IVaultGridProvider, ChannelRelay>();

    public static bool IsBehindAirGap(IVaultGridProvider grid) => grid is ChannelRelay;

    public static Outcome<VaultGridClient> ClientOver(
        RelayChannel channel,
        VaultGridClientOptions reach,
        RelayTls tls,
        TimeProvider time
    ) => ChannelClient.Create(channel, reach, tls, time);
}
