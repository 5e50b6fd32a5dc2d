using System.Runtime.InteropServices;
using VaultGrid.Crypto.Pkcs11;
using VaultGrid.Testing.Hardware;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// SoftHSM2 behind functions that behave as another maker's do: a copy of its CK_FUNCTION_LIST in which some are replaced.
/// </summary>
internal sealed unsafe class OtherHsm : IDisposable
{
    public const int GetTokenInfo = 6,
        Login = 18,
        DestroyObject = 22,
        EncryptInit = 29,
        Encrypt = 30,
        GenerateKey = 58,
        GenerateKeyPair = 59;

    // A version, padded to a pointer, and the functions of v2.40.
    private const int Length = 1 + 68;

    private readonly nint* _own;
    private readonly nint* _list = (nint*)NativeMemory.Alloc(Length, (nuint)sizeof(nint));
    private readonly List<Delegate> _replaced = [];

    public OtherHsm()
    {
        // The configuration has to be there before the module is loaded.
        _ = SoftHsm.Instance;
        _ = CryptokiModule.Load(SoftHsm.Module!).Value;
        nint own;
        var get = (delegate* unmanaged[Cdecl]<nint*, nuint>)
            NativeLibrary.GetExport(NativeLibrary.Load(SoftHsm.Module!), "C_GetFunctionList");
        Assert.Equal(Cryptoki.Ok, get(&own));
        _own = (nint*)own;
        new ReadOnlySpan<nint>(_own, Length).CopyTo(new Span<nint>(_list, Length));
        Module = new CryptokiModule("another", new CryptokiFunctions(_list));
    }

    public delegate nuint TokenInfoFunction(nuint slot, byte* info);

    public delegate nuint LoginFunction(nuint session, nuint user, byte* pin, nuint length);

    public delegate nuint DestroyFunction(nuint session, nuint key);

    public delegate nuint BeginFunction(nuint session, CkMechanism* mechanism, nuint key);

    public delegate nuint TurnFunction(nuint session, byte* data, nuint length, byte* output, nuint* written);

    public delegate nuint KeyFunction(nuint session, CkMechanism* mechanism, CkAttribute* template, nuint count, nuint* key);

    public delegate nuint KeyPairFunction(
        nuint session,
        CkMechanism* mechanism,
        CkAttribute* open,
        nuint openCount,
        CkAttribute* secret,
        nuint secretCount,
        nuint* openKey,
        nuint* secretKey
    );

    public CryptokiModule Module { get; }

    /// <summary>Replaces a function.</summary>
    /// <param name="function">Its place among the functions.</param>
    /// <param name="by">Makes the new one of SoftHSM's.</param>
    public void Replace<T>(int function, Func<T, T> by)
        where T : Delegate
    {
        var replaced = by(Marshal.GetDelegateForFunctionPointer<T>(_own[1 + function]));
        _replaced.Add(replaced);
        _list[1 + function] = Marshal.GetFunctionPointerForDelegate(replaced);
    }

    public void Dispose()
    {
        NativeMemory.Free(_list);
        GC.KeepAlive(_replaced);
    }
}
