using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>What a client checks of a Domain before it trusts a secret to it, by its own copy of the CAs.</summary>
/// <remarks>
/// Lineages are verified from their first Trust by enclaves, and by <c>vaultgrid domain verify</c>. Here a Domain is taken with the Trust
/// in it: a quorum of certified Trust operators must have signed that Trust, its nodes must be certified and have signed their wrap keys,
/// and one of them must have sealed Trust and Domain. A Bootstrap Trust has no Trust operators: the administrators' approvals in it are
/// verified by enclaves.
/// </remarks>
public static class DomainAssurance
{
    /// <summary>Checks a Domain. <c>domain.*</c>, <c>trust.*</c>, <c>certificate.*</c>, <c>revocations.*</c>.</summary>
    /// <param name="domain">The Domain.</param>
    /// <param name="authorities">The client's CAs and lists.</param>
    public static Outcome<Done> Check(Domain domain, TrustedAuthorities authorities)
    {
        ArgumentNullException.ThrowIfNull(domain);
        if (!domain.Check(authorities).Is(out _, out var refusal))
            return refusal;
        var (trust, body) = (domain.Trust, domain.Trust.Body);
        if (trust.Seal is not { } seal)
            return new Refusal(RefusalCode.TrustSignature, "no node has sealed the Domain's Trust");
        if (
            body.IndexOf(seal.Signatory) < 0
            || !seal.Certificate.Key.VerifiesStatement(HsmSeal.ForTrust(trust.Hash, seal.Time), seal.Signature.Span)
        )
            return new Refusal(RefusalCode.TrustSignature, $"the seal of {seal.Signatory} is not over the Domain's Trust");

        foreach (var hsm in body.Hsms)
        {
            if (!ChainVerifier.VerifyAsOf(hsm.Certificate, CertificateRole.Device, authorities, seal.Time).Is(out _, out refusal))
                return refusal;
            if (!hsm.IsSigned(body.Id))
                return new Refusal(
                    RefusalCode.TrustSignature,
                    $"the wrap key of {hsm.Signatory} is not signed by its device key for this lineage"
                );
        }

        return CheckQuorum(trust, seal, authorities);
    }

    /// <summary>Checks that a new Domain is the one that was asked for.</summary>
    internal static Outcome<Domain> CheckMade(Domain made, DomainParameters.Create asked)
    {
        var keys = made.Keys;

        // Under an earlier revision's list, somebody else may use the same master key.
        var isFirstList = keys.Users is null || keys.Revision == 1;
        return
            isFirstList
            && (keys.First, keys.Trust, keys.Current.Kind, keys.Owner) == (asked.First, asked.Trust, asked.Kind, asked.Owner)
            && Equals(keys.Users, asked.Users)
            ? made
            : new Refusal(RefusalCode.DomainInvalid, $"the grid answered with another Domain {keys.Id} than the one that was asked for");
    }

    /// <summary>Checks that a revision is the rotation that was asked for.</summary>
    internal static Outcome<Domain> CheckRotated(Domain next, Domain before, DomainParameters.Rotate asked)
    {
        if (!DomainRules.CheckSuccession(before.Keys, next.Keys).Is(out _, out var refusal))
            return refusal;
        var hasNewMaster = next.Keys.Current.Version > before.Keys.Current.Version;
        return
            (next.Keys.Trust, hasNewMaster) == (asked.Trust, asked.NewMaster) && Equals(next.Keys.Users, asked.Users ?? before.Keys.Users)
            ? next
            : new Refusal(
                RefusalCode.DomainInvalid,
                $"the grid answered with another rotation of Domain {next.Keys.Id} than was asked for"
            );
    }

    private static Outcome<Done> CheckQuorum(Trust trust, HsmSeal seal, TrustedAuthorities authorities)
    {
        var statement = OperatorSignature.Statement(trust.Hash);
        var signed = 0;
        foreach (var signature in trust.Signatures.Where(each => trust.Body.Operators.Any(own => Signatory.Of(own) == each.Signatory)))
        {
            if (
                !ChainVerifier
                    .VerifyAsOf(signature.Certificate, CertificateRole.Operator, authorities, seal.Time)
                    .Is(out _, out var refusal)
            )
                return refusal;
            if (!signature.Certificate.Key.VerifiesStatement(statement, signature.Bytes.Span))
                return new Refusal(RefusalCode.TrustSignature, $"the signature of {signature.Signatory} is not over this Trust");
            signed++;
        }

        return signed >= trust.Body.Quorum
            ? default(Done)
            : new Refusal(
                RefusalCode.TrustQuorum,
                $"{signed} Trust operators have signed the Domain's Trust; {trust.Body.Quorum} are needed"
            );
    }
}
