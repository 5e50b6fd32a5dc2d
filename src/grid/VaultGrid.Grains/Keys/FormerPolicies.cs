namespace VaultGrid.Grains.Keys;

/// <summary>The way to <see cref="IFormerPolicyGrain"/>.</summary>
internal static class FormerPolicies
{
    /// <summary>To be awaited before its successor is stored, so that no crash loses it.</summary>
    public static Task KeepFormerPolicyAsync(this IGrainFactory grains, ReadOnlyMemory<byte> document) =>
        GrainOf(grains, Hash256.Of("policy", document.Span)).KeepAsync(new PolicyNews(document), CancellationToken.None);

    public static async Task<KeyPolicy?> FindFormerPolicyAsync(this IGrainFactory grains, Hash256 hash, CancellationToken cancellationToken)
    {
        var found = await GrainOf(grains, hash).GetAsync(cancellationToken);
        return KeyPolicy.Parse(found.Document.Span).Is(out var policy, out _) ? policy : null;
    }

    private static IFormerPolicyGrain GrainOf(IGrainFactory grains, Hash256 hash) => grains.GetGrain<IFormerPolicyGrain>(hash.ToString());
}
