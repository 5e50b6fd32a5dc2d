using System.CommandLine;
using Microsoft.Extensions.Options;
using static VaultGrid.LoadTest.LoadOptions;

namespace VaultGrid.LoadTest;

/// <summary>The command line.</summary>
internal static class LoadCommand
{
    /// <summary>How long after Ctrl-C the process may take to end.</summary>
    public static readonly TimeSpan EndAfterInterruption = TimeSpan.FromSeconds(100);

    // A call under way may take 40 seconds more.
    private static readonly TimeSpan CheckAfterInterruption = TimeSpan.FromSeconds(45);

    public static Command Root()
    {
        var root = new Command(
            "vaultgrid-load",
            "Puts a VaultGrid under load and says what callers saw. Ctrl-C ends it early, with results. "
                + "Exit codes: 0 it ran; 1 it could not, nothing succeeded, or an id was not paid once; 2 usage."
        )
        {
            new System.CommandLine.Help.HelpOption(),
            new VersionOption(),
        };
        foreach (var option in All)
            root.Add(option);
        root.SetAction(RunAsync);
        return root;
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        try
        {
            var mix = OperationMix.Parse(parsed.GetValue(Mix)!);
            var plan = Plan(parsed, parsed.GetValue(Exchange) is null ? mix.ToString() : "exchange");
            var warmUp = parsed.GetValue(WarmUp) is { } seconds ? plan with { Duration = Seconds(WarmUp, seconds), IsWarmUp = true } : null;
            var output = Directory.CreateDirectory(parsed.GetValue(Output)!.FullName);
            using var checking = new CancellationTokenSource();
            await using var interrupted = cancellationToken.Register(() => checking.CancelAfter(CheckAfterInterruption));
            await using var calls = await CallsAsync(parsed, mix, cancellationToken);
            if (warmUp is not null)
                await new LoadRun(calls, warmUp).RunAsync(cancellationToken);
            var stages = parsed.GetValue(FindLimit)
                ? await LimitSearch.RunAsync(calls, plan, cancellationToken)
                : [await new LoadRun(calls, plan).RunAsync(cancellationToken)];
            var report = new LoadReport(stages, await calls.CheckAsync(checking.Token));
            ResultFiles.Write(output, report, parsed.GetValue(Json));
            return report.Best.Succeeded > 0 && report.Payments is not { Faults.Count: > 0 } ? 0 : 1;
        }
        catch (Exception usage) when (usage is UsageException or OptionsValidationException)
        {
            await Console.Error.WriteLineAsync($"vaultgrid-load: error: {usage.Message}", CancellationToken.None);
            return 2;
        }
        catch (Exception failure) when (failure is LocalGridException or LoadException or IOException or UnauthorizedAccessException)
        {
            await Console.Error.WriteLineAsync($"vaultgrid-load: error: {failure.Message}", CancellationToken.None);
            return 1;
        }
    }

    private static async Task<ICalls> CallsAsync(ParseResult parsed, OperationMix mix, CancellationToken cancellationToken)
    {
        if (parsed.GetValue(Exchange) is { } exchange)
        {
            string Given(Option<string?> option) => parsed.GetValue(option) ?? throw new UsageException($"--exchange needs {option.Name}");
            var (address, anvil) = (LoadGuards.Address(exchange, mayBeRemote: null), LoadGuards.Address(Given(Anvil), mayBeRemote: null));
            var token = await File.ReadAllTextAsync(Given(TokenFile), cancellationToken);
            return new ExchangeCalls(address, token.Trim(), parsed.GetValue(Account)!, anvil);
        }

        var asked = TargetSettings.Of(parsed);
        var isRunning = NameRunningGrid(parsed);
        if (isRunning && parsed.GetResult(Silos) is { Implicit: false })
            throw new UsageException("--silos is for a grid that the harness starts, but other options name a running one");
        var own = isRunning
            ? null
            : await OwnGrid.StartAsync(parsed.GetValue(Silos), mix.Has(Operation.Pay), asked.OverGrains, cancellationToken);
        var target = new LoadTarget(own);
        try
        {
            await target.ConnectAsync(own?.Complete(asked) ?? asked, cancellationToken);
            return await GridCalls.OpenAsync(target, mix, cancellationToken);
        }
        catch
        {
            await target.DisposeAsync();
            throw;
        }
    }

    private static LoadPlan Plan(ParseResult parsed, string mix)
    {
        var (rate, findsLimit) = (parsed.GetValue(Rate), parsed.GetValue(FindLimit));
        if (rate is not (null or (> 0 and <= 100_000)))
            throw new UsageException("--rate is above 0 and at most 100000");
        if (rate is not null && findsLimit)
            throw new UsageException("give --rate or --find-limit, not both");
        var callers = InRange(Callers, parsed.GetValue(Callers) ?? (findsLimit ? 256 : 16), 4096);
        return new LoadPlan(callers, rate, Seconds(Duration, parsed.GetValue(Duration)), mix);
    }

    private static TimeSpan Seconds(Option option, int given) => TimeSpan.FromSeconds(InRange(option, given, 3600));
}
