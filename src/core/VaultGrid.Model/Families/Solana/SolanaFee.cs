using System.Buffers.Binary;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Solana;

/// <summary>The most that the chain takes for a message, in lamports.</summary>
internal static class SolanaFee
{
    /// <summary>
    /// Counted for each token account that may be created. Its rent isn't in the bytes, and the rate changes: this is that of 231 bytes at
    /// the highest rate so far, and an account with all extensions is smaller.
    /// </summary>
    public const ulong RentCeiling = 2_500_000;

    private const ulong PerSignature = 5000,
        MostUnits = 1_400_000,
        DefaultUnits = 200_000,
        SettingUnits = 3000,
        Micro = 1_000_000;

    private const byte RequestHeap = 1,
        SetLimit = 2,
        SetPrice = 3,
        SetDataLimit = 4;

    public static Outcome<UInt256> Of(SolanaMessage message, int creations)
    {
        var verified = message.Instructions.Where(one => SolanaPrograms.IsVerifier(one.Program)).Sum(one => one.Data.FirstOrDefault());
        var basic = ((ulong)(message.Signers.Length + verified) * PerSignature) + ((ulong)creations * RentCeiling);

        // Version 1 ignores the instructions that set a price.
        var priority = message.IsVersion1 ? (UInt256)message.PriorityFee : PriorityOf(message);
        return priority.Then<UInt256>(fee => fee.TryAdd(basic, out var sum) ? sum : UInt256.MaxValue);
    }

    private static Outcome<UInt256> PriorityOf(SolanaMessage message)
    {
        var settings = message.Instructions.Where(one => one.Program == SolanaPrograms.ComputeBudget).ToList();

        // The chain passes over bytes behind a setting. It refuses what is refused here.
        if (
            !settings.TrueForAll(one =>
                one.Data is [RequestHeap or SetLimit or SetDataLimit, _, _, _, _, ..] or [SetPrice, _, _, _, _, _, _, _, _, ..]
            )
        )
            return Refused("an instruction for its compute budget can't be read");
        if (settings.DistinctBy(one => one.Data[0]).Count() != settings.Count)
            return Refused("it sets a part of its compute budget twice");
        if (settings.Find(one => one.Data[0] == SetPrice)?.NumberAt(1) is not (> 0 and var price))
            return UInt256.Zero;

        // Without a limit the chain grants units by the instruction. Built-in programs get fewer, but which those are changes.
        var units = settings.Find(one => one.Data[0] == SetLimit) is { } limit
            ? BinaryPrimitives.ReadUInt32LittleEndian(limit.Data.AsSpan(1))
            : ((ulong)(message.Instructions.Length - settings.Count) * DefaultUnits) + ((ulong)settings.Count * SettingUnits);
        _ = ((UInt256)price).TryMultiply(Math.Min(units, MostUnits), out var micro);
        _ = micro.TryAdd(Micro - 1, out micro);
        return micro.Divide(Micro, out _);
    }

    private static Refusal Refused(string why) =>
        new(RefusalCode.TransactionMalformed, $"the fee of the Solana transaction isn't known: {why}");
}
