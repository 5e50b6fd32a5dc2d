using VaultGrid.Client.Grains;
using VaultGrid.Grains;

namespace VaultGrid.Relay;

/// <summary>What lies behind a relay on its own: another relay where one is named, else the silos, as a client of Orleans.</summary>
internal static class GridBehind
{
    public static void Add(WebApplicationBuilder builder, Uri? upstream, RelayMembership? membership, bool isTraced)
    {
        if (builder.Configuration.GetSection($"{RelayOptions.Section}:{nameof(RelayOptions.Channel)}").Exists())
        {
            RelayAddons.AddGridBehindAirGap(builder.Services);
            return;
        }

        if (upstream is not null)
        {
            builder.Services.AddSingleton<IVaultGridProvider, UpstreamRelay>();
            return;
        }

        if (membership is not { Connection.Length: > 0 })
            throw new RelayStartException($"{RelayOptions.Section} names neither an Upstream relay nor the silos' Membership:Connection");
        if (DatabaseConnection.Fault($"{RelayOptions.Section}:Membership:Connection", membership.Connection) is { } fault)
            throw new RelayStartException(fault);

        builder.Services.AddDatabaseOutageLog(DatabaseConnection.ForClient(membership.Connection).ConnectionString);
        builder.AddVaultGridGrainClient(
            new()
            {
                Connection = membership.Connection,
                ClusterId = membership.ClusterId,
                ServiceId = membership.ServiceId,
            }
        );
        if (isTraced)
            builder.Services.AddSingleton<IOutgoingGrainCallFilter, OutgoingTrace>();
        builder.Services.AddSingleton<IVaultGridProvider, GrainGridProvider>();
    }
}
