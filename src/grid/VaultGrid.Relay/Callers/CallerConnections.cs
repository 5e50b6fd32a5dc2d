using System.Threading.RateLimiting;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http.Features;

namespace VaultGrid.Relay;

/// <summary>
/// Counts the open connections of each certificate's holder and closes what is too much: nobody takes the places of all others.
/// </summary>
internal sealed class CallerConnections(CallerCheck check, RelayLimits limits) : IDisposable
{
    private readonly PartitionedRateLimiter<string> _open = PartitionedRateLimiter.Create<string, string>(holder =>
        RateLimitPartition.GetConcurrencyLimiter(holder, _ => new() { PermitLimit = limits.ConnectionsPerCaller, QueueLimit = 0 })
    );

    /// <summary>A part of the listener, behind TLS: only there is known whose connection it is.</summary>
    public ConnectionDelegate Count(ConnectionDelegate next) =>
        async connection =>
        {
            var holder = check.HolderOf(connection.Features.Get<ITlsConnectionFeature>()?.ClientCertificate);
            using var place = holder is null ? null : _open.AttemptAcquire(holder);
            if (place is { IsAcquired: false })
            {
                RelayInstruments.OnSurplus();
                return;
            }

            await next(connection);
        };

    public void Dispose() => _open.Dispose();
}
