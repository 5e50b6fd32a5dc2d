using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// Stores notes in a ledger if the caller knows its end, and otherwise shows what the caller has missed. The enclave understands no note.
/// </summary>
/// <remarks>If the call gets no answer, the ledger may have all of its notes, the first few, or none.</remarks>
/// <param name="Ledger">See <see cref="IsName"/>. A ledger that was never written is empty.</param>
/// <param name="At">Where the caller believes that the ledger ends.</param>
/// <param name="Notes">None to only read. See <see cref="FirstPage"/>.</param>
public sealed record AppendLedgerCall(string Ledger, LedgerPosition At, IReadOnlyList<ReadOnlyMemory<byte>> Notes) : EnclaveCall<LedgerPage>
{
    /// <summary>The longest name of a ledger.</summary>
    public const int MaxName = 128;

    /// <summary>The longest note, in bytes.</summary>
    public const int MaxNoteBytes = 3 * 1024 * 1024;

    /// <summary>The most notes in a call or an answer.</summary>
    public const int MaxNotes = 1024;

    // The note that crosses this size is a page's last, and still fits the frame.
    private const int PageBytes = 512 * 1024;

    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.AppendLedger;

    /// <summary>True for up to <see cref="MaxName"/> ASCII letters, digits, dots, hyphens and underscores.</summary>
    public static bool IsName(string name) =>
        name is { Length: > 0 and <= MaxName } && name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '.' or '-' or '_');

    /// <summary>As many of the first notes as fit one call or answer. It enumerates no further.</summary>
    public static IReadOnlyList<ReadOnlyMemory<byte>> FirstPage(IEnumerable<ReadOnlyMemory<byte>> notes)
    {
        ArgumentNullException.ThrowIfNull(notes);
        var page = new List<ReadOnlyMemory<byte>>();
        var bytes = 0;
        foreach (var note in notes)
        {
            page.Add(note);
            bytes += note.Length;
            if (page.Count == MaxNotes || bytes >= PageBytes)
                break;
        }

        return page;
    }

    /// <inheritdoc/>
    public override void Write(WireWriter writer)
    {
        ArgumentNullException.ThrowIfNull(writer);
        LedgerPosition.Write(writer.Text(Ledger), At);
        WriteNotes(writer, Notes);
    }

    /// <inheritdoc/>
    public override LedgerPage ReadAnswer(ref WireReader reader) => LedgerPage.Read(ref reader);

    /// <summary>Reads the call's body.</summary>
    public static AppendLedgerCall Read(ref WireReader reader)
    {
        var ledger = reader.Text(MaxName);
        if (!IsName(ledger))
            reader.Fail("a ledger's name has letters, digits, '.', '-' and '_'");
        return new(ledger, LedgerPosition.Read(ref reader), ReadNotes(ref reader));
    }

    internal static void WriteNotes(WireWriter writer, IReadOnlyList<ReadOnlyMemory<byte>> notes) =>
        writer.List(notes, static (to, note) => to.Bytes(note.Span));

    internal static IReadOnlyList<ReadOnlyMemory<byte>> ReadNotes(ref WireReader reader) =>
        reader.List(MaxNotes, static (ref WireReader from) => from.Memory(MaxNoteBytes));
}
