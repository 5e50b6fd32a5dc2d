namespace VaultGrid.Tunnels;

/// <summary>What devices and outer parts ask of a platform, in the outer layer.</summary>
public abstract record PlatformCall : IWired<PlatformCall>
{
    private PlatformCall() { }

    public static PlatformCall Read(ref WireReader reader) =>
        reader.U8() switch
        {
            1 => new Enrol(Invitation.Read(ref reader)),
            2 => new ListNodes(),
            3 => new TakeNonce(reader.Hash()),
            4 => new GetBatch(reader.Hash(), reader.U32()),
            5 => new Submit(reader.Hash(), Envelope.Read(ref reader)),
            6 => new Collect(reader.Hash(), NonceId.Read(ref reader)),
            7 => new Admit(reader.Hash(), reader.Flag()),
            8 => new Record(reader.Sentence(), reader.Rest().ToArray()),
            9 => new GetStatement(reader.Time()),
            10 => new Deliver(Delivery.Read(ref reader), reader.Sentence()),
            11 => new Fetch(),
            12 => new Witness(reader.Optional<NodeMark>()),
            _ => reader.Unknown<PlatformCall>("a call"),
        };

    public abstract void Write(WireWriter writer);

    /// <summary>Makes the caller a device of the invited user.</summary>
    public sealed record Enrol(Invitation Invitation) : PlatformCall
    {
        public override void Write(WireWriter writer) => writer.U8(1).Put(Invitation);
    }

    /// <summary>Answered with <see cref="NodeStanding"/>s.</summary>
    public sealed record ListNodes : PlatformCall
    {
        public override void Write(WireWriter writer) => writer.U8(2);
    }

    /// <summary>Answered with a <see cref="NonceId"/>, or <c>channel.waiting</c>.</summary>
    public sealed record TakeNonce(Hash256 Node) : PlatformCall
    {
        public override void Write(WireWriter writer) => writer.U8(3).Hash(Node);
    }

    /// <summary>Answered with a <see cref="NonceBatch"/>.</summary>
    public sealed record GetBatch(Hash256 Node, uint Number) : PlatformCall
    {
        public override void Write(WireWriter writer) => writer.U8(4).Hash(Node).U32(Number);
    }

    /// <summary>Queues an envelope, and is answered like <see cref="Collect"/>.</summary>
    public sealed record Submit(Hash256 Node, Envelope Envelope) : PlatformCall
    {
        public override void Write(WireWriter writer) => writer.U8(5).Hash(Node).Put(Envelope);
    }

    /// <summary>Answered with the node's packet, or after a moment with <c>channel.waiting</c>.</summary>
    public sealed record Collect(Hash256 Node, NonceId Nonce) : PlatformCall
    {
        public override void Write(WireWriter writer) => writer.U8(6).Hash(Node).Put(Nonce);
    }

    /// <summary>Lets another device use the platform as the caller's user, or no longer.</summary>
    public sealed record Admit(Hash256 Device, bool IsAdmitted) : PlatformCall
    {
        public override void Write(WireWriter writer) => writer.U8(7).Hash(Device).Flag(IsAdmitted);
    }

    /// <summary>
    /// Brings a signed transaction to a chain (<c>eip155:1</c>, <c>bitcoin:mainnet</c>); answered with a <see cref="ChainReceipt"/>, as
    /// often as it is asked.
    /// </summary>
    public sealed record Record(string Chain, byte[] Transaction) : PlatformCall
    {
        public override void Write(WireWriter writer) => writer.U8(8).Sentence(Chain).Fixed(Transaction);
    }

    /// <summary>Answered with the caller's <see cref="UsageStatement"/> of the month that a time lies in.</summary>
    public sealed record GetStatement(DateTimeOffset Month) : PlatformCall
    {
        public override void Write(WireWriter writer) => writer.U8(9).Time(Month);
    }

    /// <summary>
    /// An outer part hands over what the last cycle gave, and what ails the node. Answered at once with a <see cref="Parcel"/>, in which
    /// all that is unanswered is offered again.
    /// </summary>
    public sealed record Deliver(Delivery Delivery, string Fault) : PlatformCall
    {
        public override void Write(WireWriter writer) => writer.U8(10).Put(Delivery).Sentence(Fault);
    }

    /// <summary>An outer part asks for work; answered with a <see cref="Parcel"/>, after a moment where there is none.</summary>
    public sealed record Fetch : PlatformCall
    {
        public override void Write(WireWriter writer) => writer.U8(11);
    }

    /// <summary>An outer part shows the last cycle's mark before it delivers; answered with a <see cref="Testimony"/>.</summary>
    public sealed record Witness(NodeMark? Mark) : PlatformCall
    {
        public override void Write(WireWriter writer) => writer.U8(12).Optional(Mark);
    }
}
