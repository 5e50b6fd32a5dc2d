using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using Npgsql;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Benchmarks;

/// <summary>Payments without people on <see cref="PayingGrid"/>, over REST, each beside the bare signature of the same key.</summary>
internal sealed partial class PayoutRows(Report report, Effort effort, PayingGrid grid, CancellationToken cancellationToken)
{
    public const string Processor = "payment, processor time of grid and database";
    public const string Flooded = "payments mined at four times the limit";
    public const string Enclaves = "sign ECDSA (3,1), processor time of enclaves";
    public const string UnderTotal = "sign ECDSA under a total, idle caller, p50";
    public const string Limit = "payments mined at the limit";
    public const string Idle = "payment by own call, idle caller, p50";

    private const string Signature = "the same key's bare signature";

    private const int Many = 32,
        Times = 4;

    // Long enough for the grid to replace the session that a signature took.
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(60);
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private int _payments;
    private long _signatures;

    private int InRound => effort.Count(400);

    private LocalVaultGrid Local => grid.Local;

    public static async Task MeasureAsync(Report report, Effort effort, CancellationToken cancellationToken)
    {
        await using var grid = await BringUpAsync(cancellationToken);
        await new PayoutRows(report, effort, grid, cancellationToken).MeasureAsync();
    }

    /// <summary>Rounds at the limit for a comparison. They are half as long, so that the sides' turns are close together.</summary>
    public static async IAsyncEnumerable<Row[]> RoundsAsync(Effort effort, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await using var grid = await BringUpAsync(cancellationToken);
        var rows = new PayoutRows(new Report(), effort with { Scale = effort.Scale / 2 }, grid, cancellationToken);
        var account = await grid.OpenAsync(hasTotal: true, cancellationToken);
        var payer = await grid.PayerAsync(grid.Local.Client, account, cancellationToken);
        while (true)
        {
            var (bare, paid, rate, _) = await rows.RoundAsync(account, payer);
            yield return
            [
                new(Limit, "1/s", rate),
                new(Enclaves, "ms", bare.Enclaves),
                new(Processor, "ms", paid.All, Peer: Signature, PeerValue: bare.All),
            ];
        }
    }

    private static Task<PayingGrid> BringUpAsync(CancellationToken cancellationToken)
    {
        Progress.Say("payouts: bringing up the recommended set-up");
        return PayingGrid.BringUpAsync(new LocalGridOptions { SafeDatabase = true, OneCallerForMany = true }, cancellationToken);
    }

    private async Task MeasureAsync()
    {
        var (hot, free) = (
            await grid.OpenAsync(hasTotal: true, cancellationToken),
            await grid.OpenAsync(hasTotal: false, cancellationToken)
        );
        var payer = await grid.PayerAsync(Local.Client, hot, cancellationToken);
        var limit = await LoadedAsync(hot, payer);
        await IdleAsync(hot, free, payer);
        await FloodedAsync(hot, limit);
    }

    private async Task<double> LoadedAsync(WalletAccountStatus account, OwnCallPayer payer)
    {
        var rounds = new List<(Cost Bare, Cost Paid, double Rate, double Bytes)>();
        for (var round = -effort.WarmUps; round < effort.Rounds; round++)
            rounds.Add(await RoundAsync(account, payer));
        rounds.RemoveRange(0, effort.WarmUps);

        var (bareAll, rates) = (Sample.Of(rounds.Select(round => round.Bare.All)), Sample.Of(rounds.Select(round => round.Rate)));
        report.Add(Processor, "ms", Sample.Of(rounds.Select(round => round.Paid.All)), Signature, bareAll);
        report.AddLimited(Enclaves, "ms", Sample.Of(rounds.Select(round => round.Bare.Enclaves)), RawRows.SharedEcdsa);
        report.Add(Limit, "1/s", rates);
        report.Add("payment, growth of the database", "KiB", Sample.Of(rounds.Select(round => round.Bytes / 1024)));
        return rates.Median;
    }

    private async Task<(Cost Bare, Cost Paid, double Rate, double Bytes)> RoundAsync(WalletAccountStatus account, OwnCallPayer payer)
    {
        var bare = await CostAsync(() => Callers.RunAsync(Many, InRound, _ => SignAsync(account)));
        var (rate, stored) = (0.0, await StoredAsync());
        var paid = await CostAsync(async () =>
        {
            rate = await MinedRateAsync(account, () => Callers.RunAsync(Many, InRound, _ => PayAsync(payer)));
            await UntilFinalAsync(account);
        });
        return (bare, paid, rate, (await StoredAsync() - stored) / InRound);
    }

    private async Task IdleAsync(WalletAccountStatus hot, WalletAccountStatus free, OwnCallPayer payer)
    {
        var rounds = new List<(double Total, double Free, double Paid)>();
        for (var round = 0; round <= effort.Rounds; round++)
            rounds.Add(
                (
                    await MedianAsync(() => SignAsync(hot)),
                    await MedianAsync(() => SignAsync(free)),
                    await MedianAsync(() => PayAsync(payer))
                )
            );
        rounds.RemoveAt(0);
        await UntilFinalAsync(hot);

        var without = Sample.Of(rounds.Select(round => round.Free));
        report.Add(UnderTotal, "ms", Sample.Of(rounds.Select(round => round.Total)), "a prepared one without a total", without);
        report.Add(Idle, "ms", Sample.Of(rounds.Select(round => round.Paid)));

        async Task<double> MedianAsync(Func<Task> call)
        {
            var run = await Callers.RunAsync(1, 32, _ => call(), () => Task.Delay(Between, cancellationToken));
            return Sample.Percentile(run.Milliseconds, 0.5);
        }
    }

