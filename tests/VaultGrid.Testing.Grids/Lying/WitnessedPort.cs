using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Testing;

/// <summary>
/// An enclave whose steps are witnessed before the call returns, as any silo can have them. Otherwise a test would take
/// <c>witness.pending</c> for the refusal of its lie, and a step's answer would pass it unseen, inside another call's.
/// </summary>
internal sealed class WitnessedPort(IEnclavePort enclave, IReadOnlyList<IEnclavePort> witnesses) : IEnclavePort
{
    // The steps of other callers may come first.
    private const int Attempts = 5;

    public async Task<Outcome<ReadOnlyMemory<byte>>> CallAsync(
        EnclaveCallKind kind,
        ReadOnlyMemory<byte> body,
        CancellationToken cancellationToken
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            var answer = await enclave.CallAsync(kind, body, cancellationToken);
            if (answer.Refusal?.Code != RefusalCode.WitnessPending || attempt == Attempts)
                return answer;
            if (await CarryAsync(cancellationToken) is { Answer.IsEmpty: false } done && done.Call == WitnessNeed.CallHash(kind, body.Span))
                return done.Answer;
        }
    }

    private async Task<WitnessNeed?> CarryAsync(CancellationToken cancellationToken)
    {
        if (await TellAsync([]) is not { Request: { } request })
            return null;
        var said = await Task.WhenAll(witnesses.Select(witness => witness.AskAsync(new WitnessCall(request), cancellationToken)));
        return await TellAsync([.. said.Where(word => word.Refusal is null).Select(word => word.Value)]);

        async Task<WitnessNeed?> TellAsync(SignedStatement[] words) =>
            (await enclave.AskAsync(new WitnessesCall(words), cancellationToken)).Is(out var need, out _) ? need : null;
    }
}
