using System.Security.Cryptography;

namespace VaultGrid.Grains.Tests;

/// <summary>An enclave of a <see cref="VaultSite"/>, with a store that survives it.</summary>
internal abstract class SiteEnclave
{
    protected SiteEnclave(string directory, NodeId node)
    {
        Node = node;
        Folder = Path.Combine(directory, $"{node.Cluster}-{node.Index}");
        Socket = Folder + ".sock";
        Fresh();
    }

    public NodeId Node { get; }

    public string Socket { get; }

    /// <summary>How it has ended by itself; null while it runs, or if a test killed it.</summary>
    public virtual string? Ending => null;

    public Func<Task> AfterStart { get; set; } = () => Task.CompletedTask;

    protected string Folder { get; }

    /// <summary>The nonces that it has spent, in order, whatever killed it in between.</summary>
    public virtual IReadOnlyList<SpentNonce> SpentNonces() => throw new NotSupportedException("Only a process records its nonces.");

    /// <summary>Forgets everything: the next start is a new machine under the old name.</summary>
    public void Fresh()
    {
        if (Directory.Exists(Folder))
            Directory.Delete(Folder, recursive: true);
        Directory.CreateDirectory(Folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        using var key = new FileStream(
            Path.Combine(Folder, "key"),
            new FileStreamOptions
            {
                Mode = FileMode.CreateNew,
                Access = FileAccess.Write,
                UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
            }
        );
        key.Write(RandomNumberGenerator.GetBytes(32));
    }

    /// <summary>Its store as it is on disk now.</summary>
    public IReadOnlyDictionary<string, byte[]> Copy() =>
        Directory
            .GetFiles(Path.Combine(Folder, "store"), "*", SearchOption.AllDirectories)
            .Where(file => Path.GetFileName(file) != "lock")
            .ToDictionary(file => file, File.ReadAllBytes);

    /// <summary>Puts an older store back; it must not run.</summary>
    public void PutBack(IReadOnlyDictionary<string, byte[]> store)
    {
        Directory.Delete(Path.Combine(Folder, "store"), recursive: true);
        foreach (var (file, content) in store)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            File.WriteAllBytes(file, content);
        }
    }

    public async Task StartAsync()
    {
        await LaunchAsync();
        await AfterStart();
    }

    /// <summary>Starts it, and leaves it held where it waits for witnesses.</summary>
    public abstract Task LaunchAsync();

    /// <summary>Kills it, and starts a new machine under the old name.</summary>
    public async Task StartEmptyAsync()
    {
        await KillAsync();
        Fresh();
        await StartAsync();
    }

    /// <summary>kill -STOP: it is there, and does not answer.</summary>
    public abstract void Pause();

    /// <summary>kill -9, if it runs.</summary>
    public abstract Task KillAsync();
}
