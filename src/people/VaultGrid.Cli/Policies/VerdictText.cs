using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Json;
using VaultGrid.Model.Rules;

namespace VaultGrid.Cli.Policies;

/// <summary>
/// What rules say, as JSON and for people. The member <c>outcome</c> is <c>forbidden</c>, <c>unpermitted</c>, <c>permitted</c> (who asks
/// decides), <c>signed</c>, <c>waiting</c> or <c>lacking</c>.
/// </summary>
internal static class VerdictText
{
    /// <summary>A rule forbids it, or none permits it, whoever asks.</summary>
    public static Report Refused(SigningReading reading, Judgement judged) =>
        judged switch
        {
            Judgement.Forbidden forbidden => Report(
                    "forbidden",
                    reading,
                    forbidden.Rule,
                    ExitCode.Refused,
                    new JsonObject { ["effect"] = forbidden.Effect.Text }
                )
                .Field("refused", $"a rule forbids it, or can't say that it doesn't: {forbidden.Effect.Text}")
                .Field("rule", forbidden.Rule),
            Judgement.Unpermitted unpermitted => Report(
                    "unpermitted",
                    reading,
                    null,
                    ExitCode.Refused,
                    new JsonObject { ["effect"] = unpermitted.Effect.Text, ["misfits"] = Rules(unpermitted.Misfits, "clause") }
                )
                .Field("refused", $"no permit fits it whole: {unpermitted.Effect.Text}")
                .Table(["permit", "does not fit at"], unpermitted.Misfits.Select(one => (string[])[one.Permit.ToString(), one.Clause])),
            _ => throw new InvalidOperationException("This is permitted."),
        };

    /// <summary>Who may have it signed.</summary>
    public static Report Permits(SigningReading reading, RuleSettlement settlement, int quorum)
    {
        var effects = settlement.Effects.Select(one => (one.Effect, Permits: one.Permits.ToList())).ToList();
        var report = Report(
                "permitted",
                reading,
                null,
                ExitCode.Done,
                new JsonObject
                {
                    ["effects"] = new JsonArray([
                        .. effects.Select(one =>
                            (JsonNode)
                                new JsonObject
                                {
                                    ["text"] = one.Effect.Text,
                                    ["permits"] = new JsonArray([
                                        .. one.Permits.Select(permit =>
                                            (JsonNode)new JsonObject { ["rule"] = permit.ToString(), ["asksFor"] = AsksFor(permit, quorum) }
                                        ),
                                    ]),
                                }
                        ),
                    ]),
                }
            )
            .Line("permitted; each effect needs one of its permits:");
        foreach (var (effect, permits) in effects)
            report
                .Field("effect", effect.Text)
                .Table(["asks for", "permit"], permits.Select(permit => (string[])[AsksFor(permit, quorum), permit.ToString()]));
        return report;
    }

