using VaultGrid.Grains.Expiries;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Tests.Expiries;

public sealed class ExpiryOutlookTests
{
    [Theory]
    [InlineData(99, "'vaultgrid ca routine' on the CA machine")]
    [InlineData(101, "'vaultgrid ca routine --renew-expired' on the CA machine")]
    public void Remedy_names_the_routine_that_renews_the_certificate_on_that_day(int day, string command)
    {
        var grid = new TestGrid(DateTimeOffset.UnixEpoch.AddYears(56));
        var trusted = TrustedAuthorities.Of(AuthorityBundle.Parse(grid.Bundle()).Value, grid.Start).Value;
        var admin = new ForgedCertificate(CertificateIdentity.Admin(1), grid.AdminCa, grid.Start) { NotAfter = grid.Start.AddDays(100) };
        var register = CertificateRegister.Of([]).Learn([admin.Parsed], areInUse: true, trusted, grid.Start);

        var all = new ExpiryOutlook(trusted, hasOtherSites: false, grid.Start.AddDays(day)).Of(register, [], []);
        Assert.Contains(command, all.Single(each => each.Owner == admin.Parsed.Identity.Uri).Remedy, StringComparison.Ordinal);
    }
}
