using System.Security.Cryptography;

namespace VaultGrid.Node;

/// <summary>One user at this node: devices, keys, and what their rules have counted.</summary>
internal sealed class Account(Hash256 id) : IDisposable
{
    /// <summary>The most grants that an account takes in its life; later copies come without a part of the totals.</summary>
    public const int GrantLimit = 256;

    // Far beyond the revisions that a restored store has missed, so that no change approved for one of them fits again.
    private const uint Leap = 1 << 16;

    public Hash256 Id => id;

    public uint Revision { get; private set; }

    /// <summary>The instruction that led to this revision.</summary>
    public Hash256 LastChange { get; private set; }

    /// <summary>With the quorum that is in force.</summary>
    public required DeviceSet Devices { get; set; }

    /// <summary>The quorum that was approved last.</summary>
    public int WantedQuorum
    {
        get => Math.Max(field, Devices.Quorum);
        set;
    }

    public ShownKeys Shown { get; private set; } = new();

    public LimitBook Limits { get; set; } = LimitBook.None;

    public WaitingRequests Waiting { get; set; } = WaitingRequests.None;

    /// <summary>The latest signatures that each limit has counted: made again they cost that limit nothing.</summary>
    public WaitingRequests Charged { get; set; } = WaitingRequests.None;

    /// <summary>
    /// The ids of the grants that came with copies. They outlive their keys, or a key destroyed and copied again would start anew.
    /// </summary>
    public List<Hash256> TakenGrants { get; } = [];

    public List<UserKey> Keys { get; private init; } = [];

    /// <summary>True where this cycle has to write it.</summary>
    public bool IsChanged { get; set; }

    private static ReadOnlySpan<byte> SecondSection => "VaultGrid/v1/remote-account-2\0"u8;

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
        if (!reader.AtEnd)
            account.LoadSecondSection(ref reader);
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
        var second = new WireWriter().Fixed(SecondSection).U32((uint)WantedQuorum).Put(Shown).List(TakenGrants, (to, id) => to.Hash(id));
        buffer.Public(Keys.Aggregate(second, (to, key) => to.Put(key.Storage).All(key.Grants)));
    }

    public void Revise(Hash256 instruction) => (Revision, LastChange, IsChanged) = (Revision + 1, instruction, true);

    /// <summary>After a restore: signatures and ceremonies that are open here may have gone on since.</summary>
    public void ForgetWhatWasUnderWay()
    {
        Keys.FindAll(key => !key.View.IsReady).ForEach(Destroy);
        Keys.ForEach(key => key.DropSessions());

        // Drawn, or each restore of one backup would go through the revisions for which changes were approved after the last.
        var leaps = (Revision / Leap) + (uint)RandomNumberGenerator.GetInt32(1, 17);
        (Revision, LastChange, IsChanged) = ((leaps * Leap) + (uint)RandomNumberGenerator.GetInt32((int)Leap / 2), default, true);
    }

    /// <summary>
    /// Never behind the last count: what is counted at a time that lies behind would leave too early once the clock is right again.
    /// </summary>
    public DateTimeOffset CountingTime(DateTimeOffset clock) => Limits.TimeAt(clock);

    /// <summary>Takes a key with the next revision.</summary>
    public void Add(UserKey key)
    {
        key.Since = Revision + 1;
        Keys.Add(key);
    }

    /// <summary>True where the key has had its rules since before a restore, so that their totals may have missed signatures.</summary>
    public bool IsOlderThanRestore(UserKey key) => key.Since / Leap < Revision / Leap;

    public void Destroy(UserKey key)
    {
        Keys.Remove(key);
        key.Dispose();
    }

    public void Dispose() => Keys.ForEach(key => key.Dispose());

    // Accounts that 0.2.0 wrote end before it.
    private void LoadSecondSection(ref WireReader reader)
    {
        if (!PublicBytes.Equal(reader.Fixed(SecondSection.Length), SecondSection))
            reader.Fail("its second section is of an unknown version");
        (WantedQuorum, Shown) = ((int)reader.U32(), ShownKeys.Read(ref reader));
        TakenGrants.AddRange(reader.List(GrantLimit, (ref from) => from.Hash()));
        foreach (var key in Keys)
            (key.Storage, key.Grants) = (KeyStorage.Read(ref reader), reader.All<Grant>(Grant.Limit));
    }
}
