using System.Net.Sockets;
using System.Runtime.InteropServices;
using VaultGrid.Enclave.Native;

namespace VaultGrid.Enclave;

/// <summary>
/// Tries from inside what the sandbox forbids, and what it has to allow, and says how each went: how an operator sees that a unit or a pod
/// holds what it promises. It opens no store and reads no secret.
/// </summary>
internal static class SandboxCheck
{
    private const int Trace = 0,
        TraceOfArm = 117,
        TraceOfX64 = 101;

    /// <summary>Runs all probes; true where each went as it should.</summary>
    public static bool Run(EnclaveOptions options, TextWriter to)
    {
        var rules = Try(options);
        foreach (var rule in rules)
            to.WriteLine($"{(rule.Holds ? "holds" : "FAILS")}: {rule.Text}");
        return rules.All(rule => rule.Holds);
    }

    /// <summary>Tries each rule.</summary>
    public static IReadOnlyList<SandboxRule> Try(EnclaveOptions options)
    {
        var starts = Starts();
        SandboxRule[] ofCode = Hardening.MakesCode(options)
            ? []
            : [new("no memory is both writable and executable", MemoryCheck.KeepsCodeAndDataApart())];
        SandboxRule[] ofSocket = options.Listen is null
            ? [new("the socket's directory is writable", Writes(Path.GetDirectoryName(Path.GetFullPath(options.Socket))!))]
            : [];
        return
        [
            new("a socket of the internet is refused", !Opens(AddressFamily.InterNetwork) || options.IsNetworked),
            new("a socket of the internet, version 6, is refused", !Opens(AddressFamily.InterNetworkV6) || options.IsNetworked),
            new("a packet socket is refused", !Opens(AddressFamily.Packet)),
            new("a Unix socket is allowed", Opens(AddressFamily.Unix)),
            new("another program can't be started", !starts),
            // Where it could be, this would be the last that is heard of it.
            new("this program can't be replaced", !starts && Posix.Execute("/bin/true", [0], [0]) != 0),
            new(
                "no process can be traced",
                Posix.SystemCall(RuntimeInformation.ProcessArchitecture == Architecture.X64 ? TraceOfX64 : TraceOfArm, Trace, 0, 0, 0) != 0
            ),
            new(
                "new privileges can't be gained",
                File.ReadAllText("/proc/self/status").Contains("NoNewPrivs:\t1", StringComparison.Ordinal)
            ),
            new(
                "the temporary directory is read-only",
                !Writes(Path.GetTempPath()) || SandboxPlaces.Directories(options).Any(place => IsWithin(Path.GetTempPath(), place)),
                NeedsLandlock: true
            ),
            new(
                "the home directory is read-only",
                !Writes(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile)),
                NeedsLandlock: true
            ),
            new("the store is writable", Writes(options.Store)),
            .. ofSocket,
            .. ofCode,
        ];
    }

    private static bool IsWithin(string path, string place) =>
        (Path.TrimEndingDirectorySeparator(Path.GetFullPath(path)) + "/").StartsWith(
            Path.TrimEndingDirectorySeparator(Path.GetFullPath(place)) + "/",
            StringComparison.Ordinal
        );

    private static bool Opens(AddressFamily family)
    {
        try
        {
            using var socket = new Socket(
                family,
                family == AddressFamily.Packet ? SocketType.Raw : SocketType.Stream,
                ProtocolType.Unspecified
            );
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private static bool Starts()
    {
        try
        {
            using var process = System.Diagnostics.Process.Start("/bin/true");
            return process is not null;
        }
        catch (System.ComponentModel.Win32Exception)
        {
            return false;
        }
    }

    private static bool Writes(string directory)
    {
        var path = Path.Combine(directory, $".sandbox-check-{Environment.ProcessId}");
        try
        {
            File.WriteAllText(path, "");
            File.Delete(path);
            return true;
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}

/// <summary>A rule of the sandbox, and whether it held when it was tried.</summary>
internal sealed record SandboxRule(string Text, bool Holds, bool NeedsLandlock = false);
