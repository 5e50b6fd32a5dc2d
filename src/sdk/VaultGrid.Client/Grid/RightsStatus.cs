namespace VaultGrid.Client;

/// <summary>Who may see and do what, as far as the caller is told.</summary>
/// <param name="State">
/// <c>open</c>: every client may do everything. <c>closed</c>: nobody has rights yet. <c>founded</c>: who set the grid up has them.
/// <c>approved</c>: administrators have said who has.
/// </param>
/// <param name="Grants">The caller's own grants, as lines of the document.</param>
/// <param name="Number">The number of the approved document in force; 0 for none.</param>
/// <param name="Rights">Its hash: what the next <c>change-rights</c> request replaces.</param>
/// <param name="Cluster">The cluster whose administrators approve that request; null while the grid has none.</param>
/// <param name="Document">The document (<see cref="Model.Rights.GridRights"/>), for who sees the whole grid.</param>
public sealed record RightsStatus(
    string State,
    IReadOnlyList<string> Grants,
    ulong Number,
    Hash256? Rights = null,
    ClusterId? Cluster = null,
    ReadOnlyMemory<byte>? Document = null
);
