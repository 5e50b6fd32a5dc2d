using System.Text;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Rules;

namespace VaultGrid.Cli.Policies;

/// <summary>
/// Rules as people write them: one a line, in any order, with what they name (<c>token</c>, <c>price</c>, <c>list</c>, <c>group</c>,
/// <c>descriptor</c>), who screens and reviews, and comments behind <c>#</c>. A policy has the same in its one spelling.
/// </summary>
internal static class RuleFile
{
    private const string Token = "token",
        Price = "price",
        List = "list",
        Group = "group",
        Descriptor = "descriptor",
        Sweeps = "sweeps",
        Cases = "cases",
        Deposits = "deposits";

    /// <summary>Reads a file; whatever is wrong is told with its line.</summary>
    public static PolicyRules Read(string path, PolicyRules? inForce = null) => Parse(InputFile.Text(path), path, inForce);

    /// <summary>Reads the text of one.</summary>
    public static PolicyRules Parse(string text, string path, PolicyRules? inForce = null)
    {
        var (rules, tokens, addresses, groups) = (
            new List<PolicyRule>(),
            new List<PolicyToken>(),
            new List<NamedAddress>(),
            new List<ApproverGroup>()
        );
        var (descriptors, prices) = (new List<Hash256>(), new List<PolicyPrice>());
        var reviewers = new List<string>();
        string? screener = null;
        var dust = new List<RuleAmount>();
        bool? screensSweeps = null;
        foreach (var (where, words) in CommentedLines.Of(text, path, RefusalCode.PolicyMalformed))
        {
            var end = words.IndexOf(' ', StringComparison.Ordinal);
            var (kind, rest) = end < 0 ? (words, "") : (words[..end], words[(end + 1)..]);
            switch (kind)
            {
                case Token:
                    tokens.Add(PolicyToken.Understand(rest).OrEnd(where));
                    break;
                case Price:
                    prices.Add(PolicyPrice.Understand(rest).OrEnd(where));
                    break;
                case List:
                    addresses.Add(NamedAddress.Understand(rest).OrEnd(where));
                    break;
                case Group:
                    groups.Add(
                        ApproverGroup.TryParse(rest, out var group)
                            ? group
                            : throw Wrong(where, "a group has its name and the numbers of its administrators: group desk 1 2 3")
                    );
                    break;
                case Sweeps:
                    if (screensSweeps is not null || rest.Trim() is not ("screened" or "unscreened"))
                        throw Wrong(where, "one line says either 'sweeps screened' or 'sweeps unscreened'");
                    screensSweeps = rest.Trim() == "screened";
                    break;
                case Cases:
                    if (rest.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries) is not ["reviewed", "by", .. [_, ..] names])
                        throw Wrong(where, "reviewers are named like this: cases reviewed by carol, dave");
                    reviewers.AddRange(names);
                    break;
                case Descriptor:
                    descriptors.Add(
                        Hash256.TryParse(rest, out var descriptor)
                            ? descriptor
                            : throw Wrong(where, "a descriptor is SHA-256 of its file: descriptor 0x… ('sha256sum FILE')")
                    );
                    break;
                case Deposits when rest.StartsWith("blocked", StringComparison.Ordinal):
                    dust.Add(BoundOf(rest) ?? throw Wrong(where, "each token has a line like this: deposits blocked below 0.001 ETH"));
                    break;
                case Deposits:
                    screener =
                        screener is null && rest.Split(' ', StringSplitOptions.RemoveEmptyEntries) is ["screened", "by", var name]
                            ? name
                            : throw Wrong(where, "one line names who screens deposits: deposits screened by screen");
                    break;
                default:
                    rules.Add(PolicyRule.Understand(words).OrEnd(where));
                    break;
            }
        }

        if (screensSweeps is true && screener is null)
            throw Wrong(path, "'sweeps screened' needs a line that names the screener: deposits screened by screen");

        // A desk whose sweeps are unscreened may still run programs that can't read the newer policy.
        screensSweeps ??= inForce is not { DepositScreener: not null, ScreensSweeps: false };
        return PolicyRules
            .CreateWithPrices(rules, tokens, addresses, groups, descriptors, prices)
            .Then(all => all.WithDepositScreener(screener))
            .Then(all => all.WithReviewers(reviewers))
            .Then(all => all.WithBlockedBelow(dust))
            .OrEnd(path)
            .WithScreenedSweeps(screensSweeps.Value);
    }

    /// <summary>Writes what <see cref="Parse"/> reads.</summary>
    public static string Write(PolicyRules rules)
    {
        var text = new StringBuilder();
        foreach (var token in rules.Tokens)
            text.Append($"{Token} {token}\n");
        foreach (var price in rules.Prices)
            text.Append($"{Price} {price}\n");
        foreach (var address in rules.Addresses)
            text.Append($"{List} {address}\n");
        foreach (var group in rules.Groups)
            text.Append($"{Group} {group}\n");
        foreach (var descriptor in rules.Descriptors)
            text.Append($"{Descriptor} {descriptor}\n");
        if (rules.DepositScreener is { } screener)
            text.Append($"{Deposits} screened by {screener}\n");
        if (rules is { DepositScreener: not null, ScreensSweeps: false })
            text.Append($"{Sweeps} unscreened\n");
        if (!rules.Reviewers.IsEmpty)
            text.Append($"{Cases} reviewed by {string.Join(", ", rules.Reviewers)}\n");
        foreach (var bound in rules.BlockedBelow)
            text.Append($"{Deposits} blocked below {bound}\n");
        foreach (var rule in rules.Rules)
            text.Append($"{rule}\n");
        return text.ToString();
    }

    private static RuleAmount? BoundOf(string clause) =>
        clause.Split(' ', StringSplitOptions.RemoveEmptyEntries) is ["blocked", "below", var number, var symbol]
        && RuleAmount.TryParse($"{number} {symbol}", out var bound)
            ? bound
            : null;

    private static CommandEndedException Wrong(string where, string what) =>
        CommandEndedException.Refused(new Refusal(RefusalCode.PolicyMalformed, $"{where}: {what}"));
}
