using System.Security.Cryptography;
using System.Text;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Guides.Places;

/// <summary>
/// The folder that goes from hand to hand. Anybody may have changed it. It is flat, so that no link in it can lead a write elsewhere.
/// </summary>
internal sealed class SharedFolder
{
    public const string DescriptionFile = "grid.json";

    private const string CeremonyFile = "ceremony.txt";

    private readonly string _path;

    public SharedFolder(string path)
    {
        _path = Resolved(path);
        if (!Directory.Exists(_path))
            throw CommandEndedException.Usage(File.Exists(_path) ? $"{path} is a file: name its folder" : $"there is no folder {path}");
    }

    /// <summary>Tells this folder's ceremony from every other.</summary>
    public Hash256 Ceremony => Hash256.Sha256(Encoding.UTF8.GetBytes(Word(CeremonyFile) ?? ""));

    public string Description => this[DescriptionFile];

    public string Bundle => this["authorities.pem"];

    public string Rights => this["rights.txt"];

    public string this[string name] => Path.Combine(_path, name);

    /// <summary>What is read from a file; null where it is missing or damaged, so that the step that writes it is due again.</summary>
    public static T? Sound<T>(string path, Func<string, T?> read)
        where T : class
    {
        try
        {
            return File.Exists(path) ? read(path) : null;
        }
        catch (CommandEndedException)
        {
            return null;
        }
    }

    public string PublicKeyPath(Participant holder) => this[$"{holder.Stem}.pub"];

    public string RecoveryKeyPath(Participant admin) => this[$"{admin.Stem}.recovery.pub"];

    public string CertificatePath(Participant holder) => this[$"{holder.Stem}.pem"];

    public string NodePath(NodeId node, string ending) => this[$"node-{node.Cluster}-{node.Index}.{ending}"];

    public CertificateKey? PublicKey(Participant holder) => Sound(PublicKeyPath(holder), CertificateFile.ReadPublicKey);

    public CertificateKey? RecoveryKey(Participant admin) => Sound(RecoveryKeyPath(admin), CertificateFile.ReadPublicKey);

    public RoleCertificate? Certificate(Participant holder) => Sound(CertificatePath(holder), CertificateFile.Read);

    public IEnumerable<string> Find(string pattern) => Directory.EnumerateFiles(_path, pattern).Order(StringComparer.Ordinal);

    /// <summary>Records a step that leaves no file of its own.</summary>
    public void Mark(string name, string state) => DurableFile.Write(this[$"{name}.done"], state);

    public bool IsMarked(string name, string state) => Word($"{name}.done") == state;

    /// <summary>The text of a small file; null where there is none.</summary>
    public string? Word(string name) => Sound(this[name], path => InputFile.Text(path).Trim());

    /// <summary>A folder serves one ceremony: what another has left in it would pass for steps that are done.</summary>
    public void Dedicate(string command)
    {
        if (Word(CeremonyFile)?.Split('\n')[0].Trim() is not { } other)
            DurableFile.Write(this[CeremonyFile], $"{command}\n{RandomNumberGenerator.GetHexString(32, lowercase: true)}\n");
        else if (other != command)
            throw CommandEndedException.Usage($"this folder is for '{other}'", "take a new folder");
    }

    public bool Contains(string path) => $"{Resolved(path)}/".StartsWith($"{_path}/", StringComparison.Ordinal);

    public void CheckHoldsNoSecret(OwnDirectory home)
    {
        if (Contains(home.Path))
            throw CommandEndedException.Usage(
                "your own directory is in the folder that is passed around",
                "run the command from a directory of your own, or name one with --home"
            );
        if (Find("*.key").FirstOrDefault() is { } key)
            throw CommandEndedException.Usage($"{key} looks like a private key", "the folder is passed around: move that file out of it");
    }

    /// <summary>Commands write for their user alone, and the next participant may be another user.</summary>
    public void MakeReadable()
    {
        if (!OperatingSystem.IsLinux())
            return;
        const UnixFileMode others = UnixFileMode.GroupRead | UnixFileMode.OtherRead;
        foreach (var file in Find("*").Select(path => new FileInfo(path)).Where(file => file.LinkTarget is null))
        {
            try
            {
                if (file.Length == 0 || file.UnixFileMode.HasFlag(others))
                    continue;

                // By its handle: the name may have become a link to a secret since it was listed.
                using var handle = File.OpenHandle(file.FullName);
                if (new FileInfo($"/proc/self/fd/{handle.DangerousGetHandle()}").LinkTarget == file.FullName)
                    File.SetUnixFileMode(handle, File.GetUnixFileMode(handle) | others);
            }
            catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
            {
                // It is somebody else's, or the medium has no modes.
            }
        }
    }

    private static string Resolved(string path)
    {
        var full = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        if (Path.GetDirectoryName(full) is not { } parent)
            return full;
        var place = new FileInfo(Path.Combine(Resolved(parent), Path.GetFileName(full)));
        return place.LinkTarget is null ? place.FullName : Resolved(place.ResolveLinkTarget(returnFinalTarget: true)!.FullName);
    }
}
