using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using VaultGrid.Ceremony.Authorities;
using VaultGrid.Model;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Tests.Authorities;

public sealed class RotationTests : IDisposable
{
    private static readonly CertificateIdentity Root = CertificateIdentity.Authority(CertificateRole.Root);
    private static readonly CertificateIdentity AdminCa = CertificateIdentity.Authority(CertificateRole.AdminCa);
    private static readonly CertificateIdentity DeviceCa = CertificateIdentity.Authority(CertificateRole.DeviceCa);

    private readonly TestGrid _ca = new();
    private readonly RoleCertificate _admin;

    public RotationTests() => _admin = _ca.Issue(CertificateIdentity.Admin(1)).Certificate;

    public void Dispose() => _ca.Dispose();

    [Fact]
    public void Old_and_new_certificate_count_until_the_rotation_is_finished()
    {
        File.Delete(KeyOf("admin-ca"));
        var renewed = Assert.Single(Rotate(AdminCa).Certificates).Certificate;
        Assert.Equal(_admin.Key, renewed.Key);
        Assert.Equal((null, null), (Verdict(_admin), Verdict(renewed)));

        Finish(AdminCa);
        Assert.Null(_ca.Reopen().Refusal);
        Assert.Equal((RefusalCode.CertificateRevoked, null), (Verdict(_admin), Verdict(renewed)));
    }

    [Fact]
    public void Root_is_rotated_without_any_old_key_after_it_has_expired()
    {
        foreach (var key in Directory.GetFiles(_ca.Files["authorities"], "key.pem", SearchOption.AllDirectories))
            File.Delete(key);
        _ca.Time.Now += TimeSpan.FromDays(7400);

        Assert.Equal(7, Rotate(Root).Successors.Count);
        Finish(Root);
        Assert.Null(Verdict(_ca.Grid.Renew(_admin, _ca.Passphrase).Value.Certificate));
    }

    [Fact]
    public void Revoked_and_expired_certificates_are_not_issued_again()
    {
        _ca.Time.Now += TimeSpan.FromDays(366);
        _ = _ca.Issue(CertificateIdentity.Admin(2));
        _ = _ca.Grid.Revoke(_ca.Issue(CertificateIdentity.Admin(3)).Certificate, RevocationReason.Unspecified, _ca.Passphrase).Value;
        Assert.Equal([CertificateIdentity.Admin(2)], Rotate(AdminCa).Certificates.Select(issued => issued.Certificate.Identity));
    }

    [Fact]
    public void Repeated_rotation_makes_no_third_CA_and_no_further_certificate()
    {
        var (first, again) = (Rotate(AdminCa), Rotate(AdminCa));
        Assert.Equal(first.Successors, again.Successors);
        Assert.Equal(first.Certificates, again.Certificates);
        Assert.Equal((false, true), (first.IsRepeated, again.IsRepeated));
    }

    [Fact]
    public void Interrupted_rotation_cannot_be_finished_until_it_is_repeated()
    {
        _ = Rotate(DeviceCa);
        Directory.Delete(Path.Combine(_ca.Files["authorities"], "cluster-2.2"), recursive: true);
        Assert.Null(_ca.Reopen().Refusal);
        Assert.Equal(RefusalCode.StateConflict, _ca.Grid.FinishRotation(DeviceCa, _ca.Passphrase).Refusal?.Code);

        Assert.Equal(["device-ca.2", "cluster-1.2", "cluster-2.2"], Rotate(DeviceCa).Successors.Select(successor => successor.Folder));
        Finish(DeviceCa);
        Assert.Equal(RefusalCode.StateConflict, _ca.Grid.FinishRotation(DeviceCa, _ca.Passphrase).Refusal?.Code);
    }

    [Fact]
    public void Revocation_during_a_rotation_covers_both_certificates_under_one_list_number()
    {
        var renewed = Rotate(AdminCa).Certificates[0].Certificate;
        var list = _ca.Grid.Revoke(_admin.Identity, RevocationReason.Unspecified, _ca.Passphrase).Value;
        Assert.Equal((RefusalCode.CertificateRevoked, RefusalCode.CertificateRevoked), (Verdict(_admin), Verdict(renewed)));
        Assert.Equal(list.Number, _ca.Grid.Trusted().Value.ListNumber(CertificateRole.AdminCa, null, _ca.Time.GetUtcNow()));
    }