    /// <summary>Whether who was named would get it, with all limits unused.</summary>
    public static Report Decided(SigningReading reading, RuleVerdict verdict, PolicyRules rules)
    {
        switch (verdict)
        {
            case RuleVerdict.Admitted admitted:
                var limits = admitted
                    .Limits.Select(use =>
                        (Takes: $"{Amount(use.Amount, use.Limit, rules)}", Of: $"{Amount(use.Limit.Most, use.Limit, rules)}", use.Limit)
                    )
                    .ToList();
                var report = Report(
                        "signed",
                        reading,
                        null,
                        ExitCode.Done,
                        new JsonObject
                        {
                            ["permits"] = new JsonArray([
                                .. admitted.Permits.Select(one =>
                                    (JsonNode)new JsonObject { ["effect"] = one.Effect.Text, ["rule"] = one.Permit.ToString() }
                                ),
                            ]),
                            ["limits"] = new JsonArray([
                                .. limits.Select(one =>
                                    (JsonNode)
                                        new JsonObject
                                        {
                                            ["takes"] = one.Takes,
                                            ["of"] = one.Of,
                                            ["windowSeconds"] = (long)one.Limit.Window.TotalSeconds,
                                        }
                                ),
                            ]),
                        }
                    )
                    .Line("would be signed")
                    .Table(["effect", "permit"], admitted.Permits.Select(one => (string[])[one.Effect.Text, one.Permit.ToString()]));
                return limits.Count == 0
                    ? report
                    : report
                        .Table(["takes", "of", "in"], limits.Select(one => (string[])[one.Takes, one.Of, RuleSpan.Name(one.Limit.Window)]))
                        .Line("if so much is left: 'vaultgrid key limits KEY' shows that");
            case RuleVerdict.Waiting waiting:
                return Report(
                        "waiting",
                        reading,
                        waiting.Permit,
                        ExitCode.Refused,
                        new JsonObject { ["until"] = UtcTime.Format(waiting.Until) }
                    )
                    .Field("waits until", UtcTime.Format(waiting.Until))
                    .Field("rule", waiting.Permit);
            case RuleVerdict.Unscreened unscreened:
                var screeners = new JsonObject { ["screeners"] = new JsonArray([.. unscreened.Screeners.Select(name => (JsonNode)name)]) };
                return Report("unscreened", reading, null, ExitCode.Refused, screeners)
                    .Field("waits for", $"screening by {string.Join(" and ", unscreened.Screeners)}");
            case RuleVerdict.Lacking lacking:
                return Report(
                        "lacking",
                        reading,
                        null,
                        ExitCode.Refused,
                        new JsonObject
                        {
                            ["effect"] = lacking.Effect.Text,
                            ["lacks"] = Rules(lacking.Permits.Select(one => (one.Permit, Name(one.Lack))), "lacks"),
                        }
                    )
                    .Field("refused", lacking.Effect.Text)
                    .Table(["permit", "lacks"], lacking.Permits.Select(one => (string[])[one.Permit.ToString(), Name(one.Lack)]));
            default:
                throw new InvalidOperationException("An unlisted verdict.");
        }
    }

    private static Report Report(string outcome, SigningReading reading, PolicyRule? rule, ExitCode exit, JsonObject more)
    {
        more["outcome"] = outcome;
        if (rule is not null)
            more["rule"] = rule.ToString();
        more["warnings"] = new JsonArray([.. reading.Warnings.Select(warning => (JsonNode)warning)]);
        return new Report(more) { Exit = exit }.AddAll(reading.Warnings.Select(warning => new Report.Part.Field("warning", warning)));
    }

    private static JsonArray Rules(IEnumerable<(PolicyRule Rule, string Why)> rules, string member) =>
        new([.. rules.Select(one => (JsonNode)new JsonObject { ["rule"] = one.Rule.ToString(), [member] = one.Why })]);

    private static string AsksFor(PolicyRule permit, int quorum)
    {
        var who =
            permit.Callers.Length > 0 ? $"a call of {string.Join(" or ", permit.Callers)}"
            : permit.Approvals.Length > 0 ? string.Join(" and ", permit.Approvals)
            : $"the quorum ({quorum.ToString(CultureInfo.InvariantCulture)})";
        if (permit.Screener is { } screener)
            who += $", cleared by {screener}";
        return permit.Delay is { } delay ? $"{who}, {RuleSpan.Name(delay)} later" : who;
    }

    private static string Name(RuleLack lack) =>
        lack switch
        {
            RuleLack.Caller => "this caller",
            RuleLack.Ended => "time: it has ended",
            RuleLack.Approvals => "approvals",
            RuleLack.Each => "room in one signature",
            RuleLack.Total => "room over time",
            _ => throw new ArgumentOutOfRangeException(nameof(lack), lack, "Not a lack."),
        };

    private static string Amount(UInt256 amount, RuleLimit limit, PolicyRules rules) =>
        $"{EtherAmount.Scale(amount, rules.DecimalsOf(limit.Symbol)!.Value)} {limit.Symbol}" + (limit.IsOnFees ? " of fees" : "");
}
