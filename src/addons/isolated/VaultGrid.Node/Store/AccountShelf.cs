using System.Security.Cryptography;

namespace VaultGrid.Node;

/// <summary>The accounts, each in a sealed file of its own: a cycle opens those that are asked for and writes those that changed.</summary>
/// <remarks>
/// A new version goes into the other of two files under a new key, and counts once the store's index names it. An older file opens under no
/// key that the store still has.
/// </remarks>
internal sealed class AccountShelf(SealedFile store, Dictionary<Hash256, AccountFile> index) : IDisposable
{
    public const int Limit = 10_000;

    private const int BytesOfCycle = 1 << 20;

    private readonly string _folder = Path.Combine(Path.GetDirectoryName(store.Directory.StorePath)!, "accounts");
    private readonly Dictionary<Hash256, Account> _open = [];
    private int _loaded;

    /// <summary>
    /// True where further orders wait for the next cycle: a few large accounts would take all locked memory, and end the cycle for
    /// everybody.
    /// </summary>
    public bool IsCrowded => _loaded >= BytesOfCycle;

    private IEnumerable<Account> Changed => _open.Values.Where(account => account.IsChanged);

    /// <summary>An account for one of its devices. That of a device's own id is there, empty, before anything was stored.</summary>
    public Outcome<Account> Open(Hash256 id, DeviceCard sender)
    {
        if (!_open.TryGetValue(id, out var account))
        {
            if (index.TryGetValue(id, out var file))
            {
                if (Load(id, file) is not { } stored)
                    return new Refusal(
                        RefusalCode.StoreTampered,
                        "the file of this account is missing, changed or older than the node's store"
                    );
                account = _open[id] = stored;
                if (file.IsRestored)
                    account.ForgetWhatWasUnderWay();
            }
            else if (id == sender.Identity.Id)
            {
                account = _open[id] = new Account(id) { Devices = new DeviceSet(1, []).With(sender) };
            }
        }

        return account?.Devices.Find(sender.Identity.Id) is null
            ? new Refusal(RefusalCode.ApprovalStranger, "this device is none of the account's on this node")
            : account;
    }

    /// <summary>The stored accounts that have a device, in the order of their ids, from behind one of them.</summary>
    public IEnumerable<Hash256> Having(Hash256 device, Hash256 after)
    {
        IndexDevices();
        return index
            .Where(entry => entry.Value.Has(device) && entry.Key.AsSpan().SequenceCompareTo(after.AsSpan()) > 0)
            .Select(entry => entry.Key)
            .OrderBy(id => id.ToString(), StringComparer.Ordinal);
    }

    public Refusal? Full(Account account) =>
        account.Revision > 0 || index.Count + Changed.Count(other => !index.ContainsKey(other.Id)) < Limit
            ? null
            : new Refusal(RefusalCode.KeyLimit, $"this node has {Limit} users and takes no more");

    public void MarkRestored()
    {
        foreach (var (id, file) in index.ToList())
            index[id] = file with { IsRestored = true };
    }

    /// <summary>The accounts whose files don't open, as in a backup that was copied while the node ran.</summary>
    public List<Hash256> Unreadable()
    {
        var lost = new List<Hash256>();
        foreach (var (id, file) in index)
        {
            using var account = Load(id, file);
            if (account is null)
                lost.Add(id);
        }

        return lost;
    }

    public void WriteChanged()
    {
        foreach (var account in Changed)
        {
            var file = new AccountFile(
                !index.GetValueOrDefault(account.Id).IsSecond,
                new Hash256(RandomNumberGenerator.GetBytes(Hash256.Length))
            );
            using var key = store.KeyOf(file.Epoch);
            using var content = new SecretBuffer();
            account.Save(content);
            DurableFile.CreateDirectory(_folder);
            DurableFile.Replace(PathOf(account.Id, file.IsSecond), Aes256Gcm.Seal(key, content.Span, account.Id.ToArray()));
            index[account.Id] = file.With(account.Devices);
        }
    }

    public void DeleteReplaced()
    {
        foreach (var account in Changed)
            File.Delete(PathOf(account.Id, !index[account.Id].IsSecond));
    }

    public void Dispose()
    {
        foreach (var account in _open.Values)
            account.Dispose();
    }

    // Reads the accounts that were last written by 0.2.0, once. Each is wiped before the next, so they don't crowd the cycle.
    private void IndexDevices()
    {
        var loaded = _loaded;
        foreach (var (id, file) in index.Where(entry => entry.Value.Devices is null).ToList())
        {
            using var account = Load(id, file);
            if (account is not null)
                index[id] = file.With(account.Devices);
        }

        _loaded = loaded;
    }

    private Account? Load(Hash256 id, AccountFile file)
    {
        var path = PathOf(id, file.IsSecond);
        using var key = store.KeyOf(file.Epoch);
        using var content =
            File.Exists(path) && Aes256Gcm.Open(key, File.ReadAllBytes(path), id.AsSpan()).Is(out var opened, out _) ? opened : null;
        _loaded += content?.Length ?? 0;
        return content is null ? null : Account.Load(id, content);
    }

    private string PathOf(Hash256 id, bool isSecond) => Path.Combine(_folder, $"{id}.{(isSecond ? 'b' : 'a')}.sealed");
}
