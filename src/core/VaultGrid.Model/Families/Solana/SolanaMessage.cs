using System.Collections.Immutable;

namespace VaultGrid.Model.Solana;

/// <summary>What the signers of a Solana transaction sign. <see cref="SolanaMessageReader"/> makes it.</summary>
internal sealed record SolanaMessage
{
    public const int SignatureSize = 64;

    /// <summary>The first byte of version 0 and of version 1. A legacy message begins with a lower one.</summary>
    public const byte Version0 = 0x80,
        Version1 = 0x81;

    public required byte[] Bytes { get; init; }

    /// <summary>In the order of their signatures. The first pays the fee.</summary>
    public required ImmutableArray<string> Signers { get; init; }

    /// <summary>A recent blockhash, or the value of a durable nonce: the bytes don't tell which.</summary>
    public required Hash256 Lifetime { get; init; }

    public required ImmutableArray<SolanaInstruction> Instructions { get; init; }

    /// <summary>The lamports that a header of version 1 offers.</summary>
    public ulong PriorityFee { get; init; }

    public bool IsVersion1 => Bytes[0] == Version1;

    /// <summary>The nonce account that it advances first, as a durable transaction must; otherwise null.</summary>
    public string? NonceAccount => Instructions.FirstOrDefault()?.AdvancedNonce;

    /// <summary>Its instructions without those that only set its lifetime and its fee.</summary>
    public IEnumerable<SolanaInstruction> Actions =>
        Instructions.Skip(NonceAccount is null ? 0 : 1).Where(instruction => instruction.Program != SolanaPrograms.ComputeBudget);
}
