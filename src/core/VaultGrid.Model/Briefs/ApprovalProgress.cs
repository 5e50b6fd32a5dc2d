using VaultGrid.Model.Rules;

namespace VaultGrid.Model;

/// <summary>Who has approved a request, who can still help, and how many are missing. For display: enclaves count for themselves.</summary>
/// <param name="Approved">The policy's administrators who have approved.</param>
/// <param name="Waiting">Those whose approval could still count.</param>
/// <param name="Missing">
/// The fewest further approvals. Limits that are used up, or passkeys that don't count yet, can call for more.
/// </param>
public sealed record ApprovalProgress(IReadOnlyList<NamedAdmin> Approved, IReadOnlyList<NamedAdmin> Waiting, int Missing)
{
    /// <summary>All of it in one line.</summary>
    public string Text =>
        (Approved.Count == 0 ? "nobody has approved" : $"approved by {string.Join(", ", Approved)}")
        + (Missing == 0 ? "; no more needed" : $"; {Missing} more needed, from {string.Join(", ", Waiting)}");

    /// <summary>Counts by the groups of the permits that fit the request, and otherwise by the policy's quorum.</summary>
    /// <param name="request">The request.</param>
    /// <param name="document">The document that it names, if any.</param>
    /// <param name="policy">The policy under which it is approved.</param>
    /// <param name="approvers">The identities of those who approved; strangers are left out.</param>
    public static ApprovalProgress Of(Request request, ReadOnlySpan<byte> document, KeyPolicy policy, IEnumerable<string> approvers)
    {
        ArgumentNullException.ThrowIfNull(policy);
        var admins = policy.Admins.Select(admin => admin.Identity).ToList();
        var approved = admins.Intersect(approvers).ToHashSet();
        Need quorum = new(Math.Max(0, policy.Quorum - approved.Count), admins);

        // Each effect takes its nearest permit, and the request waits for the effect that is furthest from one.
        var needs = Permits(request, document, policy).Select(permits => permits.Select(NeedOf).ToList()).DefaultIfEmpty([quorum]).ToList();
        var helpers = needs.Where(ways => ways.TrueForAll(way => way.Missing > 0)).SelectMany(ways => ways).SelectMany(way => way.From);
        return new ApprovalProgress(
            [.. admins.Where(approved.Contains).Select(policy.Named)],
            [.. admins.Intersect(helpers).Except(approved).Select(policy.Named)],
            needs.Max(ways => ways.Min(way => way.Missing))
        );

        Need NeedOf(PolicyRule permit)
        {
            if (permit.Approvals.IsEmpty)
                return quorum;
            var lacking = permit
                .Approvals.Select(asked => (asked.Count, policy.Rules!.Groups.First(group => group.Name == asked.Group).Identities))
                .Select(asked => new Need(asked.Count - asked.Identities.Count(approved.Contains), asked.Identities))
                .Where(need => need.Missing > 0)
                .ToList();
            return new Need(lacking.Sum(need => need.Missing), [.. lacking.SelectMany(need => need.From)]);
        }
    }

    // For each effect, the permits that approvals can satisfy. Empty where rules don't decide, or have none for an effect.
    private static List<PolicyRule[]> Permits(Request request, ReadOnlySpan<byte> document, KeyPolicy policy)
    {
        if (request is not SignRequest sign || policy.Rules is not { } rules)
            return [];
        var all = new List<PolicyRule[]>();
        foreach (var reading in RequestReadings.Of(sign, document, rules.Book))
        {
            if (rules.Judge(reading, self: null, policy.Quorum) is not Judgement.Permitted permitted)
                return [];
            all.AddRange(permitted.Settlement.Effects.Select(one => one.Permits.Where(permit => permit.Callers.IsEmpty).ToArray()));
        }

        return all.Exists(permits => permits.Length == 0) ? [] : all;
    }

    private sealed record Need(int Missing, IReadOnlyList<string> From);
}
