using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rules;

namespace VaultGrid.Cli.Policies;

/// <summary>The checks of rules that are being written. A mistake that is in force already is noted, and stops no change.</summary>
internal static class NewRules
{
    // A file of rules doesn't say its key's name, or how many administrators it will have.
    private const int UsualAdmins = 5,
        LongestKeyName = 64;

    /// <summary>Checks the rules of a key's first or next policy.</summary>
    /// <param name="run">The command.</param>
    /// <param name="policy">The policy.</param>
    /// <param name="file">The file that its rules came from; null where they stay as they are, or there are none.</param>
    /// <param name="inForce">The policy that it replaces.</param>
    public static void Check(Invocation run, KeyPolicy policy, string? file, KeyPolicy? inForce = null)
    {
        var mistakes = RuleReview.Mistakes(policy, run.Now);
        var kept =
            file is null ? mistakes
            : inForce is null ? []
            : RuleReview.Mistakes(inForce, run.Now);
        Check(run, file ?? "", mistakes, kept);
        if (file is not null && policy.Rules is { } rules)
            NoteDoubts(run, rules);
        if (file is not null && policy.Rules is { DepositScreener: { } screener, ScreensSweeps: false })
            run.Screen.Progress(
                $"note: enclaves sign sweeps without a verdict; once '{screener}' and the sweeper are newer than 0.4.0, write 'sweeps screened'"
            );
    }

    /// <summary>Checks rules that belong to no policy.</summary>
    public static void Check(Invocation run, PolicyRules rules, string file, PolicyRules? inForce = null)
    {
        Check(run, file, RuleReview.Mistakes(rules, run.Now), inForce is null ? [] : RuleReview.Mistakes(inForce, run.Now));
        NoteDoubts(run, rules);
    }

    /// <summary>Ends the command where the rules leave no room in a policy for its administrators and the clients that they name.</summary>
    public static void CheckSize(PolicyRules rules, string file)
    {
        var members = rules.Groups.SelectMany(group => group.Members).Distinct().ToList();
        var others = Enumerable.Range(1, UsualAdmins).Select(number => (uint)number);
        var admins = members.Union(others).Take(Math.Max(members.Count, UsualAdmins));
        var callers = rules.Clients.Select(name => CertificateIdentity.Client(name).Value);
        var policy = new KeyPolicy
        {
            KeyId = KeyId.Parse(new string('k', LongestKeyName)),
            Number = 2,
            Predecessor = default(Hash256),
            Quorum = 1,
            Admins = [.. admins.Select(number => new PolicyAdmin(CertificateIdentity.Admin(number).Uri, default))],
            Algorithms = [SigningAlgorithm.EthereumTransaction, SigningAlgorithm.EthereumTypedData, SigningAlgorithm.EthereumMessage],
            Paths = Keys.PolicyInputs.ReadPaths(["m/44'/60'/*'/0/*"]),
            Permissions = [.. callers.Select(caller => new KeyGrant(caller.Uri, default, KeyOperations.Sign))],
            Rules = rules,
        };
        _ = policy.CheckSize().OrEnd($"{file}, with {policy.Admins.Length} administrators");
    }

    private static void Check(Invocation run, string file, IReadOnlyList<string> mistakes, IReadOnlyList<string> kept)
    {
        if (mistakes.Except(kept).FirstOrDefault() is { } mistake)
            throw CommandEndedException.Refused(new Refusal(RefusalCode.PolicyMalformed, $"{file}: {mistake}"));
        foreach (var old in mistakes)
            run.Screen.Progress($"note: {old}");
    }

    private static void NoteDoubts(Invocation run, PolicyRules rules)
    {
        foreach (var doubt in RuleReview.Doubts(rules))
            run.Screen.Progress($"note: {doubt}");
    }
}
