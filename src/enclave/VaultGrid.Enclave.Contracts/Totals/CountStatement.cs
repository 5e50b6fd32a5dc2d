using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>What a holder counts of a key's totals. What it has noted is a promise that holds however late it is shown.</summary>
/// <param name="Node">The holder.</param>
/// <param name="Circle">Names the key, its version and its holders; zero for a dealt key, whose nodes count alone.</param>
/// <param name="Holders">Who counts together.</param>
/// <param name="Signers">How many of them count each signature; of a dealt key, how many clusters.</param>
/// <param name="Time">The holder's time.</param>
/// <param name="Totals">The totals that were asked for, as far as its policy has them.</param>
/// <param name="Wishes">The wishes that were asked for, as far as it has them.</param>
public sealed record CountStatement(
    NodeId Node,
    Hash256 Circle,
    IReadOnlyList<NodeId> Holders,
    byte Signers,
    DateTimeOffset Time,
    IReadOnlyList<TotalCount> Totals,
    IReadOnlyList<PaymentWish> Wishes
)
{
    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/counts\0"u8;

    /// <summary>The count of one total; null where the statement has none.</summary>
    public TotalCount? Find(Hash256 total) => Totals.FirstOrDefault(count => count.Name == total);

    /// <summary>True where these are one statement of each other holder, about the same key, version and holders.</summary>
    public bool IsCompletedBy(IReadOnlyList<CountStatement> others)
    {
        ArgumentNullException.ThrowIfNull(others);
        return Circle != default
            && others.Count == Holders.Count - 1
            && others.All(other => other.Circle == Circle)
            && others.Select(other => other.Node).Append(Node).ToHashSet().SetEquals(Holders);
    }

    /// <summary>The bytes that the device key signs.</summary>
    public byte[] ToBytes() =>
        new WireWriter()
            .Fixed(Tag)
            .Node(Node)
            .Hash(Circle)
            .List(Holders, (to, holder) => to.Node(holder))
            .U8(Signers)
            .Time(Time)
            .List(Totals, TotalCount.Write)
            .List(Wishes, PaymentWish.Write)
            .ToArray();

    /// <summary>Reads what <see cref="ToBytes"/> wrote; <c>input.malformed</c>.</summary>
    public static Outcome<CountStatement> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        reader.Tag(Tag);
        var statement = new CountStatement(
            reader.NodeId(),
            reader.Hash(),
            reader.List(CountCall.MaxHolders, (ref WireReader from) => from.NodeId()),
            reader.U8(),
            LimitTimes.ReadTime(ref reader),
            reader.List(CountCall.MaxTotals, TotalCount.Read),
            reader.List(CountCall.MaxWishes, PaymentWish.Read)
        );
        if (statement.Signers == 0 || statement.Totals.DistinctBy(count => count.Name).Count() != statement.Totals.Count)
            reader.Fail("no signers, or a total that stands twice");
        return reader.End("a statement of counts", out var refusal) ? statement : refusal;
    }
}
