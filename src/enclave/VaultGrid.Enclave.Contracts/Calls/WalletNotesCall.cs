using VaultGrid.Model.Json;
using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// Has lines of the wallet written into the audit log, where they outlast the silos' database. They are the silo's word: the
/// enclave keeps them in order, and decides nothing by them.
/// </summary>
/// <param name="Lines">At most <see cref="Limit"/>. No line of another call comes between them.</param>
public sealed record WalletNotesCall(IReadOnlyList<JournalLine> Lines) : EnclaveCall<Done>
{
    /// <summary>How many lines a call has at most.</summary>
    public const int Limit = 512;

    /// <inheritdoc/>
    public override EnclaveCallKind Kind => EnclaveCallKind.WalletNotes;

    /// <inheritdoc/>
    public override void Write(WireWriter writer)
    {
        ArgumentNullException.ThrowIfNull(writer);
        writer.List(Lines, (to, line) => to.Text(line.Action).Text(line.Subject).Hash(line.Order));
    }

    /// <inheritdoc/>
    public override Done ReadAnswer(ref WireReader reader) => default;

    /// <summary>Reads the call's body.</summary>
    public static WalletNotesCall Read(ref WireReader reader) => new(reader.List(Limit, ReadLine));

    private static JournalLine ReadLine(ref WireReader reader)
    {
        var line = new JournalLine(reader.Text(AuditActions.Longest), reader.Text(AuditEntry.SubjectLimit), reader.Hash());
        if (!AuditActions.IsName(line.Action) || !line.Action.StartsWith(JournalLine.Area, StringComparison.Ordinal))
            reader.Fail($"a line's action is a name that begins with '{JournalLine.Area}'");
        if (!PlainText.IsPlain(line.Subject))
            reader.Fail("a line's subject can't be shown plainly");
        return line;
    }
}

/// <summary>What one entry of the audit log is to say.</summary>
/// <param name="Action">Begins with <see cref="Area"/>, so that no line passes for the enclave's own word.</param>
/// <param name="Subject">Plain text of at most <see cref="AuditEntry.SubjectLimit"/> bytes.</param>
/// <param name="Order">Stands in the place of the request's hash; zero for none.</param>
public sealed record JournalLine(string Action, string Subject, Hash256 Order = default)
{
    /// <summary>What the actions of all such entries begin with.</summary>
    public const string Area = "wallet.";
}
