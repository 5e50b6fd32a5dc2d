namespace VaultGrid.Cli.Approvers;

/// <summary>The hashes of what this program has decoded for each person. It signs no other.</summary>
internal sealed class ShownHashes
{
    // A hostile grid can send new documents without end. An evicted hash is refused until its page is reloaded.
    private const int MaxKept = 100_000;

    private readonly RecentlyUsed<(string Person, Hash256 Hash), bool> _shown = new(MaxKept);

    public void Add(ApproverCall call, Hash256 hash) => _shown.Add((call.Person.Identity.Uri, hash), true);

    public bool Has(ApproverCall call, Hash256 hash) => _shown.TryFind((call.Person.Identity.Uri, hash), out _);

    /// <summary>The hash that the page has sent along with a decision.</summary>
    public Hash256 Of(ApproverCall call)
    {
        var hash = call.Hash("hash");
        return Has(call, hash)
            ? hash
            : throw CommandEndedException.Refused(
                new Refusal(RefusalCode.StateConflict, "nothing was signed, since you were not shown this: reload the page, and read it")
            );
    }
}
