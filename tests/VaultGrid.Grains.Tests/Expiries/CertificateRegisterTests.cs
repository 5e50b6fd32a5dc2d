using VaultGrid.Grains.Expiries;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Tests.Expiries;

public sealed class CertificateRegisterTests
{
    private readonly TestGrid _grid = new(DateTimeOffset.UnixEpoch.AddYears(56));

    private TrustedAuthorities Trusted => field ??= TrustedAuthorities.Of(AuthorityBundle.Parse(_grid.Bundle()).Value, _grid.Start).Value;

    [Fact]
    public void Full_register_drops_the_certificate_that_ends_last()
    {
        var (early, late) = (Admin(daysLeft: 100), Admin(daysLeft: 300));
        var between = new CertificateHolder(Admin(daysLeft: 200));
        var others = Enumerable.Range(1, CertificateRegister.Limit - 1).Select(number => Hash256.Sha256(BitConverter.GetBytes(number)));
        var register = new CertificateRegister(others.ToImmutableDictionary(key => key, _ => between));

        var holders = register.Learn([late, early], areInUse: false, Trusted, _grid.Start).Holders;
        Assert.Equal(
            (CertificateRegister.Limit, true, false),
            (holders.Count, holders.ContainsKey(early.Key.Hash), holders.ContainsKey(late.Key.Hash))
        );
    }

    [Fact]
    public void Certificate_that_is_known_changes_nothing()
    {
        var certificate = Admin(daysLeft: 100);
        var register = CertificateRegister.Of([]).Learn([certificate], areInUse: true, Trusted, _grid.Start);
        Assert.Equal(register, register.Learn([certificate], areInUse: true, Trusted, _grid.Start));
    }

    [Fact]
    public void Old_certificate_that_a_second_instance_uses_is_announced_until_two_days_after_its_last_use()
    {
        var (old, renewed, now) = (Admin(daysLeft: 100), Admin(daysLeft: 400), _grid.Start.AddDays(70));
        var holder = new CertificateHolder(old).Issued(renewed).Seen(renewed, now);
        Assert.Null(holder.Seen(old, now.AddMinutes(1)).Previous);

        holder = holder.Seen(old, now.AddDays(1)).Seen(renewed, now.AddDays(2));
        Assert.Equal(old, holder.Pruned(_ => true, now.AddDays(3)).Previous);
        Assert.Null(holder.Pruned(_ => true, now.AddDays(4)).Previous);
    }

    private RoleCertificate Admin(int daysLeft) =>
        new ForgedCertificate(CertificateIdentity.Admin(1), _grid.AdminCa, _grid.Start) { NotAfter = _grid.Start.AddDays(daysLeft) }.Parsed;
}
