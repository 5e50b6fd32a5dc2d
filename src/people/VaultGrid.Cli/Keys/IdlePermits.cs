using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Keys;

/// <summary>Finds clients that a policy permits to sign, and that can get no signature by it.</summary>
internal static class IdlePermits
{
    /// <summary>The first such permit, with what it lacks; null if there is none.</summary>
    public static (string Why, string Hint)? Find(KeyPolicy policy, KeyKind kind)
    {
        // Only a shared key signs raw bytes for an own call. All else takes a rule.
        if (kind.IsShared() && policy.Algorithms.Any(SigningAlgorithms.IsRaw))
            return null;
        var named = policy.Rules?.Clients ?? [];
        var idle = policy
            .Permissions.Where(permit => permit.Operations.HasFlag(KeyOperations.Sign))
            .Select(permit => CertificateIdentity.Parse(permit.Identity).Value.Name)
            .Except(named)
            .FirstOrDefault();
        if (idle is null)
            return null;

        var lacking = policy.Rules is null ? "the key has no rules" : "no rule names that client";
        var digests =
            policy.Rules is null && kind.IsShared() && kind.Algorithm() is { } raw
                ? $"; or let it sign anything, with --algorithm {raw.Name()}"
                : "";
        return (
            $"--permit lets '{idle}' sign nothing: {lacking}",
            $"give --rules a line such as 'permit transfer each 1 ETH fee 0.01 ETH by {idle}'{digests}; or leave the permit out"
        );
    }
}
