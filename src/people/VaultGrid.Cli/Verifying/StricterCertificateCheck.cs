using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Verifying;

/// <summary>Options with which <c>verify certificate</c> demands more than a path to the root.</summary>
internal abstract class StricterCertificateCheck : OptionGroup
{
    public abstract bool IsAskedFor(Invocation run);

    /// <summary>Replaces the ordinary check, so it must verify the path too.</summary>
    public abstract Task<Report> VerifyAsync(Invocation run, RoleCertificate certificate, TrustedAuthorities trusted);
}
