using VaultGrid.Ceremony.Files;

namespace VaultGrid.Dpk;

/// <summary>The files of an installed module.</summary>
internal sealed class DeviceFolder(string directory)
{
    /// <summary>Written last: a folder without it holds no device yet.</summary>
    public string Identity => Path.Combine(directory, "identity");

    public string Network => Path.Combine(directory, "network.json");

    public string Keys => Path.Combine(directory, "device.key");

    /// <summary>There while a rotation is under way.</summary>
    public string NextKeys => Path.Combine(directory, "next.key");

    public string Wallet => Path.Combine(directory, "wallet.key");

    public string Links => Path.Combine(directory, "links.key");

    public string Tickets => Path.Combine(directory, "tickets");

    public static DeviceKeys ReadKeys(string path)
    {
        using var stored = KeyFile.Read(path, DeviceKeys.StoredLength);
        return DeviceKeys.Import(stored);
    }

    public static void DrawKeys(string path, Hash256? certified)
    {
        using var keys = DeviceKeys.Generate(certified);
        using var stored = keys.Export();
        KeyFile.Write(path, stored);
    }

    /// <summary>Held by whoever writes keys.</summary>
    /// <exception cref="IOException">Somebody else holds it.</exception>
    public FileStream Lock()
    {
        AtomicFile.CreateDirectory(directory);
        return new FileStream(Path.Combine(directory, "lock"), AtomicFile.OwnerOnly(FileMode.OpenOrCreate));
    }

    /// <summary>False where there is a device already. Keys that an interrupted installation left are kept.</summary>
    public bool TryInstall(DpkNetwork network, DeviceId id, Hash256? certified)
    {
        using var held = Lock();
        if (File.Exists(Identity))
            return false;
        AtomicFile.CreateDirectory(Tickets);
        if (!File.Exists(Keys))
            DrawKeys(Keys, certified);
        KeyFile.ReadOrDraw(Wallet).Dispose();
        KeyFile.ReadOrDraw(Links).Dispose();
        AtomicFile.Write(Network, network.ToJson());
        AtomicFile.Write(Identity, $"{id}\n");
        return true;
    }

    public void TakeNextKeys()
    {
        File.Move(NextKeys, Keys, overwrite: true);
        DirectorySync.Flush(directory);
    }
}
