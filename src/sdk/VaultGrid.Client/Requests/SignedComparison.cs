namespace VaultGrid.Client;

/// <summary>A client's word that a request pays just what it ordered.</summary>
/// <param name="Certificate">The client's certificate, DER.</param>
/// <param name="Signature">Over the <see cref="ComparisonStatement"/>, in the forms that an approval's has.</param>
public sealed record SignedComparison(ReadOnlyMemory<byte> Certificate, ReadOnlyMemory<byte> Signature);

/// <summary>A comparison that a request has got. It is the grid's word until you verify its certificate and its signature.</summary>
/// <param name="By">The client's identity, such as <c>vaultgrid://client/backend</c>.</param>
/// <param name="Certificate">Its certificate, DER.</param>
/// <param name="Signature">Over the <see cref="ComparisonStatement"/>.</param>
public sealed record ComparisonStatus(string By, ReadOnlyMemory<byte> Certificate, ReadOnlyMemory<byte> Signature);
