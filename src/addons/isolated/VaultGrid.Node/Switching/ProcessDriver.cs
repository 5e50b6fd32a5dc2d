using System.Diagnostics;
using System.Globalization;

namespace VaultGrid.Node;

/// <summary>
/// Each part is a process that ends before the other begins. The inner one has a network namespace without interfaces; the outer one
/// doesn't see the inner one's directory.
/// </summary>
internal sealed class ProcessDriver : ISwitchDriver
{
    private static readonly string[] DyingWithParent = ["setpriv", "--pdeathsig", "KILL"];

    private readonly NodeSettings _settings;
    private readonly bool _hasNamespaces;

    public ProcessDriver(NodeSettings settings)
    {
        // Through those the outer part could run code in the switch, which nothing confines.
        Hardening.RemoveDiagnosticsPorts();
        _settings = settings;
        _hasNamespaces =
            Run([.. Confinement(Side.Outer), "true"], Timeout.InfiniteTimeSpan, default)
            && Run([.. Confinement(Side.Inner), "true"], Timeout.InfiniteTimeSpan, default);
        if (!_hasNamespaces)
            NodeCommand.Say(
                "warning: no user namespaces here: only its system-call filter keeps the inner part from the network, and the outer part can read the inner one's files"
            );
    }

    private static string[] Itself =>
        Path.GetFileName(Environment.ProcessPath) == "dotnet"
            ? [Environment.ProcessPath!, Environment.GetCommandLineArgs()[0]]
            : [Environment.ProcessPath!];

    public bool Feed(Side side, CancellationToken cancellationToken) =>
        Run(
            [
                .. _hasNamespaces ? Confinement(side) : [],
                .. DyingWithParent,
                .. Itself,
                side.Name(),
                "--dir",
                _settings.Directory.Root,
                "--mailbox",
                _settings.Mailbox,
                .. side == Side.Outer
                    ? (string[])["--every", _settings.Every.TotalSeconds.ToString("0.###", CultureInfo.InvariantCulture)]
                    : [],
            ],
            Parts.Patience(side),
            cancellationToken
        );

    private static bool Run(string[] command, TimeSpan patience, CancellationToken cancellationToken)
    {
        using var part = Process.Start(
            new ProcessStartInfo(command[0], command[1..]) { Environment = { ["DOTNET_EnableDiagnostics"] = "0" } }
        )!;
        using var stopping = cancellationToken.Register(part.Kill);
        if (!part.WaitForExit(patience))
            part.Kill();
        part.WaitForExit();
        return part.ExitCode == ExitCodes.Done;
    }

    private string[] Confinement(Side side) =>
        side == Side.Inner
            ? ["unshare", "--map-current-user", "--net"]
            :
            [
                // As the first process of a PID namespace the outer part leaves nothing running behind it.
                .. DyingWithParent,
                "unshare",
                "--map-root-user",
                "--mount",
                "--pid",
                "--kill-child",
                "sh",
                "-c",
                "mount -t tmpfs -o ro none \"$0\" && exec setpriv --bounding-set -all \"$@\"",
                _settings.Directory.Inner,
            ];
}
