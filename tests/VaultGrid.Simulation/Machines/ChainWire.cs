using System.Text.Json;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Simulation;

/// <summary>A silo's line to the blockchain nodes. It shows each chain the transactions that leave the silo.</summary>
internal sealed class ChainWire : DelegatingHandler
{
    private const string Way = "chain";

    private readonly IReadOnlyList<SimulatedChain> _chains;

    public ChainWire(World world, TimeProvider silo, IReadOnlyList<SimulatedChain> chains)
    {
        _chains = chains;
        InnerHandler = new MemoryNodeHandler([.. chains.Select(chain => chain.Ledger)]) { Before = TravelAsync, After = TravelAsync };

        async Task TravelAsync(CancellationToken cancellationToken)
        {
            await world.Network.TravelAsync(Way, silo, cancellationToken);
            if (world.Network.Loses(Way))
                throw new HttpRequestException("the connection broke");
        }
    }

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        using var call = JsonDocument.Parse(await request.Content!.ReadAsByteArrayAsync(cancellationToken));
        var method = call.RootElement.GetProperty("method").GetString();
        _chains.FirstOrDefault(chain => chain.SendMethod == method)?.OnSent(call.RootElement.GetProperty("params")[0].GetString()!);
        return await base.SendAsync(request, cancellationToken);
    }
}
