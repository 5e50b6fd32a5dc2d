using System.Diagnostics.Metrics;

namespace VaultGrid.Relay;

/// <summary>Measures how long what the relay lives by still lasts: its certificate, and the newest revocation lists.</summary>
internal sealed class RelayLasting(IMeterFactory meters, RelayTls tls, TimeProvider time) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        var meter = meters.Create(RelayInstruments.MeterName);
        meter.CreateObservableGauge(
            "vaultgrid.relay.certificate.remaining",
            Certificate,
            "s",
            "How long the relay's own certificate is still valid."
        );
        meter.CreateObservableGauge(
            "vaultgrid.relay.revocations.remaining",
            Lists,
            "s",
            "How long until the first of the newest revocation lists is overdue."
        );
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private double Certificate() => (tls.Identity.Certificate.NotAfter - time.GetUtcNow()).TotalSeconds;

    // A CA that another one has succeeded writes no more lists.
    private IEnumerable<Measurement<double>> Lists()
    {
        var (known, now) = (tls.Authorities.Current, time.GetUtcNow());
        var ends = known
            .Authorities.Where(authority => authority.Equals(known.InForce(authority.Role, authority.Cluster, now)))
            .Select(known.ListOf)
            .OfType<RevocationList>()
            .Select(list => list.NextUpdate)
            .ToList();
        return ends.Count > 0 ? [new Measurement<double>((ends.Min() - now).TotalSeconds)] : [];
    }
}
