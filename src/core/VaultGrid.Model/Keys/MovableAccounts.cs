namespace VaultGrid.Model;

/// <summary>The accounts that may become shared keys. Enclaves decide by it; tools ask it before anybody approves.</summary>
public static partial class MovableAccounts
{
    /// <summary>Checks an account of a key of the grid.</summary>
    /// <param name="kind">The key's kind.</param>
    /// <param name="policy">Its policy in force.</param>
    /// <param name="path">The account.</param>
    /// <returns>Done; <c>input.unsupported</c>, or <c>policy.path</c> where another policy would do.</returns>
    public static Outcome<Done> Check(KeyKind kind, KeyPolicy policy, DerivationPath path)
    {
        ArgumentNullException.ThrowIfNull(policy);
        ArgumentNullException.ThrowIfNull(path);

        // The private key of a child that isn't hardened and its parent's xpub give the parent's private key.
        var fault = kind.Custody() switch
        {
            KeyCustody.Copied when path.Steps is not [.., >= DerivationPath.Hardened] =>
                $"an account of '{policy.KeyId}' must end in a hardened step, such as m/44'/60'/0': {path} would give away more than itself",
            KeyCustody.Dealt when path.Depth > 0 => $"the dealt key '{policy.KeyId}' moves whole, at m: {path} would give away all of it",
            KeyCustody.Copied or KeyCustody.Dealt => null,
            _ => $"'{policy.KeyId}' is a shared key already: reshare it to change its holders",
        };
        if (fault is not null)
            return new Refusal(RefusalCode.InputUnsupported, fault);
        return policy.Paths.Any(pattern => pattern.Below(path) is not null)
            ? default(Done)
            : new Refusal(
                RefusalCode.PolicyPath,
                $"the policy of '{policy.KeyId}' allows no path that is {path}, or lies below it without a hardened step"
            );
    }
}
