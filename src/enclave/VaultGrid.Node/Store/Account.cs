namespace VaultGrid.Node;

/// <summary>One user at this node: devices, keys, and what their rules have counted.</summary>
internal sealed class Account(Hash256 id) : IDisposable
{
    public Hash256 Id => id;

    public uint Revision { get; private set; }

    /// <summary>The instruction that led to this revision.</summary>
    public Hash256 LastChange { get; private set; }

    public required DeviceSet Devices { get; set; }

    public LimitBook Limits { get; set; } = LimitBook.None;

    public WaitingRequests Waiting { get; set; } = WaitingRequests.None;

    /// <summary>The latest instructions that limits have counted: sent again they cost nothing.</summary>
    public WaitingRequests Charged { get; set; } = WaitingRequests.None;

    public List<UserKey> Keys { get; private init; } = [];

    /// <summary>True where this cycle has to write it.</summary>
    public bool IsChanged { get; set; }

    public static Account Load(Hash256 id, SecretBytes content)
    {
        var reader = new WireReader(content.Span);
        return new Account(id)
        {
            Revision = reader.U32(),
            LastChange = reader.Hash(),
            Devices = DeviceSet.Read(ref reader),
            Limits = LimitBook.Parse(reader.Field()).Value,
            Waiting = WaitingRequests.Parse(reader.Field()).Value,
            Charged = WaitingRequests.Parse(reader.Field()).Value,
            Keys = [.. reader.List(AccountView.KeyLimit, UserKey.Load)],
        };
    }

    public void Save(SecretBuffer buffer)
    {
        buffer.Public(new WireWriter().U32(Revision).Hash(LastChange).Put(Devices).Bytes(Limits.ToBytes()).Bytes(Waiting.ToBytes()).Bytes(Charged.ToBytes()).U32((uint)Keys.Count));
        foreach (var key in Keys) key.Save(buffer);
    }

    public void Revise(Hash256 instruction) => (Revision, LastChange, IsChanged) = (Revision + 1, instruction, true);

    public void Dispose() => Keys.ForEach(key => key.Dispose());
}
