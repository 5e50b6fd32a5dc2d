namespace VaultGrid.Node;

/// <summary>
/// Half of a node's part of a key's totals, set aside for a copy. The node keeps it, and gives the same again whenever it is asked for a
/// copy to that account; the recipient takes it once. So a lost answer neither loses nor doubles it.
/// </summary>
/// <param name="Id">The hash of the first instruction that asked for it.</param>
/// <param name="Recipient">Node and account, without a revision.</param>
/// <param name="Allowance">The copy's.</param>
/// <param name="Counts">A <see cref="LimitBook"/> of what the key's totals had counted by then.</param>
internal sealed record Grant(Hash256 Id, Target Recipient, Allowance Allowance, byte[] Counts) : IWired<Grant>
{
    /// <summary>The most of one key: with the original, as many nodes as an instruction names.</summary>
    public const int Limit = Instruction.NodeLimit - 1;

    /// <summary>What an answer has room for beside the longest rules.</summary>
    public const int CountsLimit = 1360;

    /// <summary>Until then an instruction lives under which the recipient may still take it.</summary>
    public DateTimeOffset OpenUntil { get; init; } = DateTimeOffset.UnixEpoch;

    public static Grant Read(ref WireReader reader) =>
        new(reader.Hash(), Target.Read(ref reader), Allowance.Read(ref reader), reader.Bytes(CountsLimit).ToArray())
        {
            OpenUntil = reader.Time(),
        };

    public void Write(WireWriter writer) => writer.Hash(Id).Put(Recipient).Put(Allowance).Bytes(Counts).Time(OpenUntil);
}
