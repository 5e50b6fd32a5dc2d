using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>The holders that have claimed a newer policy than the silo knows to be in force, also if they are silent now.</summary>
internal sealed class PolicyClaims
{
    // A lying holder may claim a policy and never show it, so a claim delays other changes only this long.
    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(2);

    private readonly List<(PolicyClaim Claim, DateTimeOffset Since)> _claims = [];

    /// <summary>Keeps each holder's first claim until the policy in force has its number, so that no holder can renew its claim.</summary>
    public void Record(IEnumerable<PolicyClaim> claims, ulong inForce, DateTimeOffset now)
    {
        _claims.RemoveAll(kept => kept.Claim.Number <= inForce);
        foreach (var claim in claims.Where(claim => claim.Number > inForce))
        {
            if (!_claims.Exists(kept => kept.Claim.Node == claim.Node))
                _claims.Add((claim, now));
        }
    }

    /// <summary>True if a key holder recently reported a newer policy that this change neither enacts nor replaces.</summary>
    public bool HaveRivalOf(ChangePolicyRequest change, DateTimeOffset now) =>
        _claims.Exists(kept =>
            now.IsWithin(Lifetime, kept.Since) && kept.Claim.Policy != change.NextPolicy && kept.Claim.Policy != change.Replaces
        );
}

/// <summary>A holder says that it has a policy in force, or has stored the policy and waits for witnesses.</summary>
internal readonly record struct PolicyClaim(NodeId Node, Hash256 Policy, ulong Number);