    [Fact]
    public void Lost_key_of_the_old_CA_holds_up_no_list_but_fails_a_revocation()
    {
        _ = Rotate(AdminCa);
        File.Delete(KeyOf("admin-ca"));
        Assert.Null(_ca.Grid.RefreshLists(_ca.Passphrase).Refusal);
        Assert.Equal(AdminCa, Assert.Single(_ca.Grid.PredecessorsBehind).Identity);
        Assert.Contains(
            "until its rotation is finished",
            _ca.Grid.Revoke(_admin.Identity, RevocationReason.Unspecified, _ca.Passphrase).Refusal?.Detail,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Certificate_from_the_thief_of_the_old_CA_is_not_renewed()
    {
        var ledger = Path.Combine(_ca.Files["authorities"], "admin-ca", "ledger");
        var before = File.ReadAllText(ledger);
        var forged = _ca.Issue(CertificateIdentity.Admin(9)).Certificate;
        File.WriteAllText(ledger, before);
        Assert.Null(_ca.Reopen().Refusal);

        Assert.Single(Rotate(AdminCa).Certificates);
        Assert.Equal(RefusalCode.CertificateUntrusted, _ca.Grid.Renew(forged, _ca.Passphrase).Refusal?.Code);
    }

    [Fact]
    public void Certificate_from_the_thief_is_not_renewed_under_the_serial_number_of_a_real_one()
    {
        using var stolen = StolenKey("admin-ca");
        using var own = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var real = X509CertificateLoader.LoadCertificate(_admin.Der.Span);
        var request = new CertificateRequest(real.SubjectName, own, HashAlgorithmName.SHA256);
        foreach (var extension in real.Extensions)
            request.CertificateExtensions.Add(extension);
        var signer = X509SignatureGenerator.CreateForECDsa(stolen);
        using var forged = request.Create(real.IssuerName, signer, _admin.NotBefore, _admin.NotAfter, real.SerialNumberBytes.Span);

        _ = Rotate(AdminCa);
        Finish(AdminCa);

        Assert.Equal(
            RefusalCode.CertificateUntrusted,
            _ca.Grid.Renew(RoleCertificate.Parse(forged.RawData).Value, _ca.Passphrase).Refusal?.Code
        );
        Assert.Null(_ca.Grid.Renew(_admin, _ca.Passphrase).Refusal);
    }

    [Fact]
    public void Catching_up_takes_no_list_from_the_thief_of_a_CA_that_has_ended()
    {
        using var stolen = StolenKey("admin-ca");
        using var old = X509CertificateLoader.LoadCertificate(_ca.Grid.Trusted().Value.IssuerOf(_admin)!.Der.Span);
        var builder = new CertificateRevocationListBuilder();
        builder.AddEntry(Convert.FromHexString(_admin.Serial.ToString()), TestGrid.Start, X509RevocationReason.KeyCompromise);
        var forged = builder.Build(
            old.SubjectName,
            X509SignatureGenerator.CreateForECDsa(stolen),
            long.MaxValue,
            TestGrid.Start.AddDays(7),
            HashAlgorithmName.SHA256,
            X509AuthorityKeyIdentifierExtension.CreateFromCertificate(old, includeKeyIdentifier: true, includeIssuerAndSerial: false),
            TestGrid.Start
        );
        var renewed = Rotate(AdminCa).Certificates[0].Certificate;
        Finish(AdminCa);

        var published = _ca.Grid.Trusted().Value.ToBundle();
        Assert.Empty(_ca.Grid.CatchUp(published with { Lists = published.Lists.Add(forged) }).Value);
        Assert.Null(_ca.Grid.Renew(renewed, _ca.Passphrase).Refusal);
    }

    [Fact]
    public void Rotation_that_left_somebody_out_cannot_be_finished_until_it_is_repeated()
    {
        _ = Rotate(AdminCa);
        var ledger = Path.Combine(_ca.Files["authorities"], "admin-ca.2", "ledger");
        File.WriteAllLines(
            ledger,
            [.. File.ReadLines(ledger).Where(line => !line.Contains(_admin.Identity.Uri, StringComparison.Ordinal))]
        );
        Assert.Null(_ca.Reopen().Refusal);
        Assert.Equal(RefusalCode.StateConflict, _ca.Grid.FinishRotation(AdminCa, _ca.Passphrase).Refusal?.Code);

        _ = Rotate(AdminCa);
        Finish(AdminCa);
    }

    [Fact]
    public void Node_without_all_roots_is_not_certified()
    {
        _ = Rotate(Root);
        var node = NodeId.Parse("1/1");
        var refusal = _ca.Grid.CertifyDevice(TestGrid.Request(node, TestGrid.Rsa), node, TestGrid.Pins, _ca.Passphrase).Refusal;
        Assert.Contains("needs all 2 Roots", refusal?.Detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Bundle_of_one_generation_has_one_CA_of_each_identity(bool newest)
    {
        var renewed = Rotate(Root).Certificates[0].Certificate;
        var set = TrustedAuthorities.Of(_ca.Grid.BundleOfOneGeneration(newest), _ca.Time.GetUtcNow()).Value;
        Assert.Equal(7, set.Authorities.Length);
        Assert.Null(ChainVerifier.Verify(newest ? renewed : _admin, CertificateRole.Admin, set, _ca.Time.GetUtcNow()).Refusal);
    }

    private string KeyOf(string folder) => Path.Combine(_ca.Files["authorities"], folder, "key.pem");

    private ECDsa StolenKey(string folder)
    {
        var key = ECDsa.Create();
        key.ImportFromEncryptedPem(File.ReadAllText(KeyOf(folder)), "correct horse");
        return key;
    }

    private Rotation Rotate(CertificateIdentity authority) => _ca.Grid.Rotate(authority, _ca.Passphrase).Value;

    private void Finish(CertificateIdentity authority) => Assert.Null(_ca.Grid.FinishRotation(authority, _ca.Passphrase).Refusal);

    private RefusalCode? Verdict(RoleCertificate leaf) =>
        ChainVerifier.Verify(leaf, leaf.Role, _ca.Grid.Trusted().Value, _ca.Time.GetUtcNow()).Refusal?.Code;
}
