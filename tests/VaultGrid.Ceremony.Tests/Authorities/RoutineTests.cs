using VaultGrid.Ceremony.Authorities;
using VaultGrid.Model;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Tests.Authorities;

/// <summary>Whose certificates the routine renews.</summary>
public sealed class RoutineTests : IDisposable
{
    private readonly TestGrid _grid = new();

    [Theory]
    [InlineData(209, Renewal.NotDue)]
    [InlineData(210, Renewal.Due)]
    [InlineData(366, Renewal.Expired)]
    [InlineData(400, Renewal.Expired)]
    [InlineData(1500, Renewal.Expired)]
    public void Certificate_is_due_from_155_days_before_its_end_until_then(int day, Renewal renewal)
    {
        _ = Admin(1);
        Assert.Equal(renewal, Assert.Single(CurrentOn(day)).Renewal);
    }

    [Theory]
    [InlineData(80)]
    [InlineData(92)]
    [InlineData(104)]
    [InlineData(119)]
    public void No_certificate_is_ever_announced_while_visits_keep_the_lists_alive(int interval)
    {
        _ = Admin(1);
        for (var day = interval; day < 3 * 365; day += interval)
        {
            var current = Assert.Single(CurrentOn(day));
            Assert.Equal(ExpiryStage.Later, ValidityPeriod.Of(current.Certificate).StageAt(_grid.Time.Now));
            if (current.Renewal == Renewal.Due)
                _ = Renew(current.Certificate);
        }
    }

    [Fact]
    public void Directory_with_weekly_lists_keeps_them_and_renews_70_days_ahead()
    {
        foreach (var file in Directory.GetFiles(_grid.Files["authorities"], "list-lifetime", SearchOption.AllDirectories))
            File.WriteAllText(file, "1814400\n");
        _ = _grid.Reopen().Value;
        _ = Admin(1);

        Assert.Equal(TimeSpan.FromDays(21), _grid.Grid.MaxVisitInterval);
        Assert.Equal(Renewal.NotDue, Assert.Single(CurrentOn(294)).Renewal);
        Assert.Equal(Renewal.Due, Assert.Single(CurrentOn(295)).Renewal);
    }

    [Fact]
    public void Certificate_that_is_renewed_long_after_its_end_travels_with_its_renewal_for_35_days()
    {
        var old = Admin(1);
        var renewed = Renew(Assert.Single(CurrentOn(600)).Certificate);
        Assert.Equal([new(renewed, old, Renewal.NotDue)], CurrentOn(630));
        Assert.Equal([new(renewed, null, Renewal.NotDue)], CurrentOn(640));
    }

    [Fact]
    public void Certificate_that_was_meant_to_end_is_forgotten_35_days_later()
    {
        var node = NodeId.Parse("1/1");
        _ = Admin(1);
        _grid.Grid.LetLapse(Assert.Single(CurrentOn(0)));
        _ = _grid.CertifyDevice(node);
        var live = _grid.CertifyDevice(node).Certificate;
        Assert.Equal(3, CurrentOn(390).Count);
        Assert.Equal([new(live, null, Renewal.Expired)], CurrentOn(410));
    }

    [Fact]
    public void Renewed_certificate_is_not_due_again()
    {
        var old = Admin(1);
        var renewed = Renew(Assert.Single(CurrentOn(300)).Certificate);
        Assert.Equal([new(renewed, old, Renewal.NotDue)], CurrentOn(307));
    }

    [Theory]
    [InlineData(RevocationReason.Superseded)]
    [InlineData(RevocationReason.AffiliationChanged)]
    public void Key_whose_newest_certificate_is_revoked_is_not_renewed(RevocationReason reason)
    {
        _ = _grid.Grid.Revoke(Renew(Admin(1)), reason, _grid.Passphrase).Value;
        Assert.DoesNotContain(CurrentOn(300), each => each.Renewal == Renewal.Due);
    }

