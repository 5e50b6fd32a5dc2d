using VaultGrid.Crypto.Native;

namespace VaultGrid.Crypto;

/// <summary>
/// A native library that VaultGrid computes with could not be loaded, or is a version that must not be used; the message names the package
/// to install.
/// </summary>
public sealed class NativeLibraryMissingException : DllNotFoundException
{
    internal NativeLibraryMissingException(NativeDependency dependency)
        : base($"None of {string.Join(", ", dependency.FileNames)} could be loaded: {Advice(dependency)}.") =>
        (Package, Tried) = (dependency.DebianPackage, dependency.FileNames);

    internal NativeLibraryMissingException(NativeDependency dependency, string fault)
        : base($"This {dependency.FileNames[0]} can't be used, {fault}: {Advice(dependency)} in its newest version.") =>
        (Package, Tried) = (dependency.DebianPackage, dependency.FileNames);

    /// <summary>The Debian package that holds the library, such as <c>libsecp256k1-1</c>.</summary>
    public string Package { get; }

    /// <summary>The file names that were tried, in order.</summary>
    public IReadOnlyList<string> Tried { get; }

    private static string Advice(NativeDependency dependency) =>
        $"install the Debian package {dependency.DebianPackage}{(dependency.Debian13Package is { } other ? $", in Debian 13 {other}" : "")} (apt-get install {dependency.DebianPackage})";
}
