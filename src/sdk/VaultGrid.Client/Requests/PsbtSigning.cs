namespace VaultGrid.Client;

/// <summary>Several holders sign the inputs of a PSBT one by one, which can take longer than one call may.</summary>
public static class PsbtSigning
{
    /// <summary>Executes a request to sign. For a PSBT it repeats that as long as each try signs more inputs.</summary>
    /// <param name="grid">The grid.</param>
    /// <param name="request">The request.</param>
    /// <param name="execute">Executes it once.</param>
    /// <param name="progress">Is told the number of signed inputs before each repetition.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public static async Task<Outcome<RequestStatus>> FinishAsync(
        IVaultGrid grid,
        SignRequest request,
        Func<Task<Outcome<RequestStatus>>> execute,
        Action<int>? progress,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(grid);
        ArgumentNullException.ThrowIfNull(request);
        ArgumentNullException.ThrowIfNull(execute);
        var signed = 0;
        while (true)
        {
            var outcome = await execute().ConfigureAwait(false);
            if (
                outcome.Refusal?.Code != RefusalCode.GridUnavailable
                || request.Subject is not SigningSubject.Document { IsSignedInParts: true }
            )
                return outcome;
            var filed = await grid.GetRequestAsync(request.Id, cancellationToken).ConfigureAwait(false);
            if (!filed.Is(out var status, out _) || status.Signatures is not { } signatures || signatures.Count <= signed)
                return outcome;
            signed = signatures.Count;
            progress?.Invoke(signed);
        }
    }
}
