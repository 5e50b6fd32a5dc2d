using System.Security.Cryptography;

namespace VaultGrid.Benchmarks;

/// <summary>
/// ECDSA of shared keys the whole way: a client's own call through the SDK's key handle, the grains and enclave processes.
/// </summary>
internal sealed class EcdsaGridRows(Report report, Effort effort, SharedKeyGrid grid, CancellationToken cancellationToken)
{
    public const string Whole = "sign ECDSA (3,1)";
    public const string Loaded = "sign ECDSA (4,1), 64 callers";
    public const string Prepared = "sign ECDSA (4,1), prepared, idle caller, p50";

    private const string PreparedSchnorr = "sign Schnorr (4,1), prepared, idle caller, p50";
    private const int WarmUps = 4;
    private const SigningAlgorithm Ecdsa = SigningAlgorithm.EcdsaSecp256k1;

    // Long enough for the grid to replace the session that a signature took.
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(60);

    /// <summary>Measures on a grid of four nodes whose silo prepares nothing, and leaves it with one that does.</summary>
    public async Task MeasureAsync()
    {
        var (three, four) = (await NewKeyAsync(KeyKind.Ecdsa, 3), await NewKeyAsync(KeyKind.Ecdsa, 4));
        var schnorr = await NewKeyAsync(KeyKind.FrostSecp256k1, 4);
        await WholeAsync(await grid.OpenAsync(three, cancellationToken));
        await LoadedAsync(await grid.OpenAsync(four, cancellationToken));
        await grid.StartSiloAsync(pool: 64, cancellationToken);
        await PreparedAsync(await grid.OpenAsync(four, cancellationToken), await grid.OpenAsync(schnorr, cancellationToken));
    }

    /// <summary>One signature of 32 fresh bytes, which the handle verifies.</summary>
    public static async Task SignAsync(IKey key, CancellationToken cancellationToken, SigningAlgorithm algorithm = Ecdsa)
    {
        var input = new SignInput(algorithm, RandomNumberGenerator.GetBytes(Hash256.Length));
        if ((await key.SignAsync(input, Authorisation.OwnCall, cancellationToken)).Refusal is { } refusal)
            throw new BenchmarkException($"a signature was refused: {refusal}");
    }

    private async Task<KeyId> NewKeyAsync(KeyKind kind, int holders)
    {
        var policy = grid.Keys.Policy(KeyId.Parse($"{kind.Name()}-of-{holders}"), kind);
        var request = grid.Keys.GenerateRequest(policy, kind, grid.Keys.Holders(holders, 1));
        await grid.Approve(request, policy.ToUtf8(), cancellationToken)();
        return policy.KeyId;
    }

    private async Task WholeAsync(IKey key)
    {
        await WarmUpAsync(key, callers: 4);
        var times = await RoundsAsync(async () => (await SignAsync(key, 1, effort.Count(200))).Milliseconds.Average());
        report.Add(Whole, "ms", times);
    }

    private async Task LoadedAsync(IKey key)
    {
        var count = effort.Count(600);
        _ = await SignAsync(key, 64, count);
        var (own, theirs) = (Rate.ProcessorTime(), grid.EnclaveTime());
        report.Add(Loaded, "1/s", await RoundsAsync(async () => (await SignAsync(key, 64, count)).PerSecond), ThresholdRows.Throughput);

        var (ownUsed, theirsUsed, all) = (Rate.ProcessorTime() - own, grid.EnclaveTime() - theirs, count * effort.Rounds);
        report.Add($"{Loaded}: processor time", "ms", new Sample((ownUsed + theirsUsed).TotalMilliseconds / all, 0));
        report.Add($"{Loaded}: processor time in enclaves", "ms", new Sample(theirsUsed.TotalMilliseconds / all, 0));
    }

    private async Task PreparedAsync(IKey ecdsa, IKey schnorr)
    {
        // The first calls of each warm-up take prepared sessions, which the pauses refill.
        for (var round = 0; round < 2; round++)
        {
            await WarmUpAsync(ecdsa, callers: 1);
            await WarmUpAsync(schnorr, callers: 1, SigningAlgorithm.Schnorr);
        }

        var rounds = new List<(double Ecdsa, double Schnorr)>();
        while (rounds.Count < effort.Rounds)
            rounds.Add((await MedianAsync(ecdsa, Ecdsa), await MedianAsync(schnorr, SigningAlgorithm.Schnorr)));
        report.Add(PreparedSchnorr, "ms", Sample.Of(rounds.Select(round => round.Schnorr)));
        report.Add(Prepared, "ms", Sample.Of(rounds.Select(round => round.Ecdsa)), PreparedSchnorr);

        async Task<double> MedianAsync(IKey key, SigningAlgorithm algorithm) =>
            Sample.Percentile((await SignAsync(key, 1, effort.Count(64), algorithm, Between)).Milliseconds, 0.5);
    }

    // Runtimes compile what is hot in the pauses.
    private async Task WarmUpAsync(IKey key, int callers, SigningAlgorithm algorithm = Ecdsa)
    {
        for (var round = 0; round < WarmUps; round++)
        {
            _ = await SignAsync(key, callers, effort.Count(150), algorithm);
            await grid.SettleAsync(cancellationToken);
        }
    }

    private async Task<Sample> RoundsAsync(Func<Task<double>> round)
    {
        var values = new List<double>();
        while (values.Count < effort.Rounds)
            values.Add(await round());
        return Sample.Of(values);
    }

    private Task<CallersRun> SignAsync(IKey key, int callers, int count, SigningAlgorithm algorithm = Ecdsa, TimeSpan? between = null) =>
        Callers.RunAsync(
            callers,
            count,
            _ => SignAsync(key, cancellationToken, algorithm),
            between is { } pause ? () => Task.Delay(pause, cancellationToken) : null
        );
}
