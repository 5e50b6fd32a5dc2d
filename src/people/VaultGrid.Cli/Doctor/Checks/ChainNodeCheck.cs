using VaultGrid.Cli.Wallets;
using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>The blockchain nodes of each chain have what the wallet needs.</summary>
internal static class ChainNodeCheck
{
    public static async Task<IEnumerable<Finding>> ExamineAsync(SiteSurvey site)
    {
        if (!(await site.Grid.Wallet.ListChainsAsync(site.Run.Cancellation)).Is(out var chains, out var refusal))
            return [Finding.Unchecked("the wallet", refusal)];
        var findings = await Task.WhenAll(chains.Items.Select(chain => ExamineAsync(site, chain)));
        return findings.SelectMany(ofChain => ofChain);
    }

    private static async Task<IEnumerable<Finding>> ExamineAsync(SiteSurvey site, WalletChain chain)
    {
        var answer = await site.Grid.Wallet.CheckChainAsync(new ChainCheckOrder { Chain = chain.Chain }, site.Run.Cancellation);
        return Finding.Of($"chain {chain.Chain}", answer, check => check.Nodes.SelectMany(node => Judge(check, node)));
    }

    private static IEnumerable<Finding> Judge(ChainCheck check, CheckedNode node)
    {
        var subject = $"{node.Name} of chain {check.Chain}";
        if (node.Status == ChainCheckText.Ok)
        {
            var lacking = node.Methods.Where(method => method is { Consequence: not null, Result: not "untried" });
            var spared = string.Join(", ", lacking.Select(ChainCheckText.NameOf));
            return [Finding.Ok(subject, spared.Length == 0 ? "has what the wallet needs" : $"the wallet does without {spared}")];
        }

        if (node.Problem is null && node.Methods.All(method => method is { Status: ChainCheckText.Ok } or { Result: "untried" }))
        {
            var again = $"run 'vaultgrid chain check {check.Name}' when the node is less busy, or raise its RequestsPerSecond";
            return ChainCheckText.Faults(node).Select(fault => Finding.Unchecked(subject, fault.Cause, again));
        }

        var wayOut = $"mend or replace the blockchain node, and run 'vaultgrid chain check {check.Name}'";
        return ChainCheckText.Faults(node).Select(fault => new Finding(VerdictOf(fault.Status), subject, fault.Cause, wayOut));

        // Other nodes may make up for this one.
        Verdict VerdictOf(string status) =>
            (check.Status, status) is (ChainCheckText.Failed, ChainCheckText.Failed) ? Verdict.Failed : Verdict.Warning;
    }
}
