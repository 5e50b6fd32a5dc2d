namespace VaultGrid.Grains.Keys;

/// <summary>The way to <see cref="IFormerPolicyGrain"/>.</summary>
internal static class FormerPolicies
{
    /// <summary>To be awaited before its successor is stored, so that no crash loses it.</summary>
    public static Task KeepFormerPolicyAsync(this IGrainFactory grains, ReadOnlyMemory<byte> document) =>
        grains.FormerPolicy(Hash256.Of("policy", document.Span)).KeepAsync(new PolicyNews(document), CancellationToken.None);

    /// <summary>The same for a policy that has been in force until now, whose prices statements need.</summary>
    public static async Task KeepReplacedPolicyAsync(this IGrainFactory grains, Hash256 key, ReadOnlyMemory<byte> document)
    {
        await grains.KeepFormerPolicyAsync(document);
        if (KeyPolicy.Parse(document.Span).Refusal is null)
            await grains.GetGrain<IPriceHistoryGrain>(key.ToString()).EndAsync(new PolicyNews(document), CancellationToken.None);
    }

    public static async Task<KeyPolicy?> FindFormerPolicyAsync(this IGrainFactory grains, Hash256 hash, CancellationToken cancellationToken)
    {
        var found = await grains.FormerPolicy(hash).GetAsync(cancellationToken);
        return KeyPolicy.Parse(found.Document.Span).Is(out var policy, out _) ? policy : null;
    }

    public static IFormerPolicyGrain FormerPolicy(this IGrainFactory grains, Hash256 hash) =>
        grains.GetGrain<IFormerPolicyGrain>(hash.ToString());
}
