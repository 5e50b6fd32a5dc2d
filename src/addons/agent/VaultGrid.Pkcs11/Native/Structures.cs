using System.Runtime.InteropServices;

namespace VaultGrid.Pkcs11;

// The structures of PKCS#11 on 64-bit Linux: CK_ULONG has eight bytes, and members have their natural alignment.

/// <summary>CK_VERSION</summary>
[StructLayout(LayoutKind.Sequential)]
internal record struct VersionNumber(byte Major, byte Minor);

/// <summary>CK_C_INITIALIZE_ARGS</summary>
[StructLayout(LayoutKind.Sequential)]
internal struct InitializeArguments
{
    public nint CreateMutex;
    public nint DestroyMutex;
    public nint LockMutex;
    public nint UnlockMutex;
    public ulong Flags;
    public nint Reserved;
}

/// <summary>CK_INFO</summary>
[StructLayout(LayoutKind.Sequential)]
internal unsafe struct LibraryInfo
{
    public VersionNumber CryptokiVersion;
    public fixed byte Manufacturer[32];
    public ulong Flags;
    public fixed byte Description[32];
    public VersionNumber LibraryVersion;
}

/// <summary>CK_SLOT_INFO</summary>
[StructLayout(LayoutKind.Sequential)]
internal unsafe struct SlotInfo
{
    public fixed byte Description[64];
    public fixed byte Manufacturer[32];
    public ulong Flags;
    public VersionNumber HardwareVersion;
    public VersionNumber FirmwareVersion;
}

/// <summary>CK_TOKEN_INFO</summary>
[StructLayout(LayoutKind.Sequential)]
internal unsafe struct TokenInfo
{
    public fixed byte Label[32];
    public fixed byte Manufacturer[32];
    public fixed byte Model[16];
    public fixed byte SerialNumber[16];
    public ulong Flags;
    public ulong MaxSessionCount;
    public ulong SessionCount;
    public ulong MaxReadWriteSessionCount;
    public ulong ReadWriteSessionCount;
    public ulong MaxPinLength;
    public ulong MinPinLength;
    public ulong TotalPublicMemory;
    public ulong FreePublicMemory;
    public ulong TotalPrivateMemory;
    public ulong FreePrivateMemory;
    public VersionNumber HardwareVersion;
    public VersionNumber FirmwareVersion;
    public fixed byte UtcTime[16];
}

/// <summary>CK_SESSION_INFO</summary>
[StructLayout(LayoutKind.Sequential)]
internal record struct SessionInfo(Slot Slot, ulong State, ulong Flags, ulong DeviceError);

/// <summary>CK_MECHANISM_INFO</summary>
[StructLayout(LayoutKind.Sequential)]
internal record struct MechanismInfo(ulong MinKeySize, ulong MaxKeySize, ulong Flags);

/// <summary>CK_ATTRIBUTE</summary>
[StructLayout(LayoutKind.Sequential)]
internal unsafe struct TemplateEntry
{
    public AttributeType Type;
    public byte* Value;
    public ulong Length;
}

/// <summary>CK_MECHANISM</summary>
[StructLayout(LayoutKind.Sequential)]
internal unsafe struct Mechanism
{
    public MechanismType Type;
    public void* Parameter;
    public ulong ParameterLength;
}

/// <summary>CK_RSA_PKCS_PSS_PARAMS</summary>
[StructLayout(LayoutKind.Sequential)]
internal record struct PssParameters(MechanismType Hash, ulong MaskFunction, ulong SaltLength);

/// <summary>CK_RSA_PKCS_OAEP_PARAMS</summary>
[StructLayout(LayoutKind.Sequential)]
internal record struct OaepParameters(MechanismType Hash, ulong MaskFunction, ulong Source, nint Label, ulong LabelLength);

/// <summary>CK_EDDSA_PARAMS</summary>
[StructLayout(LayoutKind.Sequential)]
internal record struct EddsaParameters(byte Prehash, ulong ContextLength, nint Context);
