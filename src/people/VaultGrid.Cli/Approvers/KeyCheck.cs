using VaultGrid.Cli.Files;
using VaultGrid.Cli.Keys;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.WebConsole;

namespace VaultGrid.Cli.Approvers;

/// <summary>What the verified policy of a request's key says about that request.</summary>
/// <param name="IsVerified">True where it was written for that policy, or for one that open changes lead to from it.</param>
internal sealed record KeyCheck(bool IsVerified)
{
    public IReadOnlyList<KeyPolicy> Policies { get; init; } = [];

    public IReadOnlyList<string> Warnings { get; init; } = [];

    public IReadOnlyList<SummaryLine> Facts { get; init; } = [];

    public IReadOnlyList<Alternative> Alternatives { get; init; } = [];

    public Hash256? LiftedKey { get; init; }

    /// <summary>True where it was found in its key's queue, so that its alternatives are known.</summary>
    public bool IsListed { get; init; }

    /// <summary>Another request for the same change, which is further on.</summary>
    public RequestId? Leading { get; init; }

    // Repairs and restores are approved just when their key's holders can't answer, so those aren't asked.
    public static async Task<KeyCheck> OfAsync(Invocation run, Request request, byte[]? document)
    {
        if (request is not (SignRequest or ChangePolicyRequest))
            return new KeyCheck(IsVerified: true);
        try
        {
            var key = await AdministeredKeys.FindAsync(run, request.ExistingKey()!.Value, request.Cluster);
            if (request is ChangePolicyRequest change)
                return await InQueueAsync(run, key, change, document);
            return key.Policy.Governs(request) ? new KeyCheck(IsVerified: true) { Policies = [key.Policy] } : Outdated(key);
        }
        catch (CommandEndedException unverified)
        {
            return Unverified($"it can't be approved until its key and names have been checked against your pins ({unverified.Code})");
        }
    }

    /// <summary>The same for a change of a policy. Any other request gets an empty check, without a call.</summary>
    public static async Task<KeyCheck> OfChangeAsync(Invocation run, RequestFile file) =>
        file.Request.Request is ChangePolicyRequest change ? await OfAsync(run, change, file.Document) : new KeyCheck(IsVerified: false);

    private static KeyCheck Unverified(string why) => new(IsVerified: false) { Warnings = [why] };

    private static KeyCheck Outdated(NamedKey key) =>
        Unverified(
            $"it was not written for the policy that '{key.Policy.KeyId}' has now, so it can't be approved, and its names may be false"
        );

    private static async Task<KeyCheck> InQueueAsync(Invocation run, NamedKey key, ChangePolicyRequest change, byte[]? document)
    {
        var queue = await ChangeQueue.ReadOrEmptyAsync(run, key.Key, key.Policy);
        var leading = LeadingOf(queue, change.Id);
        if (queue.PlaceOf(change) is not { } place || change.Policy != change.Replaces)
            return Outdated(key) with { Leading = leading };
        var check = new KeyCheck(IsVerified: true)
        {
            Policies = [key.Policy, place.Policy],
            Leading = leading,
            IsListed = queue.Changes.Any(listed => listed.Request.Id == change.Id),
        };
        if (!KeyPolicy.Parse(document).Is(out var next, out _) || next.Hash() != change.NextPolicy)
            return check;

        var lifted = next.Lifts.Since(place.Policy.Lifts).ToList();
        var others = PolicyEdit.Between(place.Policy, next) is { } edit ? queue.AlternativesOf(change, edit).ToList() : [];
        return check with
        {
            Warnings = [.. queue.RivalWarnings(place.Policy, next), .. lifted is [] ? [] : await DoubtsAsync(run, key, lifted)],
            Facts = [.. FactsOf(place, others.Count)],
            Alternatives = [.. others.Select(other => new Alternative(other.Request.Id, other.Status.Hash))],
            LiftedKey = lifted is [] ? null : key.Key,
        };
    }

    private static RequestId? LeadingOf(ChangeQueue queue, RequestId id) =>
        queue.Changes.FirstOrDefault(listed => listed.Request.Id == id) is { } own
        && ChangeLine.Leading(queue, own) is var leading
        && leading != own
            ? leading.Request.Id
            : null;

    private static IEnumerable<SummaryLine> FactsOf(ChangeQueue.Place place, int alternatives)
    {
        if (place.Ahead is not [])
            yield return new(
                "waits for",
                $"{string.Join("; ", place.Ahead.Select(ahead => ahead.Title))}. Approving this approves none of that"
            );
        if (alternatives > 0)
            yield return new(
                "places",
                $"it is filed for {alternatives + 1} places among the key's open changes, and you answer for all of them"
            );
    }

    private static async Task<IEnumerable<string>> DoubtsAsync(Invocation run, NamedKey key, List<FreezeMark> lifted)
    {
        var told = (await run.Grid.GetFreezesAsync(key.Cluster, key.Key, run.Cancellation)).Is(out var freezes, out _) ? freezes.Items : [];
        return lifted.SelectMany(mark =>
            told.FirstOrDefault(freeze => new FreezeMark(freeze.Client, freeze.Round) == mark) is { } freeze
                ? KeyActions.Doubts(key.Key, key.Policy, freeze)
                : [$"the grid shows no such freeze of {mark.Subject}: this lift could be kept for one that comes later"]
        );
    }
}
