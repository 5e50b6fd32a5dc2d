namespace VaultGrid.Model;

/// <summary>What a request concerns. Each action states its own row; <see cref="RequestSubjects"/> explains the columns.</summary>
/// <remarks>Rows are part of the enclave's footprint, so they hold only data. <see cref="DocumentCheck"/> has the code.</remarks>
internal readonly record struct RequestRow(
    Hash256? Key = null,
    KeyId? NewKey = null,
    HolderSet? NewHolders = null,
    NodeId? Node = null,
    NamedDocument? Document = null
);
