namespace VaultGrid.Tunnels;

// The commands by which a user decides where a key is stored.
public abstract partial record UserCommand
{
    /// <summary>Answered with a <see cref="KeyStorage"/>.</summary>
    public sealed record ShowStorage(string Key) : OfKey(Key)
    {
        public override string Action => "show-storage";
    }

    /// <summary>
    /// Copies a whole key, with its approvers, its rules and half of its totals. The instruction names both nodes in this order. The first
    /// answers with the round for the second, which answers with an <see cref="AccountView"/>; without a round the second only checks.
    /// </summary>
    public sealed record CopyKey(string Key, Hash256 Id, PublicIdentity From, PublicIdentity To, DeviceSet Devices) : OfKey(Key)
    {
        public override string Action => "copy-key";

        internal static CopyKey ReadTerms(ref WireReader reader) =>
            new(reader.Name(), reader.Hash(), PublicIdentity.Read(ref reader), PublicIdentity.Read(ref reader), DeviceSet.Read(ref reader));

        private protected override void WriteTerms(WireWriter writer) => writer.Hash(Id).Put(From).Put(To).Put(Devices);
    }

    /// <summary>Answered with a <see cref="KeyExport"/>.</summary>
    public sealed record ExportKey(string Key, RecoveryCard Recipient) : OfKey(Key)
    {
        public override string Action => "export-key";

        private protected override void WriteTerms(WireWriter writer) => writer.Put<Card>(Recipient);
    }

    /// <summary>Brings an exported key to one node, where it has no part of any total.</summary>
    /// <param name="Key">Its name there.</param>
    /// <param name="Id">Its id, as exported.</param>
    /// <param name="PublicKey">The root's, which the seed must have.</param>
    /// <param name="Devices">Its approvers from now on: those of the account.</param>
    /// <param name="Rules">Its rules from now on.</param>
    /// <param name="Sender">The recovery key.</param>
    /// <param name="Box">The seed in a <see cref="KeyBox"/> for the node, under <see cref="ContextOf"/>.</param>
    public sealed record ImportKey(
        string Key,
        Hash256 Id,
        byte[] PublicKey,
        DeviceSet Devices,
        KeyRules? Rules,
        RecoveryCard Sender,
        byte[] Box
    ) : OfKey(Key)
    {
        public override string Action => "import-key";

        /// <summary>Covers the account and all but the box, so whoever finds the proposal can't bring the key in on other terms.</summary>
        public Hash256 ContextOf(Target target) =>
            Hash256.Of("remote-import", new WireWriter().Put(target).Put<UserCommand>(this with { Box = [] }).Written);

        internal static ImportKey ReadTerms(ref WireReader reader) =>
            new(
                reader.Name(),
                reader.Hash(),
                reader.Bytes(33).ToArray(),
                DeviceSet.Read(ref reader),
                reader.Optional<KeyRules>(),
                Card.ReadAs<RecoveryCard>(ref reader),
                reader.Bytes(KeyBox.Limit).ToArray()
            );

        private protected override void WriteTerms(WireWriter writer) =>
            writer.Hash(Id).Bytes(PublicKey).Put(Devices).Optional(Rules).Put<Card>(Sender).Bytes(Box);
    }

    /// <summary>Gives the instruction's nodes equal parts of a whole key's totals, from one window later on.</summary>
    public sealed record DivideTotals(string Key) : OfKey(Key)
    {
        public override string Action => "divide-totals";
    }

    /// <summary>Rebuilds one share at a node. Answered with <see cref="CeremonyLetter"/>s, and by that node with none.</summary>
    /// <param name="Key">The key's name.</param>
    /// <param name="View">Its public side, with the holders as they will be.</param>
    /// <param name="FormerHolders">Every other node that has had a share.</param>
    /// <param name="Nodes">The instruction's nodes: more than half of the holders, and last the one that gets its share.</param>
    /// <param name="Devices">The key's approvers.</param>
    /// <param name="Rules">The key's rules.</param>
    public sealed record RepairShare(
        string Key,
        KeyView View,
        IReadOnlyList<ShareHolder> FormerHolders,
        IReadOnlyList<PublicIdentity> Nodes,
        DeviceSet Devices,
        KeyRules? Rules
    ) : OfKey(Key)
    {
        public override string Action => "repair-share";

        /// <summary>The number of a node's share from now on; 0 for a node without one.</summary>
        public byte ShareOf(Hash256 node) => (byte)View.ShareOf(node);

        internal static RepairShare ReadTerms(ref WireReader reader) =>
            new(
                reader.Name(),
                KeyView.Read(ref reader),
                reader.All<ShareHolder>(KeyStorage.Limit),
                reader.All<PublicIdentity>(Instruction.NodeLimit),
                DeviceSet.Read(ref reader),
                reader.Optional<KeyRules>()
            );

        private protected override void WriteTerms(WireWriter writer) =>
            writer.Put(View).All(FormerHolders).All(Nodes).Put(Devices).Optional(Rules);
    }
}
