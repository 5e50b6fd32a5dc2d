using System.Globalization;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Client;

/// <summary>A policy for people.</summary>
public static class PolicySummary
{
    /// <summary>All that it says, warnings last.</summary>
    public static IReadOnlyList<SummaryLine> Of(KeyPolicy policy)
    {
        ArgumentNullException.ThrowIfNull(policy);
        var lines = new List<SummaryLine>
        {
            new("policy of", $"{policy.KeyId}, number {policy.Number.ToString(CultureInfo.InvariantCulture)}"),
            new("policy hash", policy.Hash().ToString()),
            new("approvals", $"{policy.Quorum} of {policy.Admins.Length}"),
        };
        lines.AddRange(policy.Admins.Select(admin => new SummaryLine("admin", Described(admin))));
        if (policy.KeyId == KeyId.Provisioning)
            return lines;
        lines.Add(
            new SummaryLine(
                "may sign",
                policy.Algorithms.IsEmpty ? "nothing" : string.Join(", ", policy.Algorithms.Select(algorithm => algorithm.Name()))
            )
        );
        lines.Add(new SummaryLine("at paths", policy.Paths.IsEmpty ? "none" : string.Join(", ", policy.Paths)));
        lines.AddRange(policy.Permissions.Select(permission => new SummaryLine(RoleOf(permission), permission.ToString())));
        lines.AddRange(
            policy
                .Lifts.Since(FreezeLifts.None)
                .Select(mark => new SummaryLine("lifts", $"freezes of {mark.Subject} up to round {mark.Round}"))
        );
        if (policy.Refresh is { } refresh)
            lines.Add(new SummaryLine("refreshed every", refresh.ToString("c", CultureInfo.InvariantCulture)));
        if (policy.Rules is { } rules)
        {
            foreach (var rule in rules.Rules)
            {
                lines.Add(new SummaryLine("rule", rule.ToString()));
                if (rule.PayeePaths.Length > 0)
                    lines.Add(new SummaryLine("own payees", $"this key's addresses at {string.Join(", ", rule.PayeePaths)}"));
                if (rules.DefaultFeeCeilingsOf(rule) is { IsEmpty: false } ceilings)
                    lines.Add(new SummaryLine("fee ceiling", $"{string.Join(", ", ceilings)}, since the rule above names no fee"));
            }

            if (rules.DepositScreener is { } screener)
                lines.Add(new SummaryLine("deposits", $"held until {screener} has cleared them"));
            if (rules.ScreensSweeps)
                lines.Add(new SummaryLine("sweeps", $"each needs the verdict of {rules.DepositScreener}"));
            if (!rules.Reviewers.IsEmpty)
                lines.Add(new SummaryLine("cases", $"{string.Join(" or ", rules.Reviewers)} may decide in any screener's place"));
            lines.AddRange(rules.BlockedBelow.Select(bound => new SummaryLine("refused deposits", $"blocked below {bound}")));
            lines.AddRange(rules.Tokens.Select(token => new SummaryLine("token", token.ToString())));
            lines.AddRange(rules.Prices.Select(price => new SummaryLine("price", price.ToString())));
            lines.AddRange(
                rules
                    .Addresses.GroupBy(named => named.List)
                    .Select(list => new SummaryLine($"list {list.Key}", string.Join(", ", list.Select(named => named.Address))))
            );
            lines.AddRange(rules.Groups.Select(group => new SummaryLine("group", group.ToString())));
            lines.AddRange(rules.Descriptors.Select(descriptor => new SummaryLine("descriptor", descriptor.ToString())));
        }

        lines.AddRange(policy.TokenNames.Select(token => new SummaryLine("token's name", token.ToString())));
        lines.AddRange(policy.OwnPasskeys.Select(passkey => new SummaryLine("own passkey", PasskeyHosts.Describe(policy, passkey))));
        if (policy.Passkeys is { } passkeys)
        {
            lines.AddRange(passkeys.Keys.Select(passkey => new SummaryLine("passkey", passkey.ToString())));
            lines.Add(
                new SummaryLine(
                    "passkeys count",
                    $"for signatures, once {passkeys.Beside} approved with their own keys{(passkeys.IsDeviceBound ? "; device-bound ones alone" : "")}"
                )
            );
            if (passkeys.Beside == 0)
                lines.Add(
                    new SummaryLine(
                        "warning",
                        "passkeys alone can approve: whoever serves the console can have them sign something else than it shows"
                    )
                );
        }

        lines.AddRange(RuleReview.Loopholes(policy.Rules).Select(warning => new SummaryLine("warning", warning)));
        lines.AddRange(PasskeyHosts.Warnings(policy).Select(warning => new SummaryLine("warning", warning)));
        if (policy.Algorithms.Any(SigningAlgorithms.SignsDigest))
            lines.Add(new SummaryLine("warning", "raw digests are allowed: nobody can see what such a signature does"));
        return lines;

        string RoleOf(KeyGrant permission)
        {
            if (!policy.OnlyScreens(permission))
                return "without approvals";
            return policy.Reviews(permission) ? "reviewer" : "screener";
        }

        string Described(PolicyAdmin admin) => policy.Named(admin.Identity).Name is { } name ? $"{admin} {name}" : admin.ToString();
    }
}
