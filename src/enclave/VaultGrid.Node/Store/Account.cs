namespace VaultGrid.Node;

/// <summary>One user at this node: devices, keys, and what their rules have counted.</summary>
internal sealed class Account(Hash256 id) : IDisposable
{
    // Far beyond the revisions that a restored store has missed, so that no change approved for one of them fits again.
    private const uint Leap = 1 << 16;

    public Hash256 Id => id;

    public uint Revision { get; private set; }

    /// <summary>The instruction that led to this revision.</summary>
    public Hash256 LastChange { get; private set; }

    public required DeviceSet Devices { get; set; }

    public LimitBook Limits { get; set; } = LimitBook.None;

    public WaitingRequests Waiting { get; set; } = WaitingRequests.None;

    /// <summary>The latest signatures that each limit has counted: made again they cost that limit nothing.</summary>
    public WaitingRequests Charged { get; set; } = WaitingRequests.None;

    public List<UserKey> Keys { get; private init; } = [];

    /// <summary>True where this cycle has to write it.</summary>
    public bool IsChanged { get; set; }

    /// <summary>Null unless all of it was understood: the next change would write it back without the keys that were not.</summary>
    public static Account? Load(Hash256 id, SecretBytes content)
    {
        var reader = new WireReader(content.Span);
        var account = new Account(id)
        {
            Revision = reader.U32(),
            LastChange = reader.Hash(),
            Devices = DeviceSet.Read(ref reader),
            Limits = LimitBook.Parse(reader.Field()).Value,
            Waiting = WaitingRequests.Parse(reader.Field()).Value,
            Charged = WaitingRequests.Parse(reader.Field()).Value,
            Keys = [.. reader.List(AccountView.KeyLimit, UserKey.Load)],
        };
        if (reader.End("an account", out _))
            return account;
        account.Dispose();
        return null;
    }

    public void Save(SecretBuffer buffer)
    {
        buffer.Public(
            new WireWriter()
                .U32(Revision)
                .Hash(LastChange)
                .Put(Devices)
                .Bytes(Limits.ToBytes())
                .Bytes(Waiting.ToBytes())
                .Bytes(Charged.ToBytes())
                .U32((uint)Keys.Count)
        );
        foreach (var key in Keys)
            key.Save(buffer);
    }

    public void Revise(Hash256 instruction) => (Revision, LastChange, IsChanged) = (Revision + 1, instruction, true);

    /// <summary>After a restore: signatures and ceremonies that are open here may have gone on since.</summary>
    public void ForgetWhatWasUnderWay()
    {
        Keys.FindAll(key => !key.View.IsReady).ForEach(Destroy);
        Keys.ForEach(key => key.DropSessions());
        (Revision, LastChange, IsChanged) = (Revision + Leap, default, true);
    }

    public void Destroy(UserKey key)
    {
        Keys.Remove(key);
        key.Dispose();
    }

    public void Dispose() => Keys.ForEach(key => key.Dispose());
}