    // The client repeats nothing, so a payment that is refused halfway would leave its nonce open.
    private async Task FloodedAsync(WalletAccountStatus account, double limit)
    {
        using var client = Local.NewClient(retries: 0);
        var (payer, rates) = (await grid.PayerAsync(client, account, cancellationToken), new List<double>());
        for (var round = 0; round < effort.Shorter.Rounds; round++)
        {
            rates.Add(await MinedRateAsync(account, () => Callers.OnTimeAsync(Times * limit, effort.Round * 12, _ => OfferAsync())));
            await SettleAsync();
        }

        report.Add(Flooded, "1/s", Sample.Of(rates), Limit);

        async Task OfferAsync()
        {
            if ((await payer.PayAsync(NextOrder(), cancellationToken)).Refusal is { } refusal && !refusal.Code.IsRetriable())
                throw new BenchmarkException($"a payment was refused: {refusal}");
        }
    }

    // The wait for the last block is no work of the grid, so the time ends when the node has the last transaction.
    private async Task<double> MinedRateAsync(WalletAccountStatus account, Func<Task> pay)
    {
        var (before, clock) = (await grid.MinedAsync(account, cancellationToken), Stopwatch.StartNew());
        await pay();
        while (await HasAsync(account, PaymentStates.Signed) && clock.Elapsed < Patience / 4)
            await Task.Delay(TimeSpan.FromMilliseconds(20), cancellationToken);
        var taken = clock.Elapsed;
        await grid.Chain.MineAsync(1, cancellationToken);
        return (await grid.MinedAsync(account, cancellationToken) - before) / taken.TotalSeconds;
    }

    private async Task UntilFinalAsync(WalletAccountStatus account)
    {
        for (
            var clock = Stopwatch.StartNew();
            await HasAsync(account, PaymentStates.Sent) || await HasAsync(account, PaymentStates.Included);

        )
        {
            if (clock.Elapsed > Patience)
                throw new BenchmarkException("payments did not become final");
            await Task.Delay(TimeSpan.FromMilliseconds(250), cancellationToken);
        }

        while ((await Local.Client.Webhooks.GetAsync("payments", cancellationToken)).Value.Pending > 0)
            await Task.Delay(TimeSpan.FromMilliseconds(250), cancellationToken);
    }

    private async Task<bool> HasAsync(WalletAccountStatus account, string state) =>
        (await Local.Client.Wallet.ListPaymentsAsync(account.Name, new PaymentQuery { State = state, Limit = 1 }, cancellationToken))
            .Value
            .Items
            .Count > 0;

    private PaymentOrder NextOrder() => PayingGrid.Order($"payout-{Interlocked.Increment(ref _payments)}");

    private Task PayAsync(OwnCallPayer payer) => PayAsync(payer, NextOrder());

    private async Task PayAsync(OwnCallPayer payer, PaymentOrder order)
    {
        if ((await payer.PayAsync(order, cancellationToken)).Refusal is { } refusal)
            throw new BenchmarkException($"a payment was refused: {refusal}");
    }

    // A transfer as the wallet builds one, with a nonce that no payment gets.
    private async Task SignAsync(WalletAccountStatus account)
    {
        var nonce = (ulong)(int.MaxValue + Interlocked.Increment(ref _signatures));
        var transfer = RlpItem.ListOf(
            RlpItem.Of(grid.Chain.ChainId),
            RlpItem.Of(nonce),
            RlpItem.Of(1UL),
            RlpItem.Of(2_000_000_000UL),
            RlpItem.Of(21_000UL),
            RlpItem.Of(EthereumAddress.Parse(account.Address).Value.AsSpan()),
            RlpItem.Of(1UL),
            RlpItem.Of(0UL),
            RlpItem.ListOf()
        );
        byte[] bytes = [2, .. transfer.Encode()];
        var asked = new SubjectParameters(
            new SigningSubject.Document(SigningAlgorithm.EthereumTransaction, Hash256.Sha256(bytes), null),
            DerivationPath.Parse(account.Path).Value
        );
        var call = OwnCall.ToSign(Local.Identity, account.Key!.Value, account.Clusters, asked, bytes, DateTimeOffset.UtcNow);
        if ((await Local.Client.ExecuteApprovedAsync(call, [], cancellationToken)).Refusal is { } refusal)
            throw new BenchmarkException($"a signature was refused: {refusal}");
    }

    private async Task<Cost> CostAsync(Func<Task> work)
    {
        await SettleAsync();
        var (all, enclaves) = (AllTime(), EnclaveTime());
        await work();
        await SettleAsync();
        return new Cost((AllTime() - all).TotalMilliseconds / InRound, (EnclaveTime() - enclaves).TotalMilliseconds / InRound);
    }

    private Task SettleAsync() => Usage.SettleAsync(AllTime, cancellationToken);

    private TimeSpan EnclaveTime() => Usage.Time(Local.Nodes.Select(node => node.Process.Id));

    private TimeSpan AllTime() =>
        EnclaveTime()
        + Usage.Time(Local.Silos.Append(Local.Relay).Distinct().Select(part => part.Id))
        + Usage.TimeWithChildren(Local.Database!.Id);

    private async Task<double> StoredAsync()
    {
        var settings = JsonNode.Parse(await File.ReadAllTextAsync(Local.SiloFile, cancellationToken))!;
        await using var source = NpgsqlDataSource.Create((string)settings["VaultGrid"]!["Storage"]!["Connection"]!);
        await using var vacuum = source.CreateCommand("VACUUM");
        await vacuum.ExecuteNonQueryAsync(cancellationToken);
        await using var size = source.CreateCommand("SELECT pg_database_size(current_database())");
        return (long)(await size.ExecuteScalarAsync(cancellationToken))!;
    }

    // Milliseconds for each call of a round.
    private sealed record Cost(double All, double Enclaves);
}
