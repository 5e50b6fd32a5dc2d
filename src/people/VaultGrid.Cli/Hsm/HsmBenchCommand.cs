using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Hsm;

/// <summary>
/// Measures shared keys on a grid of its own on this machine, and prints the table beside what was published of another system.
/// </summary>
internal sealed class HsmBenchCommand()
    : LeafCommand(
        "bench",
        "Measure generation, signatures, validation, encryption and decryption for an (n, f) on this machine",
        "vaultgrid hsm bench sign --callers 8 --nodes 7 --faulty 2"
    )
{
    private const int LocalGridLimit = 16;
    private const int PreparedSessions = 64;
    private const int MostCallers = 64;

    private readonly Argument<string> _operation = new Argument<string>("OPERATION")
    {
        Description = "What is measured",
        DefaultValueFactory = _ => "all",
    }.Among("keygen", "sign", "valsign", "enc", "dec", "all");
    private readonly Option<int> _callers = Inputs.Optional("--callers N", "How many call at a time", 1);
    private readonly Option<int> _nodes = Inputs.Optional("--nodes N", "How many nodes hold each key (n)", 4);
    private readonly Option<int> _faulty = Inputs.Optional("--faulty F", "How many of them may be malicious (f)", 1);
    private readonly Option<int> _operations = Inputs.Optional("--operations N", "How many operations each row is the mean of", 1000);
    private readonly Option<int> _generations = Inputs.Optional(
        "--generations N",
        "How many keys of each scheme are generated, at most 400",
        100
    );

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var (n, f, operations, generations) = (run.Get(_nodes), run.Get(_faulty), run.Get(_operations), run.Get(_generations));
        if (f < 1 || n < (2L * f) + 1 || n > LocalGridLimit)
            throw CommandEndedException.Usage($"--faulty is at least 1, and --nodes from 2f + 1 to {LocalGridLimit}");
        if (operations is < 1 or > 1_000_000 || generations is < 1 or > 400)
            throw CommandEndedException.Usage("--operations is 1 to 1000000, --generations 1 to 400");
        var callers = run.Get(_callers);
        if (callers is < 1 or > MostCallers)
            throw CommandEndedException.Usage($"--callers is 1 to {MostCallers}");

        run.Screen.Progress($"starting {n} enclave processes, a silo and its relay");
        try
        {
            await using var grid = await LocalVaultGrid.BringUpAsync(new LocalGridOptions { Nodes = n }, null, run.Time, run.Cancellation);
            var rows = new List<(string Name, Figure Figure)>();
            await MeasureAsync(
                run,
                grid,
                new SharedKeyFigures(grid.SharedKeys, grid.SharedKeys.Caller, grid.SharedKeys.Holders(n, f), callers),
                operations,
                generations,
                rows
            );
            return Table(rows, n, f, callers);
        }
        catch (LocalGridException failed)
        {
            throw new CommandEndedException(ExitCode.Refused, "grid.failed", failed.Message);
        }
    }

    private async Task MeasureAsync(
        Invocation run,
        LocalVaultGrid grid,
        SharedKeyFigures figures,
        int operations,
        int generations,
        List<(string Name, Figure Figure)> rows
    )
    {
        bool IsAsked(string operation) => run.Get(_operation) is var asked && (asked == "all" || asked == operation);

        async Task AddAsync(string operation, string name, Func<Task<Figure>> measure)
        {
            if (!IsAsked(operation))
                return;
            run.Screen.Progress(name);
            rows.Add((name, await measure()));
        }

        Func<Task> Approve(RequestDocument request, byte[] policy)
        {
            var approvals = grid.Requests.Approve(request, 2);
            return () => grid.Requests.DoAsync(request, policy, approvals, run.Cancellation);
        }

        if (IsAsked("sign") || IsAsked("valsign"))
            await grid.RestartSiloAsync(pool: 0, run.Cancellation);
        await AddAsync("keygen", "DKG Schnorr", () =>
            figures.GenerationAsync(KeyKind.FrostSecp256k1, generations, Approve, run.Cancellation)
        );
        await AddAsync("keygen", "DKG BLS", () => figures.GenerationAsync(KeyKind.Bls, generations, Approve, run.Cancellation));
        var schnorr = await figures.NewKeyAsync(KeyKind.FrostSecp256k1, run.Cancellation);
        var bls = await figures.NewKeyAsync(KeyKind.Bls, run.Cancellation);
        var symmetric = await figures.NewKeyAsync(KeyKind.Dise, run.Cancellation);
        await AddAsync("sign", "sign Schnorr", () => figures.SignatureAsync(schnorr, operations, pooled: false, run.Cancellation));
        await AddAsync("sign", "sign BLS", () => figures.SignatureAsync(bls, operations, null, run.Cancellation));
        await AddAsync("valsign", "validate Schnorr", () => figures.ValidationAsync(schnorr, operations, run.Cancellation));
        await AddAsync("valsign", "validate BLS", () => figures.ValidationAsync(bls, operations, run.Cancellation));
        await AddAsync("enc", "encrypt DiSE", () => figures.EncryptionAsync(symmetric, operations, run.Cancellation));
        await AddAsync("dec", "decrypt DiSE", () => figures.DecryptionAsync(symmetric, operations, run.Cancellation));

        // Nonces are prepared while nobody signs, which among several callers is never.
        if (!IsAsked("sign") || run.Get(_callers) > 1)
            return;
        await grid.RestartSiloAsync(PreparedSessions, run.Cancellation);
        await AddAsync("sign", "sign Schnorr pooled", () => figures.SignatureAsync(schnorr, operations, pooled: true, run.Cancellation));
    }

    private static Report Table(IReadOnlyList<(string Name, Figure Figure)> rows, int n, int f, int callers)
    {
        double? Published(string row) => callers == 1 ? PublishedFigures.For(row, n, f) : null;
        var json = new JsonObject
        {
            ["nodes"] = n,
            ["faulty"] = f,
            ["callers"] = callers,
            ["rows"] = new JsonArray([
                .. rows.Select(row =>
                    (JsonNode)
                        new JsonObject
                        {
                            ["name"] = row.Name,
                            ["unit"] = "ms",
                            ["mean"] = Number(row.Figure.Mean),
                            ["deviation"] = Number(row.Figure.Deviation),
                            ["median"] = Number(row.Figure.Median),
                            ["count"] = row.Figure.Count,
                            ["perSecond"] = Number(row.Figure.PerSecond),
                            ["published"] = Published(row.Name),
                        }
                ),
            ]),
        };
        return new Report(json)
            .Line(
                $"({n},{f}), {(callers == 1 ? "one client" : $"{callers} callers")} over REST, all processes on this machine; milliseconds"
            )
            .Table(
                ["operation", "mean", "deviation", "median", "operations", "per second", "published", "mean / published"],
                rows.Select(row =>
                    new[]
                    {
                        row.Name,
                        Text(row.Figure.Mean),
                        Text(row.Figure.Deviation),
                        Text(row.Figure.Median),
                        row.Figure.Count.ToString(CultureInfo.InvariantCulture),
                        Text(row.Figure.PerSecond),
                        Published(row.Name) is { } published ? published.ToString("0.0", CultureInfo.InvariantCulture) : "-",
                        Published(row.Name) is { } peer ? Text(row.Figure.Mean / peer) : "-",
                    }
                )
            )
            .Line("published: the system that this one follows, with one client on 16 servers with 1 GbE (docs/more/keys.md)");
    }

    private static double? Number(double value) => double.IsFinite(value) ? Math.Round(value, 4) : null;

    private static string Text(double value) => double.IsFinite(value) ? value.ToString("0.000", CultureInfo.InvariantCulture) : "-";
}
