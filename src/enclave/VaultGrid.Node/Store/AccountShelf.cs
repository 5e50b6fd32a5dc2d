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

    public Refusal? Full(Account account) =>
        account.Revision > 0 || index.Count + Changed.Count(other => !index.ContainsKey(other.Id)) < Limit
            ? null
            : new Refusal(RefusalCode.KeyLimit, $"this node has {Limit} users and takes no more");

    public void MarkRestored()
    {
        foreach (var (id, file) in index.ToList())
            index[id] = file with { IsRestored = true };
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
            index[account.Id] = file;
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

/// <summary>
/// Which of an account's two files counts, what its key is derived from, and whether the store was restored since it was written.
/// </summary>
internal readonly record struct AccountFile(bool IsSecond, Hash256 Epoch, bool IsRestored = false) : IWired<AccountFile>
{
    private const byte Second = 1,
        Restored = 2;

    public static AccountFile Read(ref WireReader reader)
    {
        var marks = reader.U8();
        return new((marks & Second) != 0, reader.Hash(), (marks & Restored) != 0);
    }

    public void Write(WireWriter writer) => writer.U8((byte)((IsSecond ? Second : 0) | (IsRestored ? Restored : 0))).Hash(Epoch);
}
