using System.Text.Json.Nodes;
using VaultGrid.Cli.Doctor;
using VaultGrid.Cli.Tests.Lying;

namespace VaultGrid.Cli.Tests.Doctor;

/// <summary>Runs <c>vaultgrid doctor</c> as a user, and reads its findings as <c>status subject: cause</c>.</summary>
internal static class DoctorDesk
{
    /// <summary>The option that leaves out all checks but these.</summary>
    public static string Only(params string[] checks) =>
        $"--skip {string.Join(',', Check.All.Select(check => check.Name).Except([.. checks, "grid"]))}";

    /// <summary>The checks of each site.</summary>
    public static async Task<(int ExitCode, JsonNode[][] Sites)> ExamineAsync(this GridUser user, string options)
    {
        var run = await user.TryAsync($"vaultgrid doctor --json {options}");
        var sites = JsonNode.Parse(run.Output)!["sites"] ?? throw new InvalidOperationException(run.Error);
        return (run.ExitCode, [.. sites.AsArray().Select(site => site!["checks"]!.AsArray().Select(check => check!).ToArray())]);
    }

    /// <summary>Fails unless each text begins a finding of the check.</summary>
    public static async Task FindsAsync(this GridUser user, string check, params string[] expected) =>
        (await user.ExamineAsync(Only(check))).Sites[0].Has(check, expected);

    /// <summary>Has two administrators open a backup, and an enclave test it.</summary>
    public static async Task TestBackupAsync(this GridUser user, string backup) =>
        await user.RunAsync(
            $"""
            rm -f 1.piece 2.piece
            for n in 1 2; do
              vaultgrid key open {backup} --admin-cert "$C/admin-$n.pem" --admin-key "$C/admin-$n.key" \
                --admin-passphrase-file "$C/passphrase" --out $n.piece || exit
            done
            vaultgrid key backup verify {backup} --piece 1.piece --piece 2.piece
            """
        );

    public static void Has(this JsonNode[] checks, string check, params string[] expected)
    {
        var found = checks.Single(each => (string?)each["name"] == check)["findings"]!
            .AsArray()
            .Select(finding => $"{finding!["status"]} {finding["subject"]}: {finding["cause"]}")
            .ToList();
        foreach (var text in expected)
            Assert.True(
                found.Exists(line => line.StartsWith(text, StringComparison.Ordinal)),
                $"no '{text}' in\n{string.Join('\n', found)}"
            );
    }

    public static IEnumerable<string?> With(this JsonNode[] checks, string status) =>
        checks.Where(check => (string?)check["status"] == status).Select(check => (string?)check["name"]);
}
