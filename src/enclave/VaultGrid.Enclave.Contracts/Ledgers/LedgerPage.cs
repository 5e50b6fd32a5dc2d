using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>How a caller's position fits a holder's ledger.</summary>
public enum LedgerFit
{
    /// <summary>The ledger has no such position: it is another file, or one that went back. Nothing was stored.</summary>
    Contradicted = 0,

    /// <summary>Notes follow the position. Nothing was stored.</summary>
    Behind = 1,

    /// <summary>It was the end, and the call's notes are on disk.</summary>
    AtEnd = 2,
}

/// <summary>The answer to an <see cref="AppendLedgerCall"/>. All that it tells of is on disk.</summary>
/// <param name="Fit">How the caller's position fits.</param>
/// <param name="Notes">The first notes that follow it, if it is behind.</param>
/// <param name="Next">The position for the next call: behind the notes that were stored or shown, or the start if contradicted.</param>
/// <param name="End">Where the ledger ends now.</param>
public sealed record LedgerPage(LedgerFit Fit, IReadOnlyList<ReadOnlyMemory<byte>> Notes, LedgerPosition Next, LedgerPosition End)
{
    /// <summary>Writes an answer.</summary>
    public static void Write(WireWriter writer, LedgerPage page)
    {
        ArgumentNullException.ThrowIfNull(writer);
        ArgumentNullException.ThrowIfNull(page);
        writer.U8((byte)page.Fit);
        AppendLedgerCall.WriteNotes(writer, page.Notes);
        LedgerPosition.Write(writer, page.Next);
        LedgerPosition.Write(writer, page.End);
    }

    /// <summary>Reads an answer.</summary>
    public static LedgerPage Read(ref WireReader reader)
    {
        var fit = (LedgerFit)reader.U8();
        if (!Enum.IsDefined(fit))
            reader.Fail("a position is contradicted, behind or at the end");
        return new(fit, AppendLedgerCall.ReadNotes(ref reader), LedgerPosition.Read(ref reader), LedgerPosition.Read(ref reader));
    }
}
