namespace VaultGrid.Enclave;

/// <summary>What all births of keys have in common.</summary>
internal static class Births
{
    /// <summary>The name is free and the enclave has room; <c>key.exists</c>, <c>input.too-large</c>.</summary>
    public static Outcome<Done> Room(KeyId keyId, VaultState state) => IsFree(keyId, state).Is(out _, out var taken) ? Room(state) : taken;

    /// <summary>The name is free; <c>key.exists</c>.</summary>
    public static Outcome<Done> IsFree(KeyId keyId, VaultState state) =>
        keyId == KeyId.Provisioning || state.IsTaken(keyId)
            ? new Refusal(RefusalCode.KeyExists, $"the name '{keyId}' is taken")
            : default(Done);

    /// <summary>
    /// The enclave has room for one more key; <c>input.too-large</c>. A key that it deleted or left takes no place, only its name.
    /// </summary>
    public static Outcome<Done> Room(VaultState state)
    {
        if (state.Keys.Count + state.Deleted.Count < EnclaveLimits.Keys)
            return default(Done);
        if (state.Keys.Count + state.Deleted.Count >= EnclaveLimits.Names)
            return new Refusal(RefusalCode.InputTooLarge, $"an enclave remembers at most {EnclaveLimits.Names} names of keys");
        return state.Keys.All.Count(key => key.Material.IsHeld) < EnclaveLimits.Keys
            ? default(Done)
            : new Refusal(RefusalCode.InputTooLarge, $"an enclave holds at most {EnclaveLimits.Keys} keys");
    }

    /// <summary>The chain that starts with the policy that came with the request: it must be the one that it names, for its key.</summary>
    public static Outcome<PolicyChain> FirstPolicy(ReadOnlySpan<byte> utf8, Hash256 named, KeyId keyId)
    {
        if (!Documents.Check(Documents.PolicyHash(utf8), named, "policy").Is(out _, out var refusal))
            return refusal;
        if (!KeyPolicy.Parse(utf8).Then(PolicyChain.Start).Is(out var policies, out refusal))
            return refusal;
        return policies.Current.KeyId == keyId
            ? policies
            : new Refusal(RefusalCode.PolicyMalformed, $"the first policy is for '{policies.Current.KeyId}', the request for '{keyId}'");
    }
}
