using VaultGrid.Node;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

/// <summary>An inner part on its own: the test is device, platform and outer part, and writes the mailbox itself.</summary>
internal sealed class Workbench : IDisposable
{
    public static readonly Hash256 Platform = Hash256.Sha256("platform"u8);

    private NonceCache _nonces = new();
    private ulong _cycle;
    private NodeMark? _mark;

    public Workbench(string[]? options = null, int lamportHeight = 2)
    {
        var node = new IsolatedNode(Path.Combine(Folder, "node"));
        Card = node.Create("alps", options ?? ["--version-guard", Path.Combine(Folder, "guard")], lamportHeight: lamportHeight).Value;
        Settings = node.Settings with { Time = new InnerClock(this) };
    }

    public string Folder { get; } = Directory.CreateTempSubdirectory("vg-node-").FullName;

    public ManualTime Time { get; } = new(DateTimeOffset.FromUnixTimeSeconds(DateTimeOffset.UtcNow.ToUnixTimeSeconds()));

    public SecretIdentity Owner { get; } = Party(1);

    public NodeCard Card { get; }

    public NodeSettings Settings { get; set; }

    /// <summary>How far the node's clock is ahead of everybody else's.</summary>
    public TimeSpan ClockSkew { get; set; }

    /// <summary>True where the platform keeps marks and tells its time; those of 0.2.0 don't.</summary>
    public bool IsWitnessed { get; init; }

    public CycleResult Result
    {
        get
        {
            using var mailbox = new Mailbox(Settings.Mailbox);
            return mailbox.LastResult()!.Value.Result;
        }
    }

    public uint Revision { get; private set; }

    public bool HasNonces => _nonces.Count(Time.GetUtcNow()) > 0;

    /// <summary>As a platform does that starts again.</summary>
    public void ForgetNonces() => _nonces = new();

    public Proposal Propose(UserCommand command, params SecretIdentity[] approvers) =>
        Approved(
            new Instruction([new Target(Card.Identity.Id, Owner.Public.Id, Revision)], Time.GetUtcNow().AddDays(2), command),
            approvers
        );

    public static Proposal Approved(Instruction instruction, params SecretIdentity[] approvers) =>
        new(instruction, [.. approvers.Select(device => new DeviceApproval(device.Public.Id, device.Sign(instruction.ApprovalStatement)))]);

    public (Envelope Envelope, Tunnel Tunnel) Seal(
        Proposal proposal,
        SecretIdentity? sender = null,
        byte[]? round = null,
        NonceId? again = null
    ) => Seal(new Order("laptop", proposal, round ?? []).ToBytes(), sender, again);

    public (Envelope Envelope, Tunnel Tunnel) Seal(byte[] content, SecretIdentity? sender = null, NonceId? again = null)
    {
        if (again is null && !HasNonces)
            _ = Cycle().Value;
        var nonce = again ?? _nonces.Take(Time.GetUtcNow())!.Value;
        using var ephemeral = SecretBytes.Random(32);
        return Envelope
            .Seal(
                sender ?? Owner,
                ephemeral,
                Card.Identity,
                nonce,
                _nonces.Find(nonce.Batch)!.KeyOf(nonce, Time.GetUtcNow()).Value,
                content
            )
            .Value;
    }

    public void Post(IEnumerable<Envelope> envelopes, Hash256? platform = null, bool? wantsNonces = null)
    {
        using var mailbox = new Mailbox(Settings.Mailbox);
        Parcel[] parcels = [new(platform ?? Platform, wantsNonces ?? _nonces.IsLow(Time.GetUtcNow()), [.. envelopes])];
        mailbox.Work.Write(
            ++_cycle,
            IsWitnessed ? new CycleWork(parcels, _mark is null ? [] : [_mark], ClockSkew).ToBytes() : new Several<Parcel>(parcels).ToBytes()
        );
    }

    public Outcome<Done> RunInner(Action<CommitStep>? probe = null)
    {
        Assert.True(Settings.Directory.Interlock.TryMove(Side.Inner));
        return Parts.Run(Side.Inner, Settings with { Probe = probe }, default);
    }

    /// <summary>What the mailbox holds for the work that was posted last.</summary>
    public Delivery? Collect()
    {
        using var mailbox = new Mailbox(Settings.Mailbox);
        if (mailbox.LastResult() is not { Result.Deliveries: [var delivery] } last || last.Number != _cycle)
            return null;
        _mark = last.Result.Health!.Mark;
        if (delivery.Platform == Platform)
            _nonces.DropBefore(delivery.OldestBatch);
        if (delivery.Batch is { } batch)
            _nonces.Add(batch.Verify(Card, Platform).Value);
        return delivery;
    }

    public Outcome<Delivery> Cycle(params Envelope[] envelopes)
    {
        Post(envelopes);
        return RunInner().Then<Delivery>(_ => Collect()!);
    }

    public Outcome<byte[]> Ask(Proposal proposal, SecretIdentity? sender = null, byte[]? round = null)
    {
        var (envelope, tunnel) = Seal(proposal, sender, round);
        return Cycle(envelope).Then(delivery => Open(tunnel, delivery.Answers[0]));
    }

    public static Outcome<byte[]> Open(Tunnel tunnel, SealedAnswer answer)
    {
        using (tunnel)
            return Wired.Parse<Reply>(tunnel.Open(answer.Packet).Value).Value.Outcome;
    }

    /// <summary>Has the owner, or these devices, make a change that must succeed.</summary>
    public AccountView Change(UserCommand command, params SecretIdentity[] approvers)
    {
        var view = Wired
            .Parse<AccountView>(Ask(Propose(command, approvers is [] ? [Owner] : approvers), approvers.FirstOrDefault()).Value)
            .Value;
        Revision = view.Target.Revision;
        return view;
    }

    public List<AuditEntry> Log()
    {
        var entries = new List<AuditEntry>();
        _ = AuditListing.Follow(Settings, 1, entries.Add).Value;
        return entries;
    }

    public void Dispose()
    {
        Owner.Dispose();
        Directory.Delete(Folder, recursive: true);
    }

    private sealed class InnerClock(Workbench node) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => node.Time.GetUtcNow() + node.ClockSkew;
    }
}
