using System.Runtime.InteropServices;

namespace VaultGrid.Pkcs11;

/// <summary>The slots and their tokens. The tokens are present once the agent has listed their objects.</summary>
internal static unsafe class Tokens
{
    /// <summary>OpenSSH reads every token, and ssh-agent exits when one has a secp256k1 key.</summary>
    public static ReadOnlySpan<Slot> Slots => IsInOpenSsh() ? AllSlots[..^1] : AllSlots;

    private static ReadOnlySpan<Slot> AllSlots => [Slot.Common, Slot.Ed25519, Slot.Secp256k1];

    public static ReadOnlySpan<byte> Label(Slot slot) =>
        slot switch
        {
            Slot.Ed25519 => "vaultgrid-ed25519"u8,
            Slot.Secp256k1 => "vaultgrid-secp256k1"u8,
            _ => "vaultgrid"u8,
        };

    /// <summary>Checks that a slot exists and has its token. Call it outside the gate: it may ask the agent.</summary>
    public static ReturnValue Check(Slot slot)
    {
        using (Gate.Enter())
        {
            if (!Library.IsInitialized)
                return ReturnValue.CryptokiNotInitialized;
        }

        if ((ulong)slot >= (ulong)Slots.Length)
            return ReturnValue.SlotIdInvalid;
        return ObjectCache.EnsureLoaded() ? ReturnValue.Ok : ReturnValue.TokenNotPresent;
    }

    private static bool IsInOpenSsh()
    {
        var path = MemoryMarshal.CreateReadOnlySpanFromNullTerminated(Libc.GetAuxiliaryValue(Libc.ProgramPath));
        var name = path[(path.LastIndexOf((byte)'/') + 1)..];
        return name.SequenceEqual("ssh"u8) || name.StartsWith("ssh-"u8);
    }
}
