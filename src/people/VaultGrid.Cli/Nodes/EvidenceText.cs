using System.Text.Json.Nodes;
using VaultGrid.Model.Tee;

namespace VaultGrid.Cli.Nodes;

/// <summary>What a node's evidence shows and what it doesn't, for <c>node attest</c>.</summary>
internal static class EvidenceText
{
    /// <summary>The report with the verdict of each demand; it ends with 1 if any refuses.</summary>
    public static Report Add(Report told, Attestation said, IReadOnlyList<(TeeDemand Demand, string Source)> demands, DateTimeOffset now)
    {
        if (said.Tee is null && demands.Count == 0)
            return told;
        var verdicts = demands.Select(one => (one.Source, Verdict: one.Demand.Judge(said, now))).ToList();
        var worst = verdicts.Select(one => one.Verdict).OrderBy(verdict => verdict.Fault is null).FirstOrDefault()
            ?? TeeDemand.None.Judge(said, now);
        told.Json["tee"] = new JsonObject
        {
            ["valid"] = worst.Fault is null,
            ["fault"] = worst.Fault?.ToString().ToLowerInvariant(),
            ["detail"] = worst.Detail,
            ["clauses"] = new JsonArray([.. worst.Clauses.Select(clause => JsonValue.Create(clause))]),
        };
        var report = new Report(told.Json) { Exit = worst.Fault is null ? ExitCode.Done : ExitCode.Refused }.AddAll(told.Parts);
        report.Line($"its evidence {(worst.Fault is null ? "counts" : "is refused")}: {worst.Detail}");
        foreach (var clause in worst.Clauses)
            report.Field(worst.Fault is null ? "shows" : "claims", clause);
        foreach (var (source, verdict) in verdicts)
            report.Field(verdict.Fault is null ? "meets" : "doesn't meet", $"the demand of {source}");
        foreach (var warning in demands.SelectMany(one => one.Demand.Warnings).Distinct())
            report.Field("warning", warning);
        return worst.Fault is null ? Explain(report, isCompared: demands.Count > 0) : report;
    }

    private static Report Explain(Report report, bool isCompared) =>
        report
            .Line("So the measured code ran just now in a TEE without debugging, and named this device key.")
            .Line(
                isCompared
                    ? "It doesn't prove that the listed measurement is of your program: compute that yourself."
                    : "Nothing was demanded, so that may be any code, on any firmware: compare it with --tee."
            )
            .Line("On a rented SNP machine the measurement may cover the firmware alone.")
            .Line(
                "It says nothing of flaws in the code or the processor, of attacks on the machine itself, or of where its keys were before."
            );
}
