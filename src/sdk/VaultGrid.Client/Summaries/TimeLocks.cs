using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Json;

namespace VaultGrid.Client;

/// <summary>Says from when on a Bitcoin transaction can be mined.</summary>
internal static class TimeLocks
{
    // A lock time from here on is in seconds since 1970, and below it a block's height.
    private const uint FirstTime = 500_000_000;

    // The fields of a sequence number (BIP-68).
    private const uint NotRelative = 1u << 31,
        InSeconds = 1u << 22,
        Count = 0xFFFF,
        SecondsPerUnit = 512;

    /// <summary>The lock time and each relative lock that is in force, in words.</summary>
    public static IEnumerable<string> Of(BitcoinTransaction transaction)
    {
        var lockTime = transaction.LockTime;
        if (lockTime > 0 && transaction.Inputs.Any(input => input.Sequence != TransactionInput.Final))
        {
            var moment = lockTime < FirstTime ? $"block {lockTime}" : UtcTime.Format(DateTimeOffset.FromUnixTimeSeconds(lockTime));
            yield return $"after {moment}";
        }

        if (transaction.Version < 2)
            yield break;
        foreach (var (place, input) in transaction.Inputs.Index())
        {
            var count = input.Sequence & Count;
            if ((input.Sequence & NotRelative) != 0 || count == 0)
                continue;
            var age = (input.Sequence & InSeconds) == 0 ? $"{count} blocks" : $"{count * SecondsPerUnit} seconds";
            yield return $"once the coin of input {place} is {age} old";
        }
    }
}
