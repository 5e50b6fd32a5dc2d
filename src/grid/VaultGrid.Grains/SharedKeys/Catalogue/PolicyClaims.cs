using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>The holders that have claimed a newer policy than the silo knows to be in force, also if they are silent now.</summary>
internal sealed class PolicyClaims
{
    // A lying holder may claim a policy and never show it, so a claim delays other changes only this long.
    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(2);

    private readonly List<(HoldingStatement Said, DateTimeOffset Since)> _claims = [];
    private (ChangePolicyRequest Change, DateTimeOffset Since)? _unanswered;

    /// <summary>Keeps each holder's first claim until the policy in force has its number, so that no holder can renew its claim.</summary>
    public void Record(IEnumerable<HoldingStatement> statements, ulong inForce, DateTimeOffset now)
    {
        _claims.RemoveAll(claim => claim.Said.PolicyNumber <= inForce);
        foreach (var said in statements.Where(said => said.PolicyNumber > inForce))
        {
            if (!_claims.Exists(claim => claim.Said.Node == said.Node))
                _claims.Add((said, now));
        }
    }

    /// <summary>A holder that gave no answer, or waits for witnesses, may have stored this change while it states its old policy.</summary>
    public void RecordUnanswered(ChangePolicyRequest change, DateTimeOffset now) => _unanswered = (change, now);

    /// <summary>True if a key holder may recently have taken a newer policy that this change neither enacts nor replaces.</summary>
    public bool HaveRivalOf(ChangePolicyRequest change, DateTimeOffset now) =>
        (
            _unanswered is var (earlier, since)
            && now.IsWithin(Lifetime, since)
            && earlier.Replaces == change.Replaces
            && earlier.NextPolicy != change.NextPolicy
        )
        || _claims.Exists(claim =>
            now.IsWithin(Lifetime, claim.Since) && claim.Said.Policy != change.NextPolicy && claim.Said.Policy != change.Replaces
        );
}
