using System.Reflection;
using System.Runtime.InteropServices;

namespace VaultGrid.Crypto.Native;

/// <summary>
/// One native library: the name our imports use, the Debian package that brings it, the names it may have on disk, and functions that it
/// must have (one of each optional module: a build without them is as good as missing).
/// </summary>
internal sealed record NativeDependency(
    string ImportName,
    string DebianPackage,
    IReadOnlyList<string> FileNames,
    IReadOnlyList<string> Modules
)
{
    /// <summary>The package's name in Debian 13, where it is another.</summary>
    public string? Debian13Package { get; init; }

    public static NativeDependency Secp256k1 { get; } =
        new(
            Native.Secp256k1.Library,
            "libsecp256k1-1",
            ["libsecp256k1", "libsecp256k1.so.1", "libsecp256k1.so.2"], // the first is what the package Secp256k1.Net brings
            ["secp256k1_ecdsa_recover", "secp256k1_keypair_create", "secp256k1_schnorrsig_sign_custom", "secp256k1_ecdh"]
        )
        {
            Debian13Package = "libsecp256k1-2",
        };

    public static NativeDependency Gmp { get; } = new(Native.Gmp.Library, "libgmp10", ["libgmp.so.10", "libgmp.10.dylib"], []);

    public static NativeDependency Sodium { get; } =
        new(Native.Sodium.Library, "libsodium23", ["libsodium.so.23", "libsodium.so.26", "libsodium.dylib"], []);

    public static NativeDependency OpenSsl { get; } =
        new(Native.OpenSsl.Library, "libssl3", ["libcrypto.so.3", "libcrypto.so.1.1", "libcrypto.3.dylib"], ["EC_POINT_mul"])
        {
            Debian13Package = "libssl3t64",
        };

    public static NativeDependency Ssl { get; } =
        new(Native.Ssl.Library, "libssl3", ["libssl.so.3", "libssl.3.dylib"], ["SSL_CTX_set_psk_server_callback"])
        {
            Debian13Package = "libssl3t64",
        };

    public static IReadOnlyList<NativeDependency> All { get; } = [Secp256k1, Gmp, Sodium, OpenSsl, Ssl];

    /// <summary>Loads the first file that is there and has what we need.</summary>
    /// <exception cref="NativeLibraryMissingException">There is none.</exception>
    public nint Load(Assembly assembly, DllImportSearchPath? searchPath)
    {
        foreach (var name in FileNames)
        {
            if (!NativeLibrary.TryLoad(name, assembly, searchPath, out var handle))
                continue;
            if (Modules.All(function => NativeLibrary.TryGetExport(handle, function, out _)))
                return handle;
            NativeLibrary.Free(handle);
        }
        throw new NativeLibraryMissingException(this);
    }
}
