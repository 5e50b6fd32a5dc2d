namespace VaultGrid.LocalGrid;

/// <summary>
/// Where a grid's files are, held by one process. What it can't finish making leaves nothing behind; once made, a grid stays until somebody
/// removes it, and goes on however it ended.
/// </summary>
internal sealed class GridDirectory : IDisposable
{
    private const string Lock = "grid.lock";

    private readonly FileStream _held;
    private readonly bool _wasThere;
    private bool _stays;

    private GridDirectory(string path, string sockets, FileStream held, bool wasThere, LocalGridOptions? left) =>
        (Path, Sockets, _held, _wasThere, Left, _stays) = (path, sockets, held, wasThere, left, left is not null);

    /// <summary>Its full path.</summary>
    public string Path { get; }

    /// <summary>A directory with a short path for sockets, gone with this.</summary>
    public string Sockets { get; }

    /// <summary>What the grid that was left here looks like; null where a new one begins.</summary>
    public LocalGridOptions? Left { get; }

    /// <param name="path">Null for a temporary one.</param>
    /// <exception cref="LocalGridException">Another process holds it, or it has other things in it than a grid.</exception>
    public static GridDirectory Take(string? path) => Take(path, LeftGrid.Find);

    /// <summary>The same for whatever <paramref name="find"/> recognises as left in a directory.</summary>
    public static GridDirectory Take(string? path, Func<string, LocalGridOptions?> find)
    {
        if (path is not null)
            path = System.IO.Path.GetFullPath(path);
        if (path is not null)
            Check(path, find);
        var sockets = SocketDirectory.Make();
        path ??= System.IO.Path.Combine(sockets, "grid");
        var wasThere = Directory.Exists(path);
        FileStream? held = null;
        try
        {
            DurableFile.CreateDirectory(path);
            held = Hold(path);
            if (find(path) is { } left)
                return new GridDirectory(path, sockets, held, wasThere, left);

            // What a start that was killed has left is of no use to anybody.
            LeftGrid.Remove(path);
            LeftGrid.Begin(path);
            return new GridDirectory(path, sockets, held, wasThere, null);
        }
        catch
        {
            held?.Dispose();
            Directory.Delete(sockets, recursive: true);
            throw;
        }
    }

    /// <summary>The grid is made: from now on it stays.</summary>
    public void Keep()
    {
        LeftGrid.Finish(Path);
        _stays = true;
    }

    public void Dispose()
    {
        if (!_stays)
        {
            LeftGrid.Remove(Path);
            File.Delete(_held.Name);
            if (!_wasThere && !Directory.EnumerateFileSystemEntries(Path).Any())
                Directory.Delete(Path);
        }

        _held.Dispose();
        Directory.Delete(Sockets, recursive: true);
    }

    private static void Check(string path, Func<string, LocalGridOptions?> find)
    {
        var parent = System.IO.Path.GetDirectoryName(path);
        if (parent is not null && !Directory.Exists(parent))
            throw new LocalGridException($"there is no directory {parent}");
        if (File.Exists(path))
            throw new LocalGridException($"{path} is a file: a grid needs a directory");
        if (
            Directory.Exists(path)
            && Directory.EnumerateFileSystemEntries(path).Any()
            && !File.Exists(System.IO.Path.Combine(path, Lock))
            && find(path) is null
        )
            throw new LocalGridException($"{path} has files in it, but no grid: name a new directory or an empty one");
    }

    private static FileStream Hold(string path)
    {
        var file = System.IO.Path.Combine(path, Lock);
        try
        {
            return new FileStream(file, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException) when (File.Exists(file))
        {
            throw new LocalGridException($"another process keeps a grid up in {path}: stop it first, or name another directory");
        }
    }
}
