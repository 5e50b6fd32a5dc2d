using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>A filed change of a key's policy. Its documents are bound to its hash; <see cref="Status"/> is the grid's word.</summary>
/// <param name="Status">Where it stands.</param>
/// <param name="Request">The request.</param>
/// <param name="Next">The policy that it asks for.</param>
/// <param name="Edit">What it changes; null where that is more than routine, or the policy before is unknown.</param>
internal sealed record AskedChange(RequestStatus Status, ChangePolicyRequest Request, KeyPolicy Next, PolicyEdit? Edit)
{
    /// <summary>How long after its expiry a change that has not taken effect is brought up.</summary>
    public static readonly TimeSpan NewsFor = TimeSpan.FromDays(7);

    private const int MaxKept = 1024;
    private const int MaxOlder = 40;

    // Pages ask every few seconds, and the bytes of a request never change.
    private static readonly RecentlyUsed<Hash256, AskedChange> Known = new(MaxKept);

    public bool IsOpen => Status.State == "open";

    public string Title =>
        this is { Edit: null, Request.Removes: not [] }
            ? $"Stop paying {string.Join(", ", Request.Removes.Select(mark => mark.Payee))}"
            : Edit?.Title ?? "Change the policy";

    /// <summary>A key's changes that are open, and the latest that have ended, oldest first.</summary>
    public static async Task<List<AskedChange>> ListAsync(Invocation run, Hash256 key, KeyPolicy inForce)
    {
        var page = await run
            .Grid.ListRequestsAsync(new RequestQuery { Changes = key, Limit = PageQuery.LimitMax }, run.Cancellation)
            .OrEnd();
        var changes = new List<AskedChange>();
        var recent = page.Items.Where((listed, age) => age < MaxOlder || run.Now - listed.Expires < NewsFor);
        foreach (var listed in recent.Where(listed => listed.Action == "change-policy").Reverse())
        {
            if (await FetchAsync(run, listed, inForce) is { } change && change.Request.Key == key)
                changes.Add(change);
        }

        return changes;
    }

    // Null where the grid shows no change under a listed hash.
    private static async Task<AskedChange?> FetchAsync(Invocation run, RequestStatus listed, KeyPolicy inForce)
    {
        if (Known.TryFind(listed.Hash, out var known))
            return known with { Status = listed };
        var filed = await run.Grid.GetRequestAsync(listed.RequestId, run.Cancellation).OrEnd();
        if (
            !RequestDocument.Parse((filed.Request ?? default).Span).Is(out var document, out _)
            || document.Hash != listed.Hash
            || document.Request is not ChangePolicyRequest request
            || PolicyOf(request.NextPolicy, [filed.Document ?? default]) is not { } next
        )
            return null;
        if (PolicyOf(request.Replaces, [inForce.ToUtf8(), .. filed.InForce ?? []]) is not { } before)
            return new AskedChange(listed, request, next, Edit: null);
        return Known.GetOrAdd(listed.Hash, new AskedChange(listed, request, next, PolicyEdit.Between(before, next))) with
        {
            Status = listed,
        };
    }

    private static KeyPolicy? PolicyOf(Hash256 hash, IEnumerable<ReadOnlyMemory<byte>> documents) =>
        documents
            .Where(utf8 => Hash256.Of("policy", utf8.Span) == hash)
            .Select(utf8 => KeyPolicy.Parse(utf8.Span).Is(out var policy, out _) ? policy : null)
            .FirstOrDefault();
}
