using System.Security.Cryptography;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Tests;

/// <summary>What a client of the SDK needs from a <see cref="TestGrid"/>.</summary>
internal static class TestClients
{
    public static KnownAuthorities Known(this TestGrid admins) =>
        new(TrustedAuthorities.Of(AuthorityBundle.Parse(admins.Bundle()).Value, TestClock.Now).Value);

    public static ForgedCertificate NewClient(this TestGrid admins, string name) =>
        admins.Leaf(admins.RelayCa, CertificateIdentity.Client(name).Value);

    public static TlsIdentity ToIdentity(this ForgedCertificate client) =>
        TlsIdentity.FromPem(PemEncoding.WriteString("CERTIFICATE", client.Der), client.Key.ExportPkcs8PrivateKeyPem(), []).Value;
}
