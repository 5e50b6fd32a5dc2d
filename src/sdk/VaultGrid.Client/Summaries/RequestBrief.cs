using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Client;

/// <summary>A request as approvers read it, in the terminal and in the console: what matters first, technical members apart.</summary>
/// <param name="Headline">All of it in one line.</param>
/// <param name="Facts">What is asked. Show all of them. A value that only the grid vouches for ends with <c>says the grid</c>.</param>
/// <param name="Changes">How the request's document differs from the one that it replaces; what that loosens comes first.</param>
/// <param name="Warnings">What deserves a second look. Show all of them.</param>
/// <param name="Details">What may be folded away: it repeats the facts in technical terms.</param>
/// <param name="Approvals">
/// Who has approved, on the grid's word; null without a status or without the policy, and across sites, where the facts tell it.
/// </param>
public sealed record RequestBrief(
    string Headline,
    IReadOnlyList<SummaryLine> Facts,
    IReadOnlyList<Difference> Changes,
    IReadOnlyList<string> Warnings,
    IReadOnlyList<SummaryLine> Details,
    ApprovalProgress? Approvals
)
{
    internal const string GridsWord = "says the grid";

    // Only the labels that are listed fold, so that a new line is seen. These are hashes of states, which nobody compares by eye.
    private static readonly string[] StateHashes =
    [
        "policy hash",
        "replaces admins",
        "replaces alarms",
        "replaces policy",
        "replaces record",
        "replaces rights",
        "replaces version",
        "under its policy",
        "under policy",
    ];

    /// <summary>Reads a request. It is refused as by <see cref="RequestSummary.Of(Request, byte[], KnownNames)"/>.</summary>
    public static Outcome<RequestBrief> Of(Request request, byte[]? document, ReadingContext context)
    {
        ArgumentNullException.ThrowIfNull(context);
        return RequestSummary
            .Of(request, document, context.NamesFor(request))
            .Then<RequestBrief>(lines => Of(request, document, context, lines));
    }

    /// <summary>Arranges lines that were read from the request and its document. None of them is lost.</summary>
    public static RequestBrief Of(Request request, byte[]? document, ReadingContext context, IReadOnlyList<SummaryLine> lines)
    {
        ArgumentNullException.ThrowIfNull(context);
        ArgumentNullException.ThrowIfNull(lines);
        var policy = context.PolicyOf(request);
        var keyPolicy = context.Policy(RequestHeadline.KeyPolicyOf(request));

        List<string> warnings = [.. lines.Where(line => line.IsWarning).Select(line => line.Value)];
        warnings.AddRange(SiteSummary.Dominant(request, document, context));
        if (ScreeningWaiver.IsIn(request))
            warnings.Insert(0, ScreeningWaiver.Warning);
        var rest = lines.Where(line => !line.IsWarning).ToList();

        List<SummaryLine> facts = [];
        Func<SummaryLine, bool> folds = line => StateHashes.Contains(line.Label);
        Func<SummaryLine, int> rank = _ => 0;
        var change = Compare(request, document, context);
        if (request is SignRequest sign)
        {
            var signing = new SigningFacts(sign, document, context);
            (facts, folds, rank) = (signing.Lead(), signing.Folds, signing.Rank);
        }
        else if (change is not null)
        {
            warnings.InsertRange(0, change.Warnings);
            folds = _ => true;
            if (change.Differences.IsEmpty)
                facts.Add(new SummaryLine("changes", "nothing but the document's number"));
        }
        else if (Replaces(request))
        {
            facts.Add(new SummaryLine("changes", "can't be shown without the document that is replaced; the whole new one follows"));
        }

        if (request is ChangePolicyRequest asked && Alone(document).Policy(asked.NextPolicy) is { } next)
        {
            facts.Add(new SummaryLine("open requests", Differences.OpenRequests(next)));
            foreach (var mark in asked.Removes)
                facts.Add(
                    new SummaryLine(
                        "at once",
                        $"nothing more is signed for {mark.Payee} once a quorum has approved this or another request to remove it"
                    )
                );
            if (context.Status?.State == "open" && context.HasOvertaken(next))
                warnings.Insert(0, $"another change came first, {GridsWord}, so this one can't take effect: ask for it again");
            else if (context.Status is { State: "refused", Refusal: { Code: "policy.superseded" } ended })
                warnings.Insert(0, $"it has ended, {GridsWord}: {ended.Detail}");
        }

        var judge = context.JudgeOf(request);
        if (judge?.Keeps(request) is true)
            facts.Add(new SummaryLine("judged by", $"the later policy {judge.Number}, with its rules and prices, {GridsWord}"));
        if (context.Status?.State is null or "open" && WorthNow(request, document, policy, judge) is { } worth)
            facts.Add(new SummaryLine("worth now", $"{worth}, {GridsWord}"));

        var birth = request.ExistingKey() is { } key ? context.Birth(key) : null;
        if (birth is not null)
            facts.Add(new SummaryLine("key's name", birth.KeyId.ToString()));
        facts.AddRange(rest.Where(line => !folds(line)));
        facts.AddRange(SiteSummary.Administrators(request, context));
        if (context.Status is { } status)
            facts.Add(new SummaryLine("asked by", $"{NamedAdmin.Short(status.Caller)}, {GridsWord}"));
        var progress =
            judge is null || context.Status is null || request.Policies is not null
                ? null
                : ProgressOf(request, document, judge, context.Status);
        if (progress is not null && new PolicyApprovers(judge!, context.RevokedKeys) is { Revoked: not [] } approvers)
        {
            progress = progress with { Waiting = [.. progress.Waiting.Except(approvers.Revoked)] };
            if (progress.Waiting.Count < progress.Missing)
                warnings.Add($"too few can still approve it, {GridsWord}: {approvers.Problem}");
        }

        return new RequestBrief(
            RequestHeadline.Of(request, document, policy, keyPolicy, birth),
            [.. facts.OrderBy(rank)],
            change?.Differences ?? [],
            [.. warnings.OrderByDescending(RuleReview.IsLoophole)],
            [.. rest.Where(folds)],
            progress
        );
    }

    /// <summary>Who has approved a filed request, and who still can: those who rejected it can't.</summary>
    public static ApprovalProgress ProgressOf(Request request, ReadOnlySpan<byte> document, KeyPolicy policy, RequestStatus status)
    {
        ArgumentNullException.ThrowIfNull(status);
        ArgumentNullException.ThrowIfNull(policy);

        // An older grid tells no keys. Its approvers are taken to have used their own.
        var approvers = policy.Admins.IntersectBy(status.Approvers, admin => admin.Identity);
        if (status.ApproverKeys is { } keys)
            approvers = approvers.SelectMany(_ => keys, (admin, key) => new PolicyAdmin(admin.Identity, key));
        var progress = ApprovalProgress.Count(request, document, policy, approvers, status.Changed);
        if (progress.Missing == 0 && status is { State: "open", Refusal: { } last } && last.Code == RefusalCode.PolicyRules.Name())
            progress = progress with { Hindrance = last.Detail };
        var rejecters = (status.Rejections ?? []).Select(rejection => rejection.By).ToHashSet();
        return progress with { Waiting = [.. progress.Waiting.Where(admin => !rejecters.Contains(admin.Identity))] };
    }

    // It stands beside the worth under the request's own policy, which the grid can't forge. Null where the two are the same.
    private static string? WorthNow(Request request, byte[]? document, KeyPolicy? own, KeyPolicy? judge)
    {
        if (request is not SignRequest sign || judge?.Keeps(request) is not true)
            return null;
        var effects = RequestReadings.Of(sign, document, judge.Book).SelectMany(reading => reading.Effects).ToList();
        var worth = MoneyText.Of(effects, judge.Rules);
        return worth == MoneyText.Of(effects, own?.Rules) ? null : worth;
    }

    private static bool Replaces(Request request) =>
        request
            is ChangePolicyRequest
                or ChangeAdminsRequest
                or ChangeMembershipRequest { Replaces: not null }
                or ChangeRightsRequest { Replaces: not null };

    // Enclaves refuse the request unless the state that it names is the one in force, so nobody can choose what is compared.
    private static Change? Compare(Request request, byte[]? document, ReadingContext context) =>
        request switch
        {
            ChangePolicyRequest change => Compare(context.Policy(change.Replaces), change.NextPolicy, document),
            ChangeAdminsRequest change => Compare(context.Policy(change.Replaces), change.NextPolicy, document),
            ChangeMembershipRequest { Replaces: { } replaced } change
                when context.Membership(replaced) is { } before && Alone(document).Membership(change.Membership) is { } after => new Change(
                Differences.Between(before, after),
                []
            ),
            ChangeRightsRequest { Replaces: { } replaced } change
                when context.Rights(replaced) is { } before && Alone(document).Rights(change.Rights) is { } after => new Change(
                Differences.Between(before, after),
                []
            ),
            _ => null,
        };

    private static Change? Compare(KeyPolicy? before, Hash256 next, byte[]? document) =>
        before is not null && Alone(document).Policy(next) is { } after
            ? new Change(
                [.. Loosenings.Between(before, after), .. Differences.Between(before, after)],
                [.. Differences.Warnings(before, after)]
            )
            : null;

    private static ReadingContext Alone(byte[]? document) => new() { InForce = [document] };

    private sealed record Change(ImmutableArray<Difference> Differences, IReadOnlyList<string> Warnings);
}
