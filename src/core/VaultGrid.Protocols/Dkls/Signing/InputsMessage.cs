using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols.Dkls;

/// <summary>The body of round 3: view ‖ salt ‖ R_i ‖ X_i ‖ γ1 ‖ γ2 ‖ ψ ‖ Γ1 ‖ Γ2.</summary>
/// <param name="View">The hash of all that the signers must agree on.</param>
/// <param name="Salt">Opens the commitment of round 1.</param>
/// <param name="Nonce">k_i as an input: R_i, γ1 and Γ1.</param>
/// <param name="Key">x_i as an input: X_i, γ2 and Γ2.</param>
/// <param name="Psi">ψ = φ_i − β.</param>
internal sealed record InputsMessage(Hash256 View, Hash256 Salt, MaskedInput Nonce, MaskedInput Key, PublicScalar Psi)
{
    /// <summary>Reads a body; null if it has not the form of one.</summary>
    public static InputsMessage? From(PrimeGroup group, ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var (view, salt) = (reader.Hash(), reader.Hash());
        var (nonce, key) = (reader.Element(group), reader.Element(group));
        var (gamma1, gamma2, psi) = (reader.Scalar(group), reader.Scalar(group), reader.Scalar(group));
        var (share1, share2) = (reader.Element(group), reader.Element(group));
        return reader.AtEnd ? new(view, salt, new(nonce, gamma1, share1), new(key, gamma2, share2), psi) : null;
    }

    public byte[] ToBytes() =>
        new WireWriter()
            .Hash(View)
            .Hash(Salt)
            .Element(Nonce.Point)
            .Element(Key.Point)
            .Scalar(Nonce.Offset)
            .Scalar(Key.Offset)
            .Scalar(Psi)
            .Element(Nonce.Share)
            .Element(Key.Share)
            .ToArray();
}

/// <summary>Alice's true input a of a multiplication that ran on a random α_e.</summary>
/// <param name="Point">a·G.</param>
/// <param name="Offset">γ_e = a − α_e.</param>
/// <param name="Share">Γ_e = t_e·G.</param>
internal sealed record MaskedInput(GroupElement Point, PublicScalar Offset, GroupElement Share);
