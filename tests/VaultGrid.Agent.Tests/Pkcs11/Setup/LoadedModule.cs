using System.Runtime.InteropServices;
using System.Text;
using Net.Pkcs11Interop.Common;
using Net.Pkcs11Interop.HighLevelAPI;

namespace VaultGrid.Agent.Tests.Pkcs11;

/// <summary>The native module in the tests' own process, through Pkcs11Interop. There can be one at a time.</summary>
internal sealed class LoadedModule : IDisposable
{
    public static readonly Pkcs11InteropFactories Factories = new();

    private readonly IPkcs11Library _library;

    // Pkcs11Interop imports "libdl", which glibc has only as libdl.so.2 since 2.34.
    static LoadedModule() =>
        NativeLibrary.SetDllImportResolver(typeof(Pkcs11InteropFactories).Assembly, (name, _, _) =>
            name == "libdl" && OperatingSystem.IsLinux() ? NativeLibrary.Load("libdl.so.2") : 0
        );

    public LoadedModule(string socket)
    {
        // The module reads the C library's environment, which .NET's doesn't change.
        Assert.Equal(0, SetVariable("VAULTGRID_AGENT\0"u8.ToArray(), Encoding.UTF8.GetBytes($"{socket}\0"), 1));
        _library = Factories.Pkcs11LibraryFactory.LoadPkcs11Library(Factories, TokenSite.Module, AppType.MultiThreaded);
    }

    public static IMechanism Mechanism(CKM type) => Factories.MechanismFactory.Create(type);

    public static void AssertFails(CKR expected, Action call) => Assert.Equal(expected, Assert.Throws<Pkcs11Exception>(call).RV);

    public static IObjectHandle? Find(ISession session, CKO kind, string label)
    {
        var attributes = Factories.ObjectAttributeFactory;
        return session.FindAllObjects([attributes.Create(CKA.CKA_CLASS, kind), attributes.Create(CKA.CKA_LABEL, label)]).SingleOrDefault();
    }

    /// <summary>Both halves of a key, once the module's cache has them.</summary>
    public static (IObjectHandle Private, IObjectHandle Public) Pair(ISession session, string label)
    {
        Assert.True(
            SpinWait.SpinUntil(() => Find(session, CKO.CKO_PRIVATE_KEY, label) is not null, TimeSpan.FromMinutes(2)),
            $"no key {label}"
        );
        return (Find(session, CKO.CKO_PRIVATE_KEY, label)!, Find(session, CKO.CKO_PUBLIC_KEY, label)!);
    }

    public ISession Open(string token = "vaultgrid") =>
        _library
            .GetSlotList(SlotsType.WithTokenPresent)
            .Single(slot => slot.GetTokenInfo().Label == token)
            .OpenSession(SessionType.ReadOnly);

    public void Dispose() => _library.Dispose();

    // int setenv(const char *name, const char *value, int overwrite); 0 = done
    [DllImport("libc", EntryPoint = "setenv")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SetVariable(byte[] name, byte[] value, int overwrite);
}
