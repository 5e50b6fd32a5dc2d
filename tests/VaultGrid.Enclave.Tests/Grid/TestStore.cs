using System.Security.Cryptography;

namespace VaultGrid.Enclave.Tests;

/// <summary>A directory for one enclave's store, and the enclave in this process over it, which can be started again and again.</summary>
internal sealed class TestStore : IDisposable
{
    private readonly TimeProvider _time;

    public TestStore(TimeProvider? time = null, bool guarded = false)
    {
        _time = time ?? TimeProvider.System;
        Root = Scratch.NewFolder();
        KeyFile = Path.Combine(Root, "key");
        File.WriteAllBytes(KeyFile, RandomNumberGenerator.GetBytes(32));
        File.SetUnixFileMode(KeyFile, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        Guard = guarded ? new FileVersionGuard(Path.Combine(Root, "guard")) : null;
    }

    public string Root { get; }

    public string KeyFile { get; set; }

    public string StoreFolder => Path.Combine(Root, "store");

    public string StoreFile => Path.Combine(StoreFolder, "store.sealed");

    public IVersionGuard? Guard { get; set; }

    public Action<SaveStep>? Probe { get; set; }

    /// <summary>Opens what the store rests on; null for the software adapter over <see cref="KeyFile"/>.</summary>
    public Func<IVaultAdapter>? Adapter { get; set; }

    /// <summary>How much room the audit log takes.</summary>
    public AuditSpace Audit { get; set; } = AuditSpace.Unlimited;

    /// <summary>Whether steps and starts wait for witnesses.</summary>
    public bool Witnesses { get; set; }

    public DeviceNaming? Naming { get; set; }

    public EnclaveCore? Core { get; private set; }

    /// <summary>Starts the enclave, or says why it doesn't.</summary>
    public Outcome<EnclaveCore> TryStart()
    {
        var adapter = Adapter?.Invoke() ?? new SoftwareAdapter(KeyFileSecret.Read(KeyFile).Value);
        var directory = StoreDirectory.Take(StoreFolder).Value;
        if (
            SealedVault
                .Open(directory, adapter, StoreLayout.Fresh, Guard, _time, Probe, Witnesses, Audit)
                .Is(out var vault, out var refusal)
        )
            return Core = new EnclaveCore(vault, adapter, _time, naming: Naming);
        directory.Dispose();
        adapter.Dispose();
        return refusal;
    }

    /// <summary>Starts it as a node of a grid.</summary>
    public TestNode Start(TestGrid grid, string id = "1/1") => new(grid, NodeId.Parse(id), new CorePort(TryStart().Value));

    /// <summary>How many ceremonies' journals can be read beside the store of an enclave that is stopped.</summary>
    public int CountJournals()
    {
        using var adapter = new SoftwareAdapter(KeyFileSecret.Read(KeyFile).Value);
        using var vault = SealedVault.Open(StoreDirectory.Take(StoreFolder).Value, adapter, StoreLayout.Fresh, Guard, _time).Value;
        using var journals = vault.Journals();
        var found = journals.Open();
        foreach (var (journal, last) in found)
        {
            last.Dispose();
            journal.Dispose();
        }

        return found.Count;
    }

    public void Stop()
    {
        Core?.Dispose();
        Core = null;
    }

    /// <summary>Ends the enclave as a kill does: it writes nothing more.</summary>
    public void Kill()
    {
        if (Core is null)
            return;
        using (Moment.Of(new CorePort(Core).Services.Vault, "_broken", true))
            Stop();
    }

    /// <summary>The whole disk as it is now; the enclave must be stopped.</summary>
    public Disk Copy() =>
        new(Directory.GetFiles(StoreFolder, "*", SearchOption.AllDirectories).ToDictionary(file => file, File.ReadAllBytes));

    /// <summary>Ends the enclave and puts an older disk back.</summary>
    public void PutBack(Disk disk)
    {
        Kill();
        foreach (var file in Directory.GetFiles(StoreFolder, "*", SearchOption.AllDirectories))
            File.Delete(file);
        foreach (var (file, content) in disk.Files)
            File.WriteAllBytes(file, content);
    }

    public void Dispose()
    {
        Kill();
        Directory.Delete(Root, recursive: true);
    }

    internal sealed record Disk(IReadOnlyDictionary<string, byte[]> Files);
}
