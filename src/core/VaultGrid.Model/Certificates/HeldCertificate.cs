namespace VaultGrid.Model.Certificates;

/// <summary>Somebody's certificate as a file has it, with the CAs that stand before or behind it.</summary>
/// <param name="Certificate">The first that is no CA's; in a file of CAs alone, the first.</param>
/// <param name="Others">The other certificates, DER, unchecked.</param>
public sealed record HeldCertificate(RoleCertificate Certificate, IReadOnlyList<ReadOnlyMemory<byte>> Others)
{
    /// <summary>
    /// Finds it: <c>input.malformed</c> where there is none, and the refusals of <see cref="CredentialFile.Certificates"/> and
    /// <see cref="RoleCertificate.Parse"/>.
    /// </summary>
    public static Outcome<HeldCertificate> In(CredentialFile file)
    {
        ArgumentNullException.ThrowIfNull(file);
        if (!file.Certificates().Is(out var all, out var refusal))
            return refusal;
        if (all.Count == 0)
            return file.Named(new Refusal(RefusalCode.InputMalformed, "it holds no certificate in PEM, DER or PKCS#12"));
        var place = Math.Max(0, all.FindIndex(der => RoleCertificate.Parse(der.Span).Is(out var one, out _) && !one.Role.IsAuthority()));
        if (!RoleCertificate.Parse(all[place].Span).Is(out var certificate, out refusal))
            return file.Named(refusal);
        all.RemoveAt(place);
        return new HeldCertificate(certificate, all);
    }
}
