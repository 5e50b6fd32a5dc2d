namespace VaultGrid.Client;

/// <summary>An administrator's rejection of a request.</summary>
/// <param name="Certificate">The administrator's certificate, DER.</param>
/// <param name="Signature">Over the <see cref="RejectionStatement"/>, in the forms that an approval's has.</param>
/// <param name="Reason">Why: 1 to 200 characters of visible text.</param>
/// <param name="Request">The request's exact bytes, where it may not have been filed.</param>
/// <param name="Document">The document that those bytes name, if any.</param>
public sealed record RequestRejection(
    ReadOnlyMemory<byte> Certificate,
    ReadOnlyMemory<byte> Signature,
    string Reason,
    ReadOnlyMemory<byte>? Request = null,
    ReadOnlyMemory<byte>? Document = null
);

/// <summary>A rejection that a request has got.</summary>
/// <param name="By">The administrator's identity, such as <c>vaultgrid://admin/2</c>.</param>
/// <param name="Reason">Their words. They may look like markup: show them as text.</param>
/// <param name="Time">When the grid got it.</param>
public sealed record RejectionStatus(string By, string Reason, DateTimeOffset Time);
