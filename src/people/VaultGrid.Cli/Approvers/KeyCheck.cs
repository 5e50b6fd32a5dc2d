using VaultGrid.Cli.Files;
using VaultGrid.Cli.Keys;

namespace VaultGrid.Cli.Approvers;

/// <summary>What the verified policy of a request's key says about that request.</summary>
/// <param name="IsVerified">True where it was written for that policy, or is a signing request which that policy keeps.</param>
internal sealed record KeyCheck(bool IsVerified)
{
    public IReadOnlyList<KeyPolicy> Policies { get; init; } = [];

    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>Why it must not be approved. Without one, an unverified request only gets its warning in the terminal.</summary>
    public Refusal? Objection { get; init; }

    public Hash256? LiftedKey { get; init; }

    // Repairs and restores are approved just when their key's holders can't answer, so those aren't asked.
    public static async Task<KeyCheck> OfAsync(Invocation run, Request request, byte[]? document)
    {
        if (request is not (SignRequest or ChangePolicyRequest))
            return new KeyCheck(IsVerified: true);
        try
        {
            var key = await AdministeredKeys.FindAsync(run, request.ExistingKey()!.Value, request.Cluster);
            if (!key.Policy.Governs(request))
                return Outdated(key, request);
            return request is ChangePolicyRequest change
                ? await OfChangeAsync(run, key, change, document)
                : new KeyCheck(IsVerified: true) { Policies = [key.Policy] };
        }
        catch (CommandEndedException unverified)
        {
            var why = $"it can't be approved until its key and names have been checked against your pins ({unverified.Code})";

            // Unchecked, a lift could be of any freeze, and nobody would have seen what leaves.
            var mayLift = request is ChangePolicyRequest && KeyPolicy.Parse(document).Is(out var next, out _) && !next.Lifts.IsEmpty;
            return mayLift ? Objected(RefusalCode.GridUnverified, why) : Unverified(why);
        }
    }

    /// <summary>The same for a change of a policy. Any other request gets an empty check, without a call.</summary>
    public static async Task<KeyCheck> OfChangeAsync(Invocation run, RequestFile file) =>
        file.Request.Request is ChangePolicyRequest change ? await OfAsync(run, change, file.Document) : new KeyCheck(IsVerified: false);

    private static KeyCheck Unverified(string why) => new(IsVerified: false) { Warnings = [why] };

    private static KeyCheck Objected(RefusalCode code, string why) => Unverified(why) with { Objection = new Refusal(code, why) };

    // A change that some holders have taken may need further approvals for the others.
    private static KeyCheck Outdated(NamedKey key, Request request)
    {
        var why =
            $"it was not written for the policy that '{key.Policy.KeyId}' has now, so it can't be approved, and its names may be false";
        return (request as ChangePolicyRequest)?.NextPolicy == key.Policy.Hash()
            ? Unverified(why)
            : Objected(RefusalCode.PolicySuperseded, why);
    }

    private static async Task<KeyCheck> OfChangeAsync(Invocation run, NamedKey key, ChangePolicyRequest change, byte[]? document)
    {
        if (change.Replaces != change.Policy)
            return Outdated(key, change);
        var check = new KeyCheck(IsVerified: true) { Policies = [key.Policy] };
        if (!KeyPolicy.Parse(document).Is(out var next, out _) || next.Hash() != change.NextPolicy)
            return check;

        // The removal of a list's last address changes nothing in the policy.
        var lifted = next.Lifts.Since(key.Policy.Lifts).ToList();
        var isBare = lifted is [] && Differences.Between(key.Policy, next).IsEmpty;
        var removed = PayeeRemoval.MarksOf(key.Policy, next);
        if (!change.Removes.All(mark => removed.Any(due => due.Covers(mark))) && !isBare)
            return Objected(RefusalCode.RequestMalformed, "it can't be approved: it removes other payees at once than its policy does");
        return lifted is [] ? check : await OfLiftAsync(run, key, check, lifted);
    }

    private static async Task<KeyCheck> OfLiftAsync(Invocation run, NamedKey key, KeyCheck check, List<FreezeMark> lifted)
    {
        var told = await run.Grid.GetFreezesAsync(key.Cluster, key.Key, run.Cancellation).OrEnd();
        var doubts = new List<string>();
        foreach (var mark in lifted)
        {
            // It could be kept for a freeze that comes later.
            if (told.Items.FirstOrDefault(freeze => new FreezeMark(freeze.Client, freeze.Round) == mark) is not { } standing)
                return Objected(RefusalCode.StateConflict, $"it can't be approved: it doesn't lift the newest freeze of {mark.Subject}");

            // The freeze of a removed administrator can't be verified either, but a round from the future would end later ones.
            var doubted = KeyActions.Doubts(key.Key, key.Policy, standing).ToList();
            if ((standing.SignedRound is not null || doubted is not []) && standing.Round > (ulong)run.Now.ToUnixTimeSeconds())
                return Objected(RefusalCode.StateConflict, $"it can't be approved until you have frozen {mark.Subject} once more");
            doubts.AddRange(doubted);
        }

        return check with
        {
            Warnings = doubts,
            LiftedKey = key.Key,
        };
    }
}
