using System.Collections.Immutable;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model;

/// <summary>Who has approved a request, who can still help, and how many are missing. For display: enclaves count for themselves.</summary>
/// <param name="Approved">The policy's administrators who have approved.</param>
/// <param name="Waiting">Those whose approval could still count.</param>
/// <param name="Missing">The fewest further approvals. Limits that are used up can call for more.</param>
public sealed record ApprovalProgress(IReadOnlyList<NamedAdmin> Approved, IReadOnlyList<NamedAdmin> Waiting, int Missing)
{
    /// <summary>Those of <see cref="Approved"/> whose passkeys don't count yet.</summary>
    public IReadOnlyList<NamedAdmin> Uncounted { get; init; } = [];

    /// <summary>How many of the missing approvals have to be given with own keys, because of <see cref="Uncounted"/>.</summary>
    public int OwnKeysMissing { get; init; }

    /// <summary>Where the approvals suffice only within a total: how many more a stricter permit takes. Otherwise 0.</summary>
    public int MissingBeyondTotal { get; init; }

    /// <summary>Why the key's rules last refused it, where no approval seems to be missing. The grid's word.</summary>
    public string? Hindrance { get; init; }

    /// <summary>All of it in one line.</summary>
    public string Text => $"{(Approved.Count == 0 ? "nobody has approved" : $"approved by {string.Join(", ", Approved)}")}; {Outlook}";

    private string Outlook =>
        this switch
        {
            { MissingBeyondTotal: > 0, Hindrance: null } => $"enough within a total; beyond it {Needed(MissingBeyondTotal)}",
            { MissingBeyondTotal: > 0 } => $"beyond a total {Needed(MissingBeyondTotal)}; last refused: {Hindrance}",
            { Missing: 0, Hindrance: null } => "no more needed",
            { Missing: 0 } => $"enough in number, but last refused: {Hindrance}",
            { OwnKeysMissing: 0 } => Needed(Missing),
            _ => $"{Needed(Missing)}; {OwnKeysMissing} must use their own key, since passkeys don't count without that",
        };

    /// <summary>Counts as <see cref="Count"/> does, as if all had approved with their own keys and no permit had ended.</summary>
    /// <param name="request">The request.</param>
    /// <param name="document">The document that it names, if any.</param>
    /// <param name="policy">The policy under which it is approved.</param>
    /// <param name="approvers">The identities of those who approved; strangers are left out.</param>
    public static ApprovalProgress Of(Request request, ReadOnlySpan<byte> document, KeyPolicy policy, IEnumerable<string> approvers)
    {
        ArgumentNullException.ThrowIfNull(policy);
        return Count(request, document, policy, policy.Admins.IntersectBy(approvers, admin => admin.Identity), DateTimeOffset.MinValue);
    }

    /// <summary>
    /// Counts those whom <see cref="ApprovalCheck.WhoCounts"/> leaves: by the groups of the permits that fit the request, and otherwise by
    /// the policy's quorum.
    /// </summary>
    /// <param name="request">The request.</param>
    /// <param name="document">The document that it names, if any.</param>
    /// <param name="policy">The policy under which it is approved.</param>
    /// <param name="approvers">Those who approved, each with the key that they used; strangers are left out.</param>
    /// <param name="now">Permits that have ended by then are left out.</param>
    public static ApprovalProgress Count(
        Request request,
        ReadOnlySpan<byte> document,
        KeyPolicy policy,
        IEnumerable<PolicyAdmin> approvers,
        DateTimeOffset now
    )
    {
        ArgumentNullException.ThrowIfNull(policy);
        var permits = Permits(request, document, policy, now);
        ImmutableArray<PolicyAdmin> given = [.. approvers.Where(policy.Lists).DistinctBy(admin => admin.Identity)];
        var progress = TallyWithPasskeys(permits, policy, given);
        if (progress.Missing > 0)
            return progress;

        // Only enclaves know what is spent, so approvers hear of both cases.
        var beyond = TallyWithPasskeys(permits.ConvertAll(BeyondTotals), policy, given);
        return progress with { Waiting = beyond.Waiting, MissingBeyondTotal = beyond.Missing };

        PolicyRule[] BeyondTotals(PolicyRule[] ways) => Array.FindAll(ways, way => !MayRunOut(way)) is [_, ..] left ? left : ways;

        bool MayRunOut(PolicyRule permit) =>
            !(permit.Totals.IsEmpty && permit.FeeTotals.IsEmpty)
            && TallyWithPasskeys(
                [
                    [permit],
                ],
                policy,
                given
            ).Missing == 0;
    }

    /// <summary>The permits by which approvals can have a request signed; none where rules don't decide.</summary>
    public static IEnumerable<PolicyRule> PermitsOf(Request request, ReadOnlySpan<byte> document, KeyPolicy policy, DateTimeOffset now)
    {
        ArgumentNullException.ThrowIfNull(policy);
        return Permits(request, document, policy, now).SelectMany(permits => permits).Distinct();
    }

    private string Needed(int count) => $"{count} more needed, from {string.Join(", ", Waiting)}";

    private static ApprovalProgress TallyWithPasskeys(List<PolicyRule[]> permits, KeyPolicy policy, ImmutableArray<PolicyAdmin> given)
    {
        var counted = ApprovalCheck.WhoCounts(given, policy);
        var (withPasskeys, without) = (Tally(permits, policy, given), Tally(permits, policy, counted));
        if (counted.Length == given.Length || without.Missing == 0)
            return withPasskeys;

        // Anybody's own key helps to make the passkeys count, unless own keys alone get there sooner.
        var untilPasskeysCount = policy.Passkeys!.Beside - counted.Length;
        var missing = Math.Min(without.Missing, Math.Max(withPasskeys.Missing, untilPasskeysCount));
        return new(withPasskeys.Approved, [.. policy.Admins.Except(counted).Select(admin => policy.Named(admin.Identity))], missing)
        {
            Uncounted = [.. withPasskeys.Approved.Except(without.Approved)],
            OwnKeysMissing = Math.Min(missing, untilPasskeysCount),
        };
    }

    private static ApprovalProgress Tally(List<PolicyRule[]> effects, KeyPolicy policy, ImmutableArray<PolicyAdmin> approvers)
    {
        var admins = policy.Admins.Select(admin => admin.Identity).ToList();
        var approved = approvers.Select(admin => admin.Identity).ToHashSet();
        Need quorum = new(Math.Max(0, policy.Quorum - approved.Count), admins);

        // Each effect takes its nearest permit, and the request waits for the effect that is furthest from one.
        var needs = effects.Select(permits => permits.Select(NeedOf).ToList()).DefaultIfEmpty([quorum]).ToList();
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
    private static List<PolicyRule[]> Permits(Request request, ReadOnlySpan<byte> document, KeyPolicy policy, DateTimeOffset now)
    {
        if (request is not SignRequest sign || policy.Rules is not { } rules)
            return [];
        var all = new List<PolicyRule[]>();
        foreach (var reading in RequestReadings.Of(sign, document, rules.Book))
        {
            if (rules.Judge(reading, self: null, policy.Quorum) is not Judgement.Permitted permitted)
                return [];
            all.AddRange(permitted.Settlement.Effects.Select(one => one.Permits.Where(IsOpen).ToArray()));
        }

        return all.Exists(permits => permits.Length == 0) ? [] : all;

        bool IsOpen(PolicyRule permit) => permit.Callers.IsEmpty && (permit.Ends is null || permit.Ends > now);
    }

    private sealed record Need(int Missing, IReadOnlyList<string> From);
}
