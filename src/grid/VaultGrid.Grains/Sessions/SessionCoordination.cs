using Microsoft.Extensions.Options;
using VaultGrid.Grains.Clusters;

namespace VaultGrid.Grains.Sessions;

/// <summary>What a coordinator needs besides the session itself; one for the silo.</summary>
internal sealed class SessionCoordination(
    IClusterGateways gateways,
    SessionKeyBook keys,
    HolderBook holders,
    SessionGrudges grudges,
    SessionLoad load,
    SessionKeyView view,
    TimeProvider time,
    IOptions<GridGrainOptions> options,
    SessionInstruments instruments
)
{
    public IClusterGateways Gateways => gateways;

    public SessionKeyBook Keys => keys;

    public HolderBook Holders => holders;

    public SessionGrudges Grudges => grudges;

    public SessionLoad Load => load;

    public SessionKeyView View => view;

    public TimeProvider Time => time;

    public SessionOptions Options => options.Value.Sessions;

    public SessionInstruments Instruments => instruments;
}
