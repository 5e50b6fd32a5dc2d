using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Client.Grains;
using VaultGrid.Client.Operations;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Simulation;

/// <summary>A site's relay. Callers come through its check of rights, without its HTTP and TLS.</summary>
internal sealed class SimulatedRelay(World world, string name, ClusterId cluster)
{
    private (SimulatedSilo Silo, RightsGate Gate)? _serving;

    public string Name => name;

    public ClusterId Cluster => cluster;

    /// <summary>Takes calls to a silo that has started, until it is killed.</summary>
    public void Serve(SimulatedSilo silo) =>
        _serving = (silo, new RightsGate(silo.Host.Services.GetRequiredService<IGrainFactory>(), silo.Clock));

    /// <summary>A client that outlives the silos.</summary>
    public VaultGridClient Connect(CertificateIdentity caller, TimeProvider clock) => new(new Door(world, this, caller, clock));

    private sealed class Door(World world, SimulatedRelay relay, CertificateIdentity caller, TimeProvider clock) : IOperationTransport
    {
        private static readonly Refusal Unreachable = new(RefusalCode.GridUnavailable, "the relay can't be reached");

        public async Task<Outcome<TAnswer>> SendAsync<TArguments, TAnswer>(
            Operation<TArguments, TAnswer> operation,
            TArguments arguments,
            CancellationToken cancellationToken
        )
            where TArguments : notnull
            where TAnswer : notnull
        {
            var way = $"{caller.Name} → {relay.Name} {operation.Id}";
            await world.Network.TravelAsync(way, clock, cancellationToken).ConfigureAwait(false);
            if (relay._serving is not var (silo, gate) || silo.Clock.IsDead)
                return Unreachable;

            RequestContext.Clear();
            var guard = ((VaultGridClient)gate.For(caller, relay: null, hops: 0, caller.Uri)).Transport;
            var asked = guard.SendAsync(operation, arguments, CancellationToken.None);
            await Task.WhenAny(asked, silo.Clock.Death).WaitAsync(cancellationToken);
            var answer = silo.Clock.IsDead || world.Network.Loses(way) ? Unreachable : await asked;
            world.Trace.Call($"{way}: {answer.Refusal?.ToString() ?? "ok"}");
            await world.Network.TravelAsync(way, clock, cancellationToken);
            return answer;
        }
    }
}
