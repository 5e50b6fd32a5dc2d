using VaultGrid.Ceremony.Authorities;
using VaultGrid.Model;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Tests.Authorities;

/// <summary>A directory from a backup lets nobody back in and locks nobody out.</summary>
public sealed class RecoveryTests : IDisposable
{
    private readonly TestGrid _live = new();
    private readonly RoleCertificate _admin;
    private readonly GridAuthorities _backup;

    public RecoveryTests()
    {
        _admin = _live.Issue(CertificateIdentity.Admin(1)).Certificate;
        var (from, to) = (_live.Files["authorities"], _live.Files["backup"]);
        string Copied(string path) => Path.Combine(to, Path.GetRelativePath(from, path));
        foreach (var folder in Directory.GetDirectories(from, "*", SearchOption.AllDirectories))
        {
            Directory.CreateDirectory(Copied(folder));
            foreach (var file in Directory.GetFiles(folder))
                File.Copy(file, Copied(file));
        }

        _backup = GridAuthorities.Open(to, _live.Options, _live.Time).Value;
    }

    public void Dispose()
    {
        _backup.Dispose();
        _live.Dispose();
    }

    [Fact]
    public void A_key_that_was_stolen_after_its_renewal_loses_both_certificates_for_good()
    {
        var renewed = _live.Grid.Renew(_admin, _live.Passphrase).Value.Certificate;
        var otherKey = _live.Issue(_admin.Identity).Certificate;
        var list = _live.Grid.Revoke(renewed, RevocationReason.KeyCompromise, _live.Passphrase).Value;
        CatchUp();

        Assert.Equal(
            [true, true, false],
            new[] { _admin, renewed, otherKey }.Select(certificate => list.Revoked.ContainsKey(certificate.Serial))
        );
        Assert.Equal(RefusalCode.CertificateRevoked, _backup.Renew(_admin, _live.Passphrase).Refusal?.Code);
    }

    [Fact]
    public void A_superseded_certificate_does_not_keep_its_successor_from_being_renewed()
    {
        var renewed = _live.Grid.Renew(_admin, _live.Passphrase).Value.Certificate;
        Assert.Null(_live.Grid.Revoke(_admin, RevocationReason.Superseded, _live.Passphrase).Refusal);
        CatchUp();

        Assert.Null(_backup.Renew(renewed, _live.Passphrase).Refusal);
    }

    [Theory, InlineData(true), InlineData(false)]
    public void What_both_copies_revoked_gets_the_published_date(bool backupFirst)
    {
        foreach (var copy in backupFirst ? new[] { _backup, _live.Grid } : [_live.Grid, _backup])
        {
            Assert.Null(copy.Revoke(_admin, RevocationReason.Unspecified, _live.Passphrase).Refusal);
            _live.Time.Now += TimeSpan.FromHours(1);
        }

        CatchUp();
        AssertNextListsAreTaken();
    }

    [Fact]
    public void A_CA_that_is_younger_than_the_backup_is_named_and_can_be_replaced()
    {
        var lost = _live.Grid.AddCluster(new ClusterId(3), _live.Passphrase).Value.Identity;
        CatchUp();
        Assert.Equal([lost], _backup.MissingAuthorities);

        Assert.Null(_backup.Revoke(lost, RevocationReason.Superseded, _live.Passphrase).Refusal);
        Assert.Null(_backup.AddCluster(new ClusterId(3), _live.Passphrase).Refusal);
        Assert.Empty(_backup.MissingAuthorities);
        AssertNextListsAreTaken();
    }

    private void CatchUp() => Assert.Null(_backup.CatchUp(_live.Grid.Bundle()).Refusal);

    private void AssertNextListsAreTaken()
    {
        Assert.Null(_backup.RefreshLists(_live.Passphrase).Refusal);
        Assert.Null(_live.Grid.Trusted().Value.TryAdd(_backup.Bundle(), _live.Time.GetUtcNow()).Refusal);
    }
}
