using System.Text.Json.Nodes;
using VaultGrid.Cli.Wallets;
using VaultGrid.Client;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Cases;

/// <summary>A case in words. What it does, and with whom, comes from the sheet that a decision signs.</summary>
internal sealed record CaseReading(ScreeningStatus Status, ScreeningSheet Sheet, TokenBook Tokens, string? SweptAddress)
{
    public string Kind => CaseExport.KindOf(Sheet);

    public IReadOnlyList<string> Does
    {
        get
        {
            var lines = Sheet.Lines.Select(Words).DefaultIfEmpty("nothing leaves but the fee");
            return Status.State == ScreeningStates.Waiting && SweepMark.Of(Sheet) is not null
                ? [.. lines, "no screener has confirmed that only cleared deposits move"]
                : [.. lines];
        }
    }

    public string Parties => string.Join(", ", Sheet.HasUnknownParty ? Sheet.Parties.Append("somebody unknown") : Sheet.Parties);

    /// <summary>Why it waits, or its last verdict.</summary>
    public string Why => Status.Why ?? (Status.Verdicts is [.., var last] ? ScreeningCommands.Words(last) : "-");

    public static string VerbOf(ReviewDecision decision) =>
        decision switch
        {
            ReviewDecision.Clear => "clear",
            ReviewDecision.Block => "block",
            ReviewDecision.Freeze => "freeze",
            _ => "refuse",
        };

    public string AgeAt(DateTimeOffset now) =>
        (now - Status.Asked) switch
        {
            { Days: > 0 } age => $"{age.Days}d {age.Hours}h",
            { Hours: > 0 } age => $"{age.Hours}h {age.Minutes}m",
            var age => $"{Math.Max(age.Minutes, 0)}m",
        };

    /// <summary>The grid's answer, and what was read here.</summary>
    public JsonNode ToJson()
    {
        var json = ScreeningCommands.Json(Status);
        json["case"] = Status.Name();
        json["kind"] = Kind;
        json["does"] = ArrayOf(Does);
        json["parties"] = ArrayOf(Sheet.Parties);
        json["hasUnknownParty"] = Sheet.HasUnknownParty;
        json["choices"] = ArrayOf(Reviewer.ChoicesFor(Status).Select(VerbOf));
        return json;
    }

    public Report ToReport(DateTimeOffset now)
    {
        var report = new Report(ToJson()).Field("case", Status.Name());
        foreach (var line in Does)
            report.Field(Kind, line);
        report.Field("key's path", string.Join(", ", Sheet.Paths));
        report.Field(Sheet.Kind == SheetKind.Deposit ? "senders" : "parties", Parties);

        (string Label, string? Value)[] hearsay =
        [
            ("state", Status.State),
            ("why", Status.Why),
            ("asked", $"{UtcTime.Format(Status.Asked)}, {AgeAt(now)} ago"),
            ("expires", Status.Expires is { } end ? UtcTime.Format(end) : null),
            ("customer", Status.Deposit?.Reference),
            ("transaction", Status.Deposit?.Hash),
            ("request", Status.RequestId?.ToString()),
            ("purpose", Status.Purpose),
            .. Status.History().Select(verdict => ("history", CaseExport.Describe(verdict))),
        ];
        report.Line("the rest is the grid's word:");
        foreach (var (label, value) in hearsay.Where(fact => fact.Value is not null))
            report.Field(label, value);
        return report;
    }

    private static JsonArray ArrayOf(IEnumerable<string> texts) => new([.. texts.Select(text => (JsonNode)text)]);

    private string Words(SheetLine line)
    {
        string?[] words =
        [
            line.Kind == EffectKind.Transfer ? null : line.Kind.Name(),
            line.Asset is null ? null : BriefText.Amount(line.Amount, line.Chain, line.Asset, Tokens),
            (line.Source ?? SweptAddress) is { } source ? $"from {source}" : null,
            line.Beneficiary is null ? null : $"to {line.Beneficiary}",
            line.Contract is null || line.Contract == line.Asset ? null : $"at {line.Contract}",
            $"on {BriefText.Chain(line.Chain)}",
        ];
        return string.Join(' ', words.OfType<string>());
    }
}
