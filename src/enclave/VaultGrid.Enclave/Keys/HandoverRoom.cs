namespace VaultGrid.Enclave;

/// <summary>
/// Limits the changes of a shared key's administrators or quorum. New holders verify all of them, so they must fit one message.
/// Other changes take no lasting room, and are never refused for lack of it.
/// </summary>
internal static class HandoverRoom
{
    /// <summary>Bytes of kept changes up to which a policy of any size may have other administrators.</summary>
    public const int Limit = EnclaveLimits.Frame / 2;

    /// <summary>
    /// The same for a policy of at most <see cref="SmallPolicy"/> bytes, so that an administrator can still be dismissed.
    /// </summary>
    public const int Reserve = EnclaveLimits.Frame / 4 * 3;

    private const int SmallPolicy = 16 * 1024;

    /// <summary>Refuses a change that leaves too much to keep; <c>input.too-large</c>.</summary>
    /// <param name="before">The policy that the change replaced.</param>
    /// <param name="key">The key after the change.</param>
    public static Outcome<Done> Check(KeyPolicy before, VaultKey key)
    {
        if (key.Material is not Share || PolicyHistory.HaveSameQuorum(before, key.Policies.Current))
            return default(Done);
        var changes = key.Evidence.Changes;
        var isSmall = changes[^1].Document.Length <= SmallPolicy;
        var limit = isSmall ? Reserve : Limit;
        if (changes.Sum(PolicyHistory.SizeOf) <= limit)
            return default(Done);

        var wayOut = isSmall ? "move to a new key" : "take its lists out first, and put them back after the change";
        return new Refusal(
            RefusalCode.InputTooLarge,
            $"the changes of administrators of '{key.Birth.KeyId}' exceed {limit} bytes: {wayOut}"
        );
    }
}
