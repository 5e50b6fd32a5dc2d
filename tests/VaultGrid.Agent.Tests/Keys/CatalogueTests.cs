using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using VaultGrid.Model.Certificates;
using CertificateRequest = System.Security.Cryptography.X509Certificates.CertificateRequest;

namespace VaultGrid.Agent.Tests;

public sealed class CatalogueTests(AgentGrid grid)
{
    private static readonly SigningAlgorithm[] Digests = [SigningAlgorithm.EcdsaSecp256k1];

    [Fact]
    public async Task New_changed_and_deleted_keys_are_noticed_and_an_unchanged_list_stays()
    {
        var keys = grid.Core.Keys;
        var before = await keys.RefreshAsync(Cancel).Must();
        Assert.Same(before, await keys.RefreshAsync(Cancel).Must());

        var reference = await grid.CopyAsync(grid.Attended("catalogue-life", Digests, "m/0"));
        var born = await keys.FindAsync("catalogue-life", Cancel).Must();
        Assert.Equal(KeyOperations.None, born.OwnCalls);
        Assert.Same(born, await keys.FindAsync(born.Id, Cancel).Must());

        await grid.ChangePolicyAsync(reference, policy =>
            policy with
            {
                Permissions = [KeyGrant.For(grid.Desk.Certificate, KeyOperations.Sign)],
            }
        );
        var changed = (await keys.RefreshAsync(Cancel).Must()).Named("catalogue-life")!;
        Assert.Equal((born.Id, KeyOperations.Sign), (changed.Id, changed.OwnCalls));

        await grid.DeleteAsync(reference);
        Assert.Null((await keys.RefreshAsync(Cancel).Must()).Named("catalogue-life"));
        Refused(RefusalCode.KeyUnknown, await keys.FindAsync(born.Id, Cancel));
    }

    [Fact]
    public async Task Name_of_two_keys_goes_to_neither_unless_an_offer_gives_it()
    {
        var policy = grid.Attended("catalogue-twin", Digests, "m/0");
        var (first, second) = (await grid.CopyAsync(policy, 1), await grid.CopyAsync(policy, 2));

        var detail = Refused(RefusalCode.InputMalformed, await grid.Core.Keys.FindAsync("catalogue-twin", Cancel));
        await using var core = grid.NewCore(settings => settings with { Offers = [new(second, KeyId.Parse("web"))] });

        Assert.Contains("1/catalogue-twin, 2/catalogue-twin", detail, StringComparison.Ordinal);
        var offered = Assert.Single((await core.Keys.ListAsync(Cancel).Must()).All);
        Assert.Equal(("web", (await grid.Core.Keys.FindAsync("2/catalogue-twin", Cancel).Must()).Id), (offered.Name, offered.Id));
        Refused(RefusalCode.KeyUnknown, await core.Keys.FindAsync(first.ToString(), Cancel));
    }

    [Fact]
    public async Task Label_of_a_key_that_does_not_open_gives_the_reason()
    {
        var reference = await grid.CopyAsync(grid.Attended("catalogue-shut", Digests, "m/0"));
        var busy = new Refusal(RefusalCode.GridOverloaded, "for now");
        var relay = Interposed.Answering<IVaultGrid, KeyStatus>(grid.Client, nameof(IVaultGrid.GetKeyAsync), _ => busy);
        await using var core = grid.NewCore(settings => settings with { Offers = [new(reference, KeyId.Parse("web"))] }, relay);

        Refused(busy.Code, await core.Keys.FindAsync("web", Cancel));
        Refused(RefusalCode.KeyUnknown, await core.Keys.FindAsync("mail", Cancel));
    }

    [Fact]
    public async Task Domain_that_stops_listing_the_client_is_withdrawn()
    {
        var reference = (KeyReference.OfDomain)await grid.DomainAsync(MasterKeyKind.EcdsaP256);
        var key = await grid.Core.Keys.FindAsync(reference.ToString(), Cancel).Must();
        var users = DomainUsers.Of(new DomainUser(grid.Desk.Certificate.Key.Hash, DomainOperations.Rotate)).Value;
        var pinning = new DomainClient(grid.Client.Trusts, grid.Desk, new(grid.Local.Ceremony.Trusted()), TimeProvider.System)
        {
            Verifier = grid.Core.Verifier,
        };

        _ = await pinning.RotateAsync(await pinning.GetAsync(reference.Id, Cancel).Must(), newMaster: true, 0, users, Cancel).Must();

        Assert.Null((await grid.Core.Keys.RefreshAsync(Cancel).Must()).WithId(key.Id));
        await grid.DeleteAsync(reference);
    }

