namespace VaultGrid.Grains.Signing;

/// <summary>The table of signing protocols.</summary>
internal static class SessionFlows
{
    private static readonly ISessionFlow[] All = [new ThresholdEcdsaFlow(), new FrostFlow(), new BlsFlow(), new DklsFlow()];

    /// <summary>The flow of a kind's protocol; null for a kind that signs in no session.</summary>
    public static ISessionFlow? Of(KeyKind kind) =>
        kind.Protocol() is { } protocol ? Array.Find(All, flow => flow.Protocol == protocol) : null;
}
