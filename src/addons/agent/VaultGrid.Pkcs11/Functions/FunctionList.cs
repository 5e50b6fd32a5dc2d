using System.Runtime.InteropServices;

namespace VaultGrid.Pkcs11;

/// <summary>CK_FUNCTION_LIST of PKCS#11 2.40, and the module's only export.</summary>
[StructLayout(LayoutKind.Sequential)]
internal unsafe struct FunctionList
{
    private const int Count = 68;

    private static FunctionList _only;

    public VersionNumber Version;
    public fixed long Functions[Count];

    /// <summary>Every call writes the same values, so threads may race.</summary>
    [UnmanagedCallersOnly(EntryPoint = "C_GetFunctionList")]
    public static ReturnValue GetFunctionList(FunctionList** list)
    {
        if (list is null)
            return ReturnValue.ArgumentsBad;

        // NativeAOT keeps a static without references in the library's data, where it never moves.
        fixed (FunctionList* only = &_only)
        {
            only->Version = GeneralFunctions.CryptokiVersion;
            Fill(new Span<nint>(only->Functions, Count));
            *list = only;
        }

        return ReturnValue.Ok;
    }

    private static void Fill(Span<nint> table)
    {
        // The caller removes the arguments of a C call, so one function without parameters stands in for any.
        var notSupported = (nint)(delegate* unmanaged<ReturnValue>)&NotSupported;
        var notParallel = (nint)(delegate* unmanaged<ReturnValue>)&NotParallel;

        // csharpier-ignore
        ReadOnlySpan<nint> functions =
        [
            (nint)(delegate* unmanaged<InitializeArguments*, ReturnValue>)&GeneralFunctions.Initialize,
            (nint)(delegate* unmanaged<void*, ReturnValue>)&GeneralFunctions.Finalize,
            (nint)(delegate* unmanaged<LibraryInfo*, ReturnValue>)&GeneralFunctions.GetInfo,
            (nint)(delegate* unmanaged<FunctionList**, ReturnValue>)&GetFunctionList,
            (nint)(delegate* unmanaged<byte, Slot*, ulong*, ReturnValue>)&SlotFunctions.GetSlotList,
            (nint)(delegate* unmanaged<Slot, SlotInfo*, ReturnValue>)&SlotFunctions.GetSlotInfo,
            (nint)(delegate* unmanaged<Slot, TokenInfo*, ReturnValue>)&SlotFunctions.GetTokenInfo,
            (nint)(delegate* unmanaged<Slot, MechanismType*, ulong*, ReturnValue>)&SlotFunctions.GetMechanismList,
            (nint)(delegate* unmanaged<Slot, MechanismType, MechanismInfo*, ReturnValue>)&SlotFunctions.GetMechanismInfo,
            notSupported, // C_InitToken
            notSupported, // C_InitPIN
            notSupported, // C_SetPIN
            (nint)(delegate* unmanaged<Slot, ulong, void*, void*, ulong*, ReturnValue>)&SessionFunctions.OpenSession,
            (nint)(delegate* unmanaged<ulong, ReturnValue>)&SessionFunctions.CloseSession,
            (nint)(delegate* unmanaged<Slot, ReturnValue>)&SessionFunctions.CloseAllSessions,
            (nint)(delegate* unmanaged<ulong, SessionInfo*, ReturnValue>)&SessionFunctions.GetSessionInfo,
            notSupported, // C_GetOperationState
            notSupported, // C_SetOperationState
            (nint)(delegate* unmanaged<ulong, ulong, byte*, ulong, ReturnValue>)&SessionFunctions.Login,
            (nint)(delegate* unmanaged<ulong, ReturnValue>)&SessionFunctions.Logout,
            notSupported, // C_CreateObject
            notSupported, // C_CopyObject
            notSupported, // C_DestroyObject
            (nint)(delegate* unmanaged<ulong, ulong, ulong*, ReturnValue>)&ObjectFunctions.GetObjectSize,
            (nint)(delegate* unmanaged<ulong, ulong, TemplateEntry*, ulong, ReturnValue>)&ObjectFunctions.GetAttributeValue,
            notSupported, // C_SetAttributeValue
            (nint)(delegate* unmanaged<ulong, TemplateEntry*, ulong, ReturnValue>)&ObjectFunctions.FindObjectsInit,
            (nint)(delegate* unmanaged<ulong, ulong*, ulong, ulong*, ReturnValue>)&ObjectFunctions.FindObjects,
            (nint)(delegate* unmanaged<ulong, ReturnValue>)&ObjectFunctions.FindObjectsFinal,
            (nint)(delegate* unmanaged<ulong, Mechanism*, ulong, ReturnValue>)&CryptographicFunctions.EncryptInit,
            (nint)(delegate* unmanaged<ulong, byte*, ulong, byte*, ulong*, ReturnValue>)&CryptographicFunctions.Encrypt,
            notSupported, // C_EncryptUpdate
            notSupported, // C_EncryptFinal
            (nint)(delegate* unmanaged<ulong, Mechanism*, ulong, ReturnValue>)&CryptographicFunctions.DecryptInit,
            (nint)(delegate* unmanaged<ulong, byte*, ulong, byte*, ulong*, ReturnValue>)&CryptographicFunctions.Decrypt,
            notSupported, // C_DecryptUpdate
            notSupported, // C_DecryptFinal
            (nint)(delegate* unmanaged<ulong, Mechanism*, ReturnValue>)&CryptographicFunctions.DigestInit,
            (nint)(delegate* unmanaged<ulong, byte*, ulong, byte*, ulong*, ReturnValue>)&CryptographicFunctions.Digest,
            (nint)(delegate* unmanaged<ulong, byte*, ulong, ReturnValue>)&CryptographicFunctions.DigestUpdate,
            notSupported, // C_DigestKey
            (nint)(delegate* unmanaged<ulong, byte*, ulong*, ReturnValue>)&CryptographicFunctions.DigestFinal,
            (nint)(delegate* unmanaged<ulong, Mechanism*, ulong, ReturnValue>)&CryptographicFunctions.SignInit,
            (nint)(delegate* unmanaged<ulong, byte*, ulong, byte*, ulong*, ReturnValue>)&CryptographicFunctions.Sign,
            (nint)(delegate* unmanaged<ulong, byte*, ulong, ReturnValue>)&CryptographicFunctions.SignUpdate,
            (nint)(delegate* unmanaged<ulong, byte*, ulong*, ReturnValue>)&CryptographicFunctions.SignFinal,
            notSupported, // C_SignRecoverInit
            notSupported, // C_SignRecover
            (nint)(delegate* unmanaged<ulong, Mechanism*, ulong, ReturnValue>)&CryptographicFunctions.VerifyInit,
            (nint)(delegate* unmanaged<ulong, byte*, ulong, byte*, ulong, ReturnValue>)&CryptographicFunctions.Verify,
            (nint)(delegate* unmanaged<ulong, byte*, ulong, ReturnValue>)&CryptographicFunctions.VerifyUpdate,
            (nint)(delegate* unmanaged<ulong, byte*, ulong, ReturnValue>)&CryptographicFunctions.VerifyFinal,
            notSupported, // C_VerifyRecoverInit
            notSupported, // C_VerifyRecover
            notSupported, // C_DigestEncryptUpdate
            notSupported, // C_DecryptDigestUpdate
            notSupported, // C_SignEncryptUpdate
            notSupported, // C_DecryptVerifyUpdate
            notSupported, // C_GenerateKey
            notSupported, // C_GenerateKeyPair
            notSupported, // C_WrapKey
            notSupported, // C_UnwrapKey
            notSupported, // C_DeriveKey
            (nint)(delegate* unmanaged<ulong, byte*, ulong, ReturnValue>)&RandomFunctions.SeedRandom,
            (nint)(delegate* unmanaged<ulong, byte*, ulong, ReturnValue>)&RandomFunctions.GenerateRandom,
            notParallel, // C_GetFunctionStatus
            notParallel, // C_CancelFunction
            notSupported, // C_WaitForSlotEvent
        ];
        functions.CopyTo(table);
    }

    [UnmanagedCallersOnly]
    private static ReturnValue NotSupported() => ReturnValue.FunctionNotSupported;

    [UnmanagedCallersOnly]
    private static ReturnValue NotParallel() => ReturnValue.FunctionNotParallel;
}
