namespace VaultGrid.Grains;

/// <summary>An enclave's session key.</summary>
/// <param name="Node">The node.</param>
/// <param name="Statement">What its D key signed.</param>
/// <param name="Certificate">Its device certificate, DER.</param>
/// <param name="Signature">The D key's signature.</param>
[GenerateSerializer, Immutable, Alias("vg.trust.session-key.v1")]
public sealed record SessionKeyReport(
    [property: Id(0)] NodeId Node,
    [property: Id(1)] ReadOnlyMemory<byte> Statement,
    [property: Id(2)] ReadOnlyMemory<byte> Certificate,
    [property: Id(3)] ReadOnlyMemory<byte> Signature
);
