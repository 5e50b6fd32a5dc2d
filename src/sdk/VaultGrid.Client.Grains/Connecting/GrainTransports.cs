using VaultGrid.Client.Operations;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Grains;

/// <summary>Takes a service's calls to the grains, with the rights check, time limit and repetitions of REST.</summary>
internal sealed class GrainTransports(IGrainFactory grains, SiloConnection silos, TimeProvider time) : IDirectTransports
{
    private readonly RightsGate _gate = new(grains, time);

    public IOperationTransport For(CertificateIdentity caller, VaultGridClientOptions options) =>
        new Transport(_gate.GuardOf(caller, relay: null, hops: 0, caller.Uri), silos, options, time);

    private sealed class Transport(Guard guard, SiloConnection silos, VaultGridClientOptions options, TimeProvider time)
        : IOperationTransport
    {
        private readonly RetryPlan _plan = new(options);
        private readonly OrderGate _payments = new();

        public async Task<Outcome<TAnswer>> SendAsync<TArguments, TAnswer>(
            Operation<TArguments, TAnswer> operation,
            TArguments arguments,
            CancellationToken cancellationToken
        )
            where TArguments : notnull
            where TAnswer : notnull
        {
            for (var attempt = 0; ; attempt++)
            {
                var outcome = await _payments.WithinAsync(operation.PaymentStep, arguments, OnceAsync).ConfigureAwait(false);
                if (outcome.Refusal is not { } refusal)
                    return outcome;
                if (_plan.Wait(refusal, attempt, operation.Route.IsIdempotent(arguments), asked: null) is not { } wait)
                    return outcome;
                await Task.Delay(wait, time, cancellationToken).ConfigureAwait(false);
            }

            Task<Outcome<TAnswer>> OnceAsync() => TryAsync(limit => guard.SendAsync(operation, arguments, limit), cancellationToken);
        }

        private async Task<Outcome<T>> TryAsync<T>(Func<CancellationToken, Task<Outcome<T>>> call, CancellationToken cancellationToken)
            where T : notnull
        {
            using var limit = new CancellationTokenSource(options.Timeout, time);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellationToken);
            try
            {
                await silos.Reached.WaitAsync(either.Token).ConfigureAwait(false);
                var outcome = await call(either.Token).WaitAsync(either.Token).ConfigureAwait(false);
                cancellationToken.ThrowIfCancellationRequested();
                return outcome;
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
            {
                var why = silos.Reached.IsCompleted ? "the grid did not answer" : "no silo was reached";
                return new Refusal(RefusalCode.GridUnavailable, $"{why} within {options.Timeout.TotalSeconds:0.###} seconds");
            }
        }
    }
}
