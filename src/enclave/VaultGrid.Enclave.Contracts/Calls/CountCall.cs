using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Asks for a holder's signed <see cref="CountStatement"/>, after it has taken its step with those of the others.</summary>
/// <remarks>Refuses <c>key.unknown</c>, and <c>session.mismatch</c> for statements that aren't those of all other holders.</remarks>
/// <param name="Key">The key hash.</param>
/// <param name="Totals">The names of the totals.</param>
/// <param name="Tickets">The wishes to make room for, the most urgent first.</param>
/// <param name="Others">The statements of all other holders; none to read and change nothing.</param>
public sealed record CountCall(
    Hash256 Key,
    IReadOnlyList<Hash256> Totals,
    IReadOnlyList<Hash256> Tickets,
    IReadOnlyList<SignedStatement> Others
) : EnclaveCall<SignedStatement>
{
    /// <summary>The most totals in one call.</summary>
    public const int MaxTotals = 64;

    /// <summary>The most wishes in one call.</summary>
    public const int MaxWishes = 64;

    internal const int MaxHolders = byte.MaxValue;

    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.Count;

    /// <inheritdoc/>
    public override void Write(WireWriter writer)
    {
        ArgumentNullException.ThrowIfNull(writer);
        writer
            .Hash(Key)
            .List(Totals, (to, name) => to.Hash(name))
            .List(Tickets, (to, ticket) => to.Hash(ticket))
            .List(Others, SignedStatement.Write);
    }

    /// <inheritdoc/>
    public override SignedStatement ReadAnswer(ref WireReader reader) => SignedStatement.Read(ref reader);

    /// <summary>Reads the call's body.</summary>
    public static CountCall Read(ref WireReader reader) =>
        new(
            reader.Hash(),
            reader.List(MaxTotals, (ref WireReader from) => from.Hash()),
            reader.List(MaxWishes, (ref WireReader from) => from.Hash()),
            reader.List(MaxHolders, SignedStatement.Read)
        );
}
