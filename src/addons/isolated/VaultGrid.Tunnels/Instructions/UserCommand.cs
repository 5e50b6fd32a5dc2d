namespace VaultGrid.Tunnels;

/// <summary>What a user can ask of a node.</summary>
public abstract partial record UserCommand : IWired<UserCommand>
{
    private UserCommand() { }

    /// <summary>Its name on the wire and in the audit log.</summary>
    public abstract string Action { get; }

    public static UserCommand Read(ref WireReader reader) =>
        reader.Text(16) switch
        {
            "list" => new ListKeys(),
            "accounts" => new ListAccounts(reader.Hash()),
            "show-standing" => new ShowStanding(),
            "derive" => new Derive(reader.Name(), reader.Path()),
            "show-rules" => new ShowRules(reader.Name()),
            "show-log" => new ShowLog(reader.U64()),
            "sign" => new Sign(reader.Name(), Signable.Read(ref reader)),
            "create-key" => new CreateKey(reader.Name()),
            "generate-key" => new GenerateKey(
                reader.Name(),
                reader.Algorithm(),
                (int)reader.U32(),
                reader.All<PublicIdentity>(Instruction.NodeLimit)
            ),
            "delete-key" => new DestroyKey(reader.Name()),
            "change-rules" => new ChangeRules(reader.Name(), reader.Optional<KeyRules>()),
            "change-devices" => new ChangeDevices(DeviceSet.Read(ref reader)),
            "show-storage" => new ShowStorage(reader.Name()),
            "copy-key" => CopyKey.ReadTerms(ref reader),
            "export-key" => new ExportKey(reader.Name(), Card.ReadAs<RecoveryCard>(ref reader)),
            "import-key" => ImportKey.ReadTerms(ref reader),
            "divide-totals" => new DivideTotals(reader.Name()),
            "repair-share" => RepairShare.ReadTerms(ref reader),
            _ => reader.Unknown<UserCommand>("a command"),
        };

    public void Write(WireWriter writer)
    {
        writer.Text(Action);
        if (this is OfKey named)
            writer.Text(named.Key);
        WriteTerms(writer);
    }

    private protected virtual void WriteTerms(WireWriter writer) { }

    /// <summary>A command about one key.</summary>
    public abstract record OfKey(string Key) : UserCommand;

    /// <summary>Answered with an <see cref="AccountView"/>, as every change is.</summary>
    public sealed record ListKeys : UserCommand
    {
        public override string Action => "list";
    }

    /// <summary>
    /// Answered with a <see cref="Target"/> for each stored account that has the sender, in the order of their ids, from behind
    /// <paramref name="After"/>.
    /// </summary>
    public sealed record ListAccounts(Hash256 After) : UserCommand
    {
        /// <summary>The most accounts in one answer.</summary>
        public const int PageSize = 256;

        public override string Action => "accounts";

        private protected override void WriteTerms(WireWriter writer) => writer.Hash(After);
    }

    /// <summary>Answered with an <see cref="AccountStanding"/>.</summary>
    public sealed record ShowStanding : UserCommand
    {
        public override string Action => "show-standing";
    }

    /// <summary>Answered with an extended public key.</summary>
    public sealed record Derive(string Key, DerivationPath Path) : OfKey(Key)
    {
        public override string Action => "derive";

        private protected override void WriteTerms(WireWriter writer) => writer.Path(Path);
    }

    /// <summary>Answered with a <see cref="LogPage"/> that begins with this entry; 0 asks for the account's newest.</summary>
    public sealed record ShowLog(ulong From) : UserCommand
    {
        public override string Action => "show-log";

        private protected override void WriteTerms(WireWriter writer) => writer.U64(From);
    }

    /// <summary>Answered with one <see cref="KeyRules"/> or none.</summary>
    public sealed record ShowRules(string Key) : OfKey(Key)
    {
        public override string Action => "show-rules";
    }

    /// <summary>Answered with a <see cref="PartSignature"/> for each part; by a holder of a share with its message of the round.</summary>
    public sealed record Sign(string Key, Signable Subject) : OfKey(Key)
    {
        public override string Action => "sign";

        private protected override void WriteTerms(WireWriter writer) => writer.Put(Subject);
    }

    /// <summary>Makes a BIP-32 root on one node.</summary>
    public sealed record CreateKey(string Key) : OfKey(Key)
    {
        public override string Action => "create-key";
    }

    /// <summary>
    /// Makes a key in shares, without a dealer. Answered with <see cref="CeremonyLetter"/>s, and with none once the share is stored.
    /// </summary>
    public sealed record GenerateKey(string Key, SigningAlgorithm Algorithm, int Signers, IReadOnlyList<PublicIdentity> Holders)
        : OfKey(Key)
    {
        public override string Action => "generate-key";

        private protected override void WriteTerms(WireWriter writer) => writer.Text(Algorithm.Name()).U32((uint)Signers).All(Holders);
    }

    public sealed record DestroyKey(string Key) : OfKey(Key)
    {
        public override string Action => "delete-key";
    }

    /// <summary>Sets a key's rules; null lifts them.</summary>
    public sealed record ChangeRules(string Key, KeyRules? Rules) : OfKey(Key)
    {
        public override string Action => "change-rules";

        private protected override void WriteTerms(WireWriter writer) => writer.Optional(Rules);
    }

    public sealed record ChangeDevices(DeviceSet Devices) : UserCommand
    {
        public override string Action => "change-devices";

        private protected override void WriteTerms(WireWriter writer) => writer.Put(Devices);
    }
}
