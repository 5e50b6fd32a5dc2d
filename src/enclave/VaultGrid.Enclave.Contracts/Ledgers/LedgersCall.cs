using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Asks which ledgers a holder has, and where they end.</summary>
/// <param name="After">The last name of the page before; empty for the first page.</param>
public sealed record LedgersCall(string After = "") : EnclaveCall<LedgerList>
{
    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.Ledgers;

    /// <inheritdoc/>
    public override void Write(WireWriter writer)
    {
        ArgumentNullException.ThrowIfNull(writer);
        writer.Text(After);
    }

    /// <inheritdoc/>
    public override LedgerList ReadAnswer(ref WireReader reader) => LedgerList.Read(ref reader);

    /// <summary>Reads the call's body.</summary>
    public static LedgersCall Read(ref WireReader reader) => new(reader.Text(AppendLedgerCall.MaxName));
}

/// <summary>A holder's ledger.</summary>
/// <param name="Ledger">Its name.</param>
/// <param name="End">Null if its file is damaged. Reading the ledger then tells the way out.</param>
public sealed record LedgerEnd(string Ledger, LedgerPosition? End);

/// <summary>A page of a holder's ledgers.</summary>
/// <param name="Ledgers">In the ordinal order of their names.</param>
/// <param name="HasMore">True if another page follows.</param>
public sealed record LedgerList(IReadOnlyList<LedgerEnd> Ledgers, bool HasMore)
{
    /// <summary>The most ledgers in a page.</summary>
    public const int MaxLedgers = 1024;

    /// <summary>Writes an answer.</summary>
    public static void Write(WireWriter writer, LedgerList list)
    {
        ArgumentNullException.ThrowIfNull(writer);
        ArgumentNullException.ThrowIfNull(list);
        writer.List(list.Ledgers, WriteEnd).Flag(list.HasMore);
    }

    /// <summary>Reads an answer.</summary>
    public static LedgerList Read(ref WireReader reader) => new(reader.List(MaxLedgers, ReadEnd), reader.Flag());

    private static void WriteEnd(WireWriter writer, LedgerEnd ledger)
    {
        writer.Text(ledger.Ledger).Flag(ledger.End is not null);
        if (ledger.End is { } end)
            LedgerPosition.Write(writer, end);
    }

    private static LedgerEnd ReadEnd(ref WireReader reader) =>
        new(reader.Text(AppendLedgerCall.MaxName), reader.Flag() ? LedgerPosition.Read(ref reader) : null);
}
