using System.Globalization;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Grids;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Backups;

/// <summary>
/// The user's own record of who was given which share of a backup. A malicious enclave keeps whatever pieces are opened for it, and a
/// relay can hide what the others remember, so the last word is with those who open.
/// </summary>
/// <remarks>
/// It lies beside the pins, whose readers refuse a member that they don't know, and beside the context file, for commands without pins.
/// </remarks>
internal static class PinnedOpenings
{
    private const string Ending = ".opened";

    public static List<ShareOpening> Read(Invocation run) => [.. Files(run).Where(File.Exists).SelectMany(In).Distinct()];

    public static List<ShareOpening> In(string path) =>
        [.. InputFile.Text(path).Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries).Select(line => Parse(line, path))];

    /// <summary>Ends the command for a restore that would give somebody a second share.</summary>
    public static void Check(Invocation run, SharedRestore restore)
    {
        if (ShareOpening.Check(restore, Read(run)).Refusal is not { } refusal)
            return;
        var files = string.Join(" and ", Files(run).Where(File.Exists));
        throw new CommandEndedException(
            ExitCode.Refused,
            refusal.Code.Name(),
            refusal.Detail,
            $"give {files} to whoever writes it, for 'vaultgrid key restore --opened FILE'"
        );
    }

    /// <summary>Names the dealers of which the user's record knows nothing: other administrators may have served them.</summary>
    public static IEnumerable<string> Warnings(Invocation run, SharedRestore restore) =>
        from opening in ShareOpening.In(restore).Except(Read(run))
        select $"warning: node {opening.Opener.Node} gets share {opening.Share}, which wasn't its own: stop if a restore without you, "
            + "even one that failed, has given it another share of this backup";

    /// <summary>Adds to the record. A disk that can't be written only warns: it must not stop a restore.</summary>
    public static void Add(Invocation run, IReadOnlyList<ShareOpening> openings)
    {
        foreach (var path in Files(run).Where(_ => openings.Count > 0))
        {
            try
            {
                DurableFile.CreateDirectory(Path.GetDirectoryName(path)!);
                using var locked = DurableFile.Lock($"{path}.lock");
                var known = File.Exists(path) ? In(path) : [];
                DurableFile.Write(path, string.Concat(known.Union(openings).Select(LineOf)));
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
            {
                run.Screen.Progress($"warning: {path} can't be written, so note yourself which node gets which share: {fault.Message}");
            }
        }
    }

    private static IEnumerable<string> Files(Invocation run) =>
        from path in new[] { GridSettings.Of(run).Pins, GridSettings.ContextPath }
        where !string.IsNullOrEmpty(path)
        select Path.GetFullPath(path + Ending);

    private static string LineOf(ShareOpening opening) =>
        $"{opening.Version} {opening.Share} {opening.Opener.Node} {opening.Opener.Device}\n";

    private static ShareOpening Parse(string line, string path) =>
        line.Split(' ') is { Length: 4 } words
        && Hash256.TryParse(words[0], out var version)
        && byte.TryParse(words[1], CultureInfo.InvariantCulture, out var share)
        && NodeId.TryParse(words[2], out var node)
        && Hash256.TryParse(words[3], out var device)
            ? new ShareOpening(version, share, new(node, device))
            : throw CommandEndedException.Usage(
                $"{path} is no record of opened shares: expected lines of VERSION SHARE NODE DEVICE",
                "mend it, or take another administrator's"
            );
}
