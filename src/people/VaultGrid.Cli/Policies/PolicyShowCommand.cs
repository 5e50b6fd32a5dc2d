using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Keys;
using VaultGrid.Model.Rules;

namespace VaultGrid.Cli.Policies;

/// <summary>Shows a policy's document; or its rules as a file that can be changed and given to <c>key policy --rules</c>.</summary>
internal sealed class PolicyShowCommand()
    : LeafCommand("show", "Show a policy: who approves what, in words", "vaultgrid policy show create.document.json --rules-out rules.txt")
{
    private readonly Argument<string> _policy = Inputs.Argument(
        "POLICY",
        "The policy's document, such as create.document.json, or what 'key show --json' answered"
    );
    private readonly Option<string?> _rules = Inputs.Optional(
        "--rules-out FILE",
        "Also write the rules to a file, one a line, to be changed and given to --rules"
    );

    protected override Task<Report> RunAsync(Invocation run)
    {
        var path = run.Get(_policy);
        var policy = PolicyFile.Read(path);
        if (run.Get(_rules) is { } file)
            new OutputFiles().Add(file, RuleFile.Write(policy.Rules ?? throw CommandEndedException.Usage($"{path} has no rules"))).Write();
        foreach (var mistake in RuleReview.Mistakes(policy, run.Now))
            run.Screen.Progress($"note: {mistake}");

        var json = PolicyText.Json(policy);
        if (policy.Rules is { } rules && FeeCeilings(rules) is { Count: > 0 } ceilings)
            json["defaultFeeCeilings"] = ceilings;
        return Task.FromResult(new Report(json).AddAll(PolicyText.Lines(policy)));
    }

    private static JsonArray FeeCeilings(PolicyRules rules) =>
        new([
            .. from rule in rules.Rules
            from ceiling in rules.DefaultFeeCeilingsOf(rule)
            select new JsonObject
            {
                ["rule"] = rule.ToString(),
                ["chain"] = ceiling.Chain,
                ["amount"] = ceiling.Amount,
                ["coin"] = ceiling.Coin,
            },
        ]);
}
