using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Signing;

/// <summary>The signature that one job is to give, over all its tries.</summary>
internal interface IExpectedSignature
{
    /// <summary>Begins, on another thread, what the verification can do while the signers work. Called many times.</summary>
    void Precompute() { }

    /// <summary>Makes the signature of the signers' results, and verifies it.</summary>
    /// <param name="results">At least one packet.</param>
    /// <returns>The signature, or <c>enclave.fault</c>.</returns>
    Task<Outcome<SessionSignature>> CombineAsync(IReadOnlyList<SessionPacket> results);
}

/// <summary>
/// A signature whose shares an enclave can check one by one (<see cref="AggregateCall"/>), so that a bad one names its signer.
/// </summary>
internal interface IExpectedAggregate : IExpectedSignature
{
    /// <summary>True if an enclave's aggregate is the signature that was asked for.</summary>
    bool Accepts(SessionSignature signature);
}

/// <summary>A signature of any algorithm.</summary>
/// <param name="Bytes">The signature, as the algorithm's verifiers take it.</param>
/// <param name="PublicKey">The key that it verifies under: of the account and tweak that signed.</param>
internal sealed record SessionSignature(ReadOnlyMemory<byte> Bytes, ReadOnlyMemory<byte> PublicKey)
{
    /// <summary>For ECDSA, the signature with its digest, recovery id and signed transaction.</summary>
    public SignatureReport? Ecdsa { get; init; }

    /// <summary>The signer's packet, signed by its device key, where one signer delivers the whole signature.</summary>
    public ReadOnlyMemory<byte> Statement { get; init; }

    /// <summary>The refusal of results that give no valid signature.</summary>
    public static Refusal Invalid(string why) => new(RefusalCode.EnclaveFault, $"the signers' result is no signature of this key: {why}");
}
