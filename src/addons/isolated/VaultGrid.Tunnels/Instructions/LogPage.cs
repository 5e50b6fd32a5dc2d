namespace VaultGrid.Tunnels;

/// <summary>An account's entries of a node's audit log, newest first. The <c>Step</c> of each is the number of the one before.</summary>
/// <param name="Entries">Those that the node found and verified.</param>
/// <param name="Next">The number of the account's entry before them; 0 for none.</param>
/// <param name="IsCut">True where the node no longer has that entry.</param>
public sealed record LogPage(IReadOnlyList<AuditEntry> Entries, ulong Next, bool IsCut) : IWired<LogPage>
{
    /// <summary>The most entries.</summary>
    public const int Limit = 32;

    /// <summary>What the subject of each of an account's entries begins with.</summary>
    public static string LabelOf(Hash256 account) => $"[{account.ToString()[..18]}]";

    /// <summary>True where the entries are the account's, begin with the one asked for (0: any), and each names the next.</summary>
    public bool Continues(Hash256 account, ulong from) =>
        Entries.All(entry => entry.Step < entry.Number && entry.Subject.StartsWith(LabelOf(account), StringComparison.Ordinal))
        && Entries
            .Select(entry => entry.Number)
            .Append(Next)
            .Zip(Entries.Select(entry => entry.Step).Prepend(from))
            .Skip(from == 0 ? 1 : 0)
            .All(link => link.First == link.Second);

    public static LogPage Read(ref WireReader reader) =>
        new(reader.List(Limit, (ref from) => from.Valid(AuditEntry.Parse(from.Bytes(AuditEntry.Largest)))), reader.U64(), reader.Flag());

    public void Write(WireWriter writer) => writer.List(Entries, (to, entry) => to.Bytes(entry.ToBytes())).U64(Next).Flag(IsCut);
}
