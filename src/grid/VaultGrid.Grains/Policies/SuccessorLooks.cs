namespace VaultGrid.Grains.Approvals;

/// <summary>
/// Says when to ask a key whether a policy has a successor. That is every time, except for a key without rules of which this silo has
/// seen no change asked: it may sign thousands of times a second, and without any grain.
/// </summary>
internal sealed class SuccessorLooks(TimeProvider time)
{
    private const int MaxPolicies = 131_072;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly RecentlyUsed<Hash256, Look> _looks = new(MaxPolicies);

    /// <summary>True where the caller is to ask now.</summary>
    /// <param name="hash">What a request names.</param>
    /// <param name="policy">That policy, if it is at hand.</param>
    public bool IsDue(Hash256 hash, KeyPolicy? policy)
    {
        var look = Of(hash);
        if (policy is { Rules: null } && !look.ExpectsChange && time.GetElapsedTime(look.Asked) < Pause)
            return false;
        look.Asked = time.GetTimestamp();
        return true;
    }

    /// <summary>True where this silo knows of no change of a policy, asked or done.</summary>
    public bool IsQuiet(Hash256 policy) => !Of(policy).ExpectsChange;

    public void ExpectChange(Hash256 policy) => Of(policy).ExpectsChange = true;

    private Look Of(Hash256 policy) => _looks.Find(policy) ?? _looks.GetOrAdd(policy, new Look());

    private sealed class Look
    {
        public long Asked { get; set; }

        public bool ExpectsChange { get; set; }
    }
}
