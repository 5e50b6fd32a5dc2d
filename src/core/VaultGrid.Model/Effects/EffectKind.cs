namespace VaultGrid.Model.Effects;

/// <summary>What a signature lets happen, as rules tell it apart.</summary>
public enum EffectKind
{
    /// <summary>An asset leaves an account: <c>transfer</c>.</summary>
    Transfer,

    /// <summary>Somebody may take an asset from now on, once or as often as they like: <c>allowance</c>.</summary>
    Allowance,

    /// <summary>An allowance is taken back: <c>revocation</c>.</summary>
    Revocation,

    /// <summary>Code gets an account's whole power (EIP-7702): <c>delegation</c>.</summary>
    Delegation,

    /// <summary>Who controls a contract changes: owners, thresholds, modules, guards, roles, its code: <c>ownership</c>.</summary>
    Ownership,

    /// <summary>A contract is made: <c>deployment</c>.</summary>
    Deployment,

    /// <summary>A function is called, or data signed for a contract, whose effect nobody here knows: <c>call</c>.</summary>
    Call,

    /// <summary>A text that moves nothing by itself: a sign-in, a proof of ownership: <c>message</c>.</summary>
    Message,

    /// <summary>Coins are staked, voted with or freed again, and stay their owner's: <c>staking</c>.</summary>
    Staking,

    /// <summary>What staked coins yield, such as Tron's energy, is delegated to another account or taken back: <c>lending</c>.</summary>
    Lending,

    /// <summary>The key acts for an account, the beneficiary, under a permission that this has given it: <c>proxy</c>.</summary>
    Proxy,
}

/// <summary>The names of <see cref="EffectKind"/>.</summary>
public static class EffectKinds
{
    /// <summary>The name in rules and answers.</summary>
    public static string Name(this EffectKind kind) =>
        kind switch
        {
            EffectKind.Transfer => "transfer",
            EffectKind.Allowance => "allowance",
            EffectKind.Revocation => "revocation",
            EffectKind.Delegation => "delegation",
            EffectKind.Ownership => "ownership",
            EffectKind.Deployment => "deployment",
            EffectKind.Call => "call",
            EffectKind.Message => "message",
            EffectKind.Staking => "staking",
            EffectKind.Lending => "lending",
            EffectKind.Proxy => "proxy",
            _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, "Not a kind of effect."),
        };

    /// <summary>Reads a name.</summary>
    public static bool TryParse(string text, out EffectKind kind)
    {
        foreach (var candidate in Enum.GetValues<EffectKind>())
        {
            if (candidate.Name() != text)
                continue;
            kind = candidate;
            return true;
        }

        kind = default;
        return false;
    }
}
