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
        DurableFile.CreateDirectory(directory);
        return DurableFile.Lock(Path.Combine(directory, "lock"));
    }

    /// <summary>False where there is a device already. Keys that an interrupted installation left are kept.</summary>
    public bool TryInstall(DpkNetwork network, DeviceId id, Hash256? certified)
    {
        using var held = Lock();
        if (File.Exists(Identity))
            return false;
        DurableFile.CreateDirectory(Tickets);
        if (!File.Exists(Keys))
            DrawKeys(Keys, certified);
        KeyFile.ReadOrDraw(Wallet).Dispose();
        KeyFile.ReadOrDraw(Links).Dispose();
        DurableFile.Write(Network, network.ToJson());
        DurableFile.Write(Identity, $"{id}\n");
        return true;
    }

    public void TakeNextKeys()
    {
        File.Move(NextKeys, Keys, overwrite: true);
        DurableFile.SyncDirectory(directory);
    }
}
