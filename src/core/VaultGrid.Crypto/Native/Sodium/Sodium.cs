using System.Runtime.InteropServices;

namespace VaultGrid.Crypto.Native;

/// <summary>libsodium 1.0.18. Every use goes through <see cref="Ready"/>, which initialises it once.</summary>
internal static partial class Sodium
{
    public const string Library = "sodium";

    private static readonly Lazy<bool> Initialised = new(() =>
    {
        var code = Init();
        NativeCallException.ThrowUnless(code >= 0, code, "sodium_init");
        if (Ed25519IsValidPoint(OutsideTheGroup) != 0)
            throw new NativeLibraryMissingException(
                NativeDependency.Sodium,
                "it takes a point outside the prime-order group of Ed25519 for a good one (CVE-2025-69277)"
            );
        return true;
    });

    // A point of the group and the one of order 2 together: versions before 2026 looked at one coordinate of what is left after the group's
    // order.
    // csharpier-ignore
    private static ReadOnlySpan<byte> OutsideTheGroup =>
    [
        0x95, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99,
        0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99, 0x99,
    ];

    public static void Ready() => _ = Initialised.Value;

    // int sodium_init(void); 0 = done, 1 = was done before, -1 = failed
    [LibraryImport(Library, EntryPoint = "sodium_init")]
    private static partial int Init();
}
