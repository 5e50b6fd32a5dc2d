using System.Text.Json;
using VaultGrid.Client;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Wallets;

/// <summary>A check of blockchain nodes for people.</summary>
internal static class ChainCheckText
{
    public const string Ok = "ok";
    public const string Failed = "failed";

    public static Report Report(ChainCheck check)
    {
        var (exit, meaning) = check.Status switch
        {
            Ok => (ExitCode.Done, "the wallet has what it needs"),
            Failed => (ExitCode.Refused, "no quorum has all that payments and deposits need; mend these nodes, or add others"),
            _ => (ExitCode.Doubtful, "mend what is marked, and check again"),
        };
        var report = new Report(JsonSerializer.SerializeToNode(check, VaultGridJson.Answers.ChainCheck)!) { Exit = exit }
            .Field("chain", $"{check.Name} ({check.Chain})")
            .Field("quorum", $"{check.Quorum} of {check.Nodes.Count}");
        foreach (var line in check.Nodes.SelectMany(LinesOf))
            report.Line(line);
        return report.Line("").Field("status", $"{check.Status}: {meaning}");
    }

    /// <summary>What should be mended at a node.</summary>
    public static IEnumerable<(string Status, string Cause)> Faults(CheckedNode node) =>
        node.Problem is { } problem ? [(node.Status, problem)] : Faults(node.Methods);

    // Methods that fail for one reason share a line.
    private static IEnumerable<(string Status, string Cause)> Faults(IEnumerable<CheckedMethod> methods) =>
        from method in methods
        where method.Status != Ok
        group NameOf(method) by (method.Status, method.Result, method.Detail, method.Consequence) into same
        select (same.Key.Status, $"{same.Key.Result}: {string.Join(", ", same)}: {same.Key.Detail}. {same.Key.Consequence}".TrimEnd());

    public static string NameOf(CheckedMethod method) => $"{method.Method} {method.Use}".TrimEnd();

    private static IEnumerable<string> LinesOf(CheckedNode node)
    {
        yield return "";
        yield return node.Height is { } height ? $"{node.Name}: {node.Status}, at block {height}" : $"{node.Name}: {node.Status}";
        if (node.Problem is { } problem)
            yield return $"  {problem}";
        foreach (var method in node.Methods)
        {
            var detail = method.Detail is null ? "" : $": {method.Detail}";
            var mark = method.Status == Ok ? "" : $" [{method.Status}]";
            yield return $"  {method.Result, -8} {NameOf(method)}{mark}{detail}";
            if (method.Consequence is { } consequence)
                yield return $"           {consequence}";
        }
    }
}
