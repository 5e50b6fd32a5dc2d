namespace VaultGrid.Model;

/// <summary>Who can still approve under a policy: its administrators, without those whose certificates are revoked.</summary>
public sealed class PolicyApprovers
{
    private readonly KeyPolicy _policy;

    /// <summary>Judges a policy by the hashes of the public keys that have no certificate left.</summary>
    public PolicyApprovers(KeyPolicy policy, IEnumerable<Hash256> revokedKeys)
    {
        ArgumentNullException.ThrowIfNull(policy);
        _policy = policy;
        var revoked = revokedKeys.ToHashSet();
        var admins = policy.Admins.ToLookup(admin => revoked.Contains(admin.Key), admin => policy.Named(admin.Identity));
        (Able, Revoked) = ([.. admins[false]], [.. admins[true]]);
    }

    /// <summary>Those who can approve.</summary>
    public IReadOnlyList<NamedAdmin> Able { get; }

    /// <summary>Those whom the policy still lists, and who can't.</summary>
    public IReadOnlyList<NamedAdmin> Revoked { get; }

    /// <summary>False where the policy can't be changed any more.</summary>
    public bool HasQuorum => Able.Count >= _policy.Quorum;

    /// <summary>
    /// What is wrong, such as <c>admin/3 is revoked; a quorum of 2 of 2, …</c>; null where nobody is revoked and one can be spared.
    /// </summary>
    public string? Problem => Problems().ToList() is [_, ..] problems ? string.Join("; ", problems) : null;

    private IEnumerable<string> Problems()
    {
        if (Revoked.Count > 0)
            yield return $"{string.Join(" and ", Revoked)} {(Revoked.Count == 1 ? "is" : "are")} revoked";
        if (!HasQuorum)
            yield return $"the quorum is gone: it takes {_policy.Quorum}, and {Able.Count} can approve";
        else if (Able.Count == _policy.Quorum)
            yield return $"a quorum of {_policy.Quorum} of {Able.Count}, which one lost key ends for good";

        var asked = (_policy.Rules?.Rules ?? []).SelectMany(rule => rule.Approvals).ToLookup(need => need.Group, need => need.Count);
        foreach (var group in _policy.Rules?.Groups ?? [])
        {
            var able = Able.Count(admin => group.Identities.Contains(admin.Identity));
            if (asked[group.Name].Any(count => count > able))
                yield return $"a permit takes {asked[group.Name].Max()} of the group '{group.Name}', and {able} can approve";
        }
    }
}
