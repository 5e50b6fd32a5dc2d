using System.Runtime.InteropServices;

namespace VaultGrid.Pkcs11;

internal static unsafe class SlotFunctions
{
    // CKF_ flags of a slot
    private const ulong TokenPresent = 0x1;
    private const ulong RemovableDevice = 0x2;

    // CKF_ flags of a token. CKF_LOGIN_REQUIRED isn't among them: the socket's permissions decide who may sign.
    private const ulong HasRandomNumbers = 0x1;
    private const ulong UserPinInitialized = 0x8;
    private const ulong TokenInitialized = 0x400;

    [UnmanagedCallersOnly]
    public static ReturnValue GetSlotList(byte onlyWithToken, Slot* slots, ulong* count)
    {
        var state = Tokens.Check(Slot.Common);
        if (state == ReturnValue.CryptokiNotInitialized)
            return state;
        return Output.Copy(state == ReturnValue.Ok || onlyWithToken == 0 ? Tokens.Slots : [], slots, count);
    }

    [UnmanagedCallersOnly]
    public static ReturnValue GetSlotInfo(Slot slot, SlotInfo* info)
    {
        var state = Tokens.Check(slot);
        if (state is not (ReturnValue.Ok or ReturnValue.TokenNotPresent))
            return state;
        if (info is null)
            return ReturnValue.ArgumentsBad;

        *info = new SlotInfo
        {
            Flags = RemovableDevice | (state == ReturnValue.Ok ? TokenPresent : 0),
            HardwareVersion = GeneralFunctions.ModuleVersion,
            FirmwareVersion = GeneralFunctions.ModuleVersion,
        };
        Output.Pad(Tokens.Label(slot), info->Description, 64);
        Output.Pad(GeneralFunctions.Manufacturer, info->Manufacturer, 32);
        return ReturnValue.Ok;
    }

    [UnmanagedCallersOnly]
    public static ReturnValue GetTokenInfo(Slot slot, TokenInfo* info)
    {
        var state = Tokens.Check(slot);
        if (state != ReturnValue.Ok)
            return state;
        if (info is null)
            return ReturnValue.ArgumentsBad;

        // The maximum numbers of sessions stay zero, which is CK_EFFECTIVELY_INFINITE.
        *info = new TokenInfo
        {
            Flags = HasRandomNumbers | UserPinInitialized | TokenInitialized,
            SessionCount = Output.Unavailable,
            ReadWriteSessionCount = Output.Unavailable,
            MaxPinLength = 255,
            TotalPublicMemory = Output.Unavailable,
            FreePublicMemory = Output.Unavailable,
            TotalPrivateMemory = Output.Unavailable,
            FreePrivateMemory = Output.Unavailable,
            HardwareVersion = GeneralFunctions.ModuleVersion,
            FirmwareVersion = GeneralFunctions.ModuleVersion,
        };
        Output.Pad(Tokens.Label(slot), info->Label, 32);
        Output.Pad(GeneralFunctions.Manufacturer, info->Manufacturer, 32);
        Output.Pad("agent"u8, info->Model, 16);
        Output.Pad("0123456789"u8.Slice((int)slot, 1), info->SerialNumber, 16);
        Output.Pad([], info->UtcTime, 16);
        return ReturnValue.Ok;
    }

    [UnmanagedCallersOnly]
    public static ReturnValue GetMechanismList(Slot slot, MechanismType* mechanisms, ulong* count)
    {
        var state = Tokens.Check(slot);
        return state == ReturnValue.Ok ? Output.Copy(Mechanisms.Of(slot), mechanisms, count) : state;
    }

    [UnmanagedCallersOnly]
    public static ReturnValue GetMechanismInfo(Slot slot, MechanismType mechanism, MechanismInfo* info)
    {
        var state = Tokens.Check(slot);
        if (state != ReturnValue.Ok)
            return state;
        if (info is null)
            return ReturnValue.ArgumentsBad;
        if (!Mechanisms.Offers(slot, mechanism))
            return ReturnValue.MechanismInvalid;

        *info = Mechanisms.Info(mechanism);
        return ReturnValue.Ok;
    }
}