    [Theory]
    [InlineData(RevocationReason.Superseded, 1)]
    [InlineData(RevocationReason.Unspecified, 0)]
    public void Revoked_earlier_certificate_ends_its_key_unless_it_was_superseded(RevocationReason reason, int current)
    {
        var old = Admin(1);
        _grid.Time.Now += TimeSpan.FromDays(1);
        _ = Renew(old);
        Assert.Equal(2 - current, _grid.Grid.Revoke(old, reason, _grid.Passphrase).Value.Revoked.Count);
        Assert.Equal(current, CurrentOn(300).Count(each => each.Previous is null));
    }

    [Fact]
    public void Later_key_replaces_a_nodes_earlier_one_but_no_administrators()
    {
        var node = NodeId.Parse("1/1");
        _ = _grid.CertifyDevice(node);
        RoleCertificate[] current = [Admin(1), Admin(1), _grid.CertifyDevice(node).Certificate];
        Assert.Equal(current, CurrentOn(300).Where(each => each.Renewal == Renewal.Due).Select(each => each.Certificate));
    }

    [Fact]
    public void Nodes_last_key_stays_its_last_in_a_rotation()
    {
        var node = NodeId.Parse("1/1");
        _ = _grid.CertifyDevice(node);
        var live = _grid.CertifyDevice(node).Certificate;
        _ = _grid.Grid.Rotate(CertificateIdentity.ClusterAuthority(node.Cluster), _grid.Passphrase).Value;
        Assert.Equal(live.Key, Assert.Single(CurrentOn(300), each => each.Renewal == Renewal.Due).Certificate.Key);
    }

    [Fact]
    public void Later_key_that_is_revoked_replaces_none()
    {
        var node = NodeId.Parse("1/1");
        var live = _grid.CertifyDevice(node).Certificate;
        _ = _grid.Grid.Revoke(_grid.CertifyDevice(node).Certificate, RevocationReason.Unspecified, _grid.Passphrase).Value;
        Assert.Equal([new(live, null, Renewal.Due)], CurrentOn(300));
    }

    [Fact]
    public void Certificate_lapses_under_the_successor_of_its_CA_too()
    {
        _ = Admin(1);
        _grid.Grid.LetLapse(Assert.Single(CurrentOn(0)));
        _ = _grid.Grid.Rotate(CertificateIdentity.Authority(CertificateRole.AdminCa), _grid.Passphrase).Value;
        Assert.Equal(Renewal.Lapses, Assert.Single(CurrentOn(300)).Renewal);
    }

    [Fact]
    public void Certificate_lapses_until_it_is_renewed_by_hand()
    {
        var certificate = Admin(1);
        _grid.Grid.LetLapse(Assert.Single(CurrentOn(0)));
        _ = _grid.Reopen().Value;
        Assert.Equal(Renewal.Lapses, Assert.Single(CurrentOn(300)).Renewal);
        _ = Renew(certificate);
        Assert.Equal(Renewal.Due, Assert.Single(CurrentOn(600)).Renewal);
    }

    [Fact]
    public void Certificate_that_ends_with_its_CA_is_not_renewed()
    {
        _grid.Time.Now = TestGrid.Start.AddDays(3400);
        _ = Admin(1);
        Assert.Equal(Renewal.EndsWithIssuer, Assert.Single(CurrentOn(3600)).Renewal);
    }

    [Fact]
    public void Nodes_of_a_revoked_cluster_are_not_current()
    {
        _ = _grid.CertifyDevice(NodeId.Parse("2/1"));
        _ = _grid
            .Grid.Revoke(CertificateIdentity.ClusterAuthority(new ClusterId(2)), RevocationReason.CessationOfOperation, _grid.Passphrase)
            .Value;
        Assert.Empty(CurrentOn(300));
    }

    public void Dispose() => _grid.Dispose();

    private RoleCertificate Admin(uint number) => _grid.Issue(CertificateIdentity.Admin(number)).Certificate;

    private RoleCertificate Renew(RoleCertificate certificate) => _grid.Grid.Renew(certificate, _grid.Passphrase).Value.Certificate;

    private IReadOnlyList<CurrentCertificate> CurrentOn(int day)
    {
        _grid.Time.Now = TestGrid.Start.AddDays(day);
        return _grid.Grid.Current();
    }
}
