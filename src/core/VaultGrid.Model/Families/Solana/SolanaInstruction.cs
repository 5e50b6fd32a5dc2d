using System.Buffers.Binary;
using System.Collections.Immutable;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model.Solana;

/// <summary>An account of a message, with the powers that the message gives over it.</summary>
internal readonly record struct SolanaAccount(string Address, bool IsSigner, bool IsWritable);

/// <summary>One call of a program.</summary>
internal sealed record SolanaInstruction(string Program, ImmutableArray<SolanaAccount> Accounts, byte[] Data)
{
    private const int MaxSeedLength = 32;

    /// <summary>The nonce account that it advances; null for any other instruction.</summary>
    public string? AdvancedNonce => this is { Program: SolanaPrograms.System, Data: [4, 0, 0, 0], Accounts.Length: >= 3 } ? this[0] : null;

    /// <summary>The address of one of its accounts.</summary>
    public string this[int place] => Accounts[place].Address;

    /// <summary>The same; null where it has fewer.</summary>
    public string? AccountAt(int place) => place < Accounts.Length ? this[place] : null;

    /// <summary>Where its data goes on behind a seed; past the end where there is no whole seed.</summary>
    public int BehindSeed(int offset) =>
        Data.Length >= offset + sizeof(ulong) && NumberAt(offset) is <= MaxSeedLength and var length
            ? offset + sizeof(ulong) + (int)length
            : int.MaxValue;

    /// <summary>The number of eight bytes at a place in its data.</summary>
    public ulong NumberAt(int offset) => BinaryPrimitives.ReadUInt64LittleEndian(Data.AsSpan(offset));

    /// <summary>The address at a place in its data.</summary>
    public string AddressAt(int offset) => Base58Text.Encode(Data.AsSpan(offset, SolanaAddress.Size));

    /// <summary>All that it is, whatever the message's format and order of accounts.</summary>
    public byte[] ToBytes() =>
        new WireWriter()
            .Text(Program)
            .List(Accounts, (to, account) => to.Text(account.Address).Flag(account.IsSigner).Flag(account.IsWritable))
            .Bytes(Data)
            .ToArray();
}
