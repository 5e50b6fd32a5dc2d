using System.Text.Json;

namespace VaultGrid.LoadTest;

/// <summary>Writes what came of a load: load.json, load.svg, and a few lines for who waits.</summary>
internal static class ResultFiles
{
    private const int ShownFaults = 10;

    private static readonly JsonSerializerOptions Indented = new(JsonSerializerDefaults.Web) { WriteIndented = true };

    public static void Write(DirectoryInfo directory, LoadReport report, bool printsJson)
    {
        var (json, picture) = (JsonOf(report), Path.Combine(directory.FullName, "load.svg"));
        var title = report.Stages is [var only]
            ? only.Plan.ToString()
            : $"1 to {report.Stages[^1].Plan.Callers} callers, {report.Best.Plan.Mix}";
        File.WriteAllText(Path.Combine(directory.FullName, "load.json"), json + "\n");
        File.WriteAllText(picture, LatencyPicture.Draw(title, report.Stages));
        foreach (var line in printsJson ? [json] : Summary(report).Append(picture))
            Console.WriteLine(line);
    }

    private static string JsonOf(LoadReport report)
    {
        var result = report.Best;
        var json = new
        {
            load = result.Plan.ToString(),
            seconds = result.Elapsed.TotalSeconds,
            operations = Used(result)
                .Select(operation => new
                {
                    name = NameOf(operation),
                    count = operation.Succeeded,
                    perSecond = PerSecond(operation.Succeeded, result),
                    refused = operation.Failures.AggregateBy(same => same.First.Code, 0L, (sum, same) => sum + same.Count).ToDictionary(),
                    reasons = operation.Failures.Select(same => new
                    {
                        same.First.Code,
                        same.First.Reason,
                        same.First.Detail,
                        same.Count,
                    }),
                    milliseconds = Latencies(operation.Latencies),
                }),
            timeline = result.Seconds.Select(
                (second, number) =>
                    new
                    {
                        second = number + 1,
                        count = second.Succeeded,
                        refused = second.Refused,
                        milliseconds = Latencies(second.Latencies),
                    }
            ),
            stages = report.Stages.Select(stage => new
            {
                load = stage.Plan.ToString(),
                perSecond = PerSecond(stage.Succeeded, stage),
                stage.Refused,
                stage.EndedEarly,
            }),
            payments = report.Payments,
            siloResidentBytes = result.SiloMemory is { } memory ? new { before = memory.Before, after = memory.After } : null,
        };
        return JsonSerializer.Serialize(json, Indented);
    }

    private static IEnumerable<string> Summary(LoadReport report)
    {
        var result = report.Best;
        foreach (var stage in report.Stages.Count > 1 ? report.Stages : [])
        {
            var remark =
                stage == result && LimitSearch.IsStillRising(report.Stages) && !report.Stages[^1].EndedEarly
                    ? ": still rising, so raise --callers"
                : stage == result ? ": the most"
                : stage.EndedEarly ? ", ended early"
                : "";
            yield return $"{stage.Plan.Callers, 6} callers {PerSecond(stage.Succeeded, stage), 8}/s, {stage.Refused} refused{remark}";
        }

        foreach (var operation in Used(result))
        {
            var (p50, p90, p99, p999, max) = Latencies(operation.Latencies);
            yield return $"{NameOf(operation), -6} {operation.Succeeded, 8} done, {PerSecond(operation.Succeeded, result)}/s, "
                + $"p50 {p50} p90 {p90} p99 {p99} p99.9 {p999} max {max} ms";
            foreach (var ((code, reason, detail), count) in operation.Failures)
                yield return $"       {count, 8} refused with {code}{(reason is null ? "" : $" ({reason})")}{(detail is null ? "" : $"; the first: {detail}")}";
        }

        if (result.SiloMemory is { } resident)
            yield return $"silo   {resident.Before >> 20} MiB resident before, {resident.After >> 20} MiB after";
        foreach (var line in report.Payments is { } check ? Summary(check) : [])
            yield return line;
    }

    private static IEnumerable<string> Summary(PaymentCheck check)
    {
        var source = check.OnChain ? "the payee's balance on the chain" : "the wallet's word";
        yield return check.Faults.Count == 0
            ? $"check  {check.Paid} ids are paid, each once, by {source}; {check.Ordered - check.Paid} were refused and are not"
            : $"check  FAILED for {check.Faults.Count} of {check.Ordered} ids";
        foreach (var fault in check.Faults.Take(ShownFaults))
            yield return $"       {fault}";
        if (check.PaidUnanswered > 0)
            yield return $"       {check.PaidUnanswered} of the paid had a refusal that leaves the outcome open, such as a lost answer";
        if (check.SignedLate > 0)
            yield return $"       {check.SignedLate} were left halfway and signed after the load, so later payments waited until then";
    }

    private static IEnumerable<OperationRecord> Used(LoadResult result) =>
        result.Operations.Where(operation => operation.Succeeded + operation.Refused > 0);

    private static string NameOf(OperationRecord operation) => operation.Operation.ToString().ToLowerInvariant();

    private static double PerSecond(long count, LoadResult result) => Math.Round(count / result.Elapsed.TotalSeconds, 1);

    private static Percentiles Latencies(Histogram histogram) =>
        new(
            Milliseconds(histogram.Percentile(0.5)),
            Milliseconds(histogram.Percentile(0.9)),
            Milliseconds(histogram.Percentile(0.99)),
            Milliseconds(histogram.Percentile(0.999)),
            Milliseconds(histogram.Longest)
        );

    private static double Milliseconds(TimeSpan time) => Math.Round(time.TotalMilliseconds, 3);

    private sealed record Percentiles(double P50, double P90, double P99, double P999, double Max);
}