    [Fact]
    public async Task Grid_that_is_down_at_the_start_or_later_is_waited_for()
    {
        var reference = await grid.DomainAsync(MasterKeyKind.Ed25519);
        using var cable = new Cable(grid.Local.Address);
        using var client = VaultGridClient
            .Create(new() { Address = cable.Address, Retries = 0 }, grid.Desk, new(grid.Local.Ceremony.Trusted()), TimeProvider.System)
            .Value;
        await using var core = grid.NewCore(settings => settings with { Offers = [new(reference)] }, client);
        var input = new SignInput(SigningAlgorithm.Ed25519, new byte[3]);
        Refused(RefusalCode.GridUnavailable, await core.Keys.ListAsync(Cancel));
        Refused(RefusalCode.GridUnavailable, await core.Keys.FindAsync(reference.ToString(), Cancel));

        // Nobody asks for a new listing: the catalogue tries again by itself.
        cable.Plug();
        await Wait.UntilAsync("keys are listed", async () => (await core.Keys.ListAsync(Cancel)).Refusal is null);
        var list = await core.Keys.ListAsync(Cancel).Must();

        cable.Pull();
        await Wait.UntilAsync("a refresh is refused", async () => (await core.Keys.RefreshAsync(Cancel)).Refusal is not null);
        Assert.Same(list, await core.Keys.ListAsync(Cancel).Must());
        Refused(RefusalCode.GridUnavailable, await core.SignAsync(list.All[0], input, "", Cancel));

        cable.Plug();
        _ = await core.SignAsync(list.All[0], input, "", Cancel).Signed();
    }

    [Fact]
    public async Task Key_gets_the_chain_of_its_certificate_that_expires_last()
    {
        var (reference, folder, log) = (await grid.DomainAsync(MasterKeyKind.EcdsaP256), grid.NewFolder(), new ConcurrentQueue<string>());
        await using var core = grid.NewCore(
            settings => settings with { Offers = [new(reference)], CertificatesDirectory = folder },
            log: log.Enqueue
        );
        var key = Assert.Single((await core.Keys.ListAsync(Cancel).Must()).All);
        Assert.Empty(key.Certificates);
        using var caKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var now = DateTimeOffset.UtcNow;
        using var ca = new CertificateRequest("CN=ca", caKey, HashAlgorithmName.SHA256).CreateSelfSigned(now, now.AddDays(9));
        var publicKey = System.Security.Cryptography.X509Certificates.PublicKey.CreateFromSubjectPublicKeyInfo(
            key.SubjectPublicKeyInfo.Span,
            out _
        );
        byte[] Issue(string file, int days)
        {
            using var leaf = new CertificateRequest(new X500DistinguishedName("CN=web"), publicKey, HashAlgorithmName.SHA256).Create(
                ca.SubjectName,
                X509SignatureGenerator.CreateForECDsa(caKey),
                now,
                now.AddDays(days),
                [(byte)days]
            );
            File.WriteAllLines(Path.Combine(folder, file), [leaf.ExportCertificatePem(), ca.ExportCertificatePem()]);
            return leaf.RawData;
        }

        var (_, latest, _) = (Issue("a.pem", 1), Issue("b.crt", 3), Issue("c.pem", 2));
        await File.WriteAllTextAsync(Path.Combine(folder, "junk.pem"), "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n");
        var list = await core.Keys.RefreshAsync(Cancel).Must();

        Assert.Equal([latest, ca.RawData], list.All[0].Certificates.Select(der => der.ToArray()));
        Assert.Same(list, await core.Keys.RefreshAsync(Cancel).Must());
        Assert.Single(log, line => line.Contains("junk.pem is left out", StringComparison.Ordinal));
    }
}
