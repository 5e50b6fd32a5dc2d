using System.Security.Cryptography;
using VaultGrid.Ceremony.Authorities;
using VaultGrid.Ceremony.Keys;
using VaultGrid.Model.Certificates;

namespace VaultGrid.LocalGrid;

/// <content>The ceremony of a grid that goes on: everybody is who they were.</content>
public sealed partial class LocalCeremony
{
    internal static LocalCeremony Reopen(string directory, SitePlace? site, TimeProvider time)
    {
        var ceremony = Open(directory, site, time);
        ceremony.Admins = [.. Enumerable.Range(1, AdminsIn(directory)).Select(number => ceremony.ReadAdmin((uint)number))];
        ceremony.AdminsPolicy = ReadPolicy(directory);
        return ceremony;
    }

    internal static string PolicyIn(string directory) => Path.Combine(directory, "admins.json");

    internal static KeyPolicy ReadPolicy(string directory) =>
        Steps.Done(KeyPolicy.Parse(File.ReadAllBytes(PolicyIn(directory))), $"the policy in {PolicyIn(directory)}");

    internal static int AdminsIn(string directory) => ReadPolicy(directory).Admins.Length;

    /// <summary>Refuses a grid whose certificates have expired: its relay would fail to start, with the cause deep in its log.</summary>
    internal void RequireValidCertificates()
    {
        var client = Steps.Done(RoleCertificate.ParsePem(File.ReadAllText(ClientCertificateFile)), ClientCertificateFile);
        if (client.NotAfter < _time.GetUtcNow())
            throw new LocalGridException(
                $"{ClientCertificateFile} expired on {client.NotAfter:yyyy-MM-dd}, and a development grid renews no certificates: "
                    + "start a new grid in another directory"
            );
    }

    /// <summary>Writes the next revocation lists where the present ones have lived half their life.</summary>
    internal void RenewLists()
    {
        if (!AreDue(Trusted()))
            return;
        _ = With(authorities =>
        {
            // Another site may have renewed them since.
            if (AreDue(authorities.Trusted().Value))
                _ = Steps.Done(authorities.RefreshLists(_passphrase), "renewing the revocation lists");
            return default(Done);
        });
        WriteBundle();
    }

    private bool AreDue(TrustedAuthorities trusted)
    {
        var soon = _time.GetUtcNow() + (Terms.ListValidity / 2);
        return !trusted.Authorities.All(ca => trusted.EndedSince(ca) is not null || trusted.ListOf(ca)?.NextUpdate > soon);
    }

    private static LocalCeremony Open(string directory, SitePlace? site, TimeProvider time)
    {
        using var authorities = Steps.Done(GridAuthorities.Open(Path.Combine(directory, "ca"), Terms, time), "opening the CAs");
        return new LocalCeremony(directory, authorities, time, ReadPassphrase(PassphraseIn(directory)), site);
    }

    private static string PassphraseIn(string directory) => Path.Combine(directory, "passphrase");

    private static (string Certificate, string Key) AdminIn(string directory, uint number) =>
        (Path.Combine(directory, $"admin-{number}.pem"), Path.Combine(directory, $"admin-{number}.key"));

    private static SecretBytes ReadPassphrase(string file)
    {
        var text = File.ReadAllBytes(file);
        try
        {
            return SecretBytes.Take(text.AsSpan().TrimEnd("\r\n"u8));
        }
        finally
        {
            CryptographicOperations.ZeroMemory(text);
        }
    }

    private LocalAdmin ReadAdmin(uint number)
    {
        var (certificateFile, keyFile) = AdminIn(Directory, number);
        var certificate = Steps.Done(RoleCertificate.ParsePem(File.ReadAllText(certificateFile)), certificateFile);
        return new LocalAdmin(certificate, Steps.Done(SigningKeyFile.Read(keyFile, _passphrase), keyFile), certificateFile, keyFile);
    }
}
