using System.Text.Json.Nodes;

namespace VaultGrid.LocalGrid;

/// <summary>
/// How a browser on this machine gets into the web console: a port on localhost and a token that stands for the grid's client.
/// </summary>
internal static class ConsoleAccess
{
    private const int UsualPort = 8444,
        TokenBytes = 16;

    /// <summary>Policies name the console's port for their passkeys, so a grid that goes on keeps it where it can.</summary>
    public static int ChoosePort(int asked, int? before, int relayPort)
    {
        if (asked == 0)
            return
                (before ?? (relayPort == LocalGridOptions.UsualPort ? UsualPort : null)) is { } liked
                && liked != relayPort
                && FreePort.IsFree(liked)
                ? liked
                : FreePort.Take();
        FreePort.Demand(asked, "the console");
        return asked;
    }

    /// <summary>Makes the token unless there is one, and answers the address that has it.</summary>
    public static Uri Open(LocalCeremony ceremony, int port)
    {
        PrivateFile.Make(TokenFile(ceremony), TokenBytes, isText: true);
        return new Uri($"http://localhost:{port}/console#token={File.ReadAllText(TokenFile(ceremony)).Trim()}");
    }

    public static JsonObject Settings(LocalCeremony ceremony, int port) =>
        new()
        {
            ["Port"] = port,
            ["Client"] = LocalCeremony.ClientName,
            ["TokenFile"] = TokenFile(ceremony),
        };

    private static string TokenFile(LocalCeremony ceremony) => Path.Combine(ceremony.Directory, "console-token");
}
