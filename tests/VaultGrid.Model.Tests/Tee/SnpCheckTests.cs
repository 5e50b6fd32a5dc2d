using System.Security.Cryptography;
using VaultGrid.Model.Tee;
using VaultGrid.Testing.Tee;
using static VaultGrid.Model.Tee.TeeFault;

namespace VaultGrid.Model.Tests.Tee;

/// <summary>For each check of an SNP report, one that is well signed and that only this check refuses.</summary>
public sealed class SnpCheckTests
{
    private static readonly Dictionary<string, (Action<MadeSnp> Spoil, TeeFault? Fault, string Words)> Cases = new()
    {
        ["as made"] = (_ => { }, null, "VCEK signed"),
        ["a masked chip"] = (snp => snp.Report.AsSpan(0x1A0, 64).Clear(), null, "VCEK signed"),
        ["a list without the ASK"] = (snp => snp.List = MadeSnp.Ark.List([8]), null, "VCEK signed"),
        ["a root that comes with it"] = (snp => snp.Root = MadeSnp.Stranger, Untrusted, "none of AMD's roots"),
        ["an issuer that is no CA"] = (snp => snp.IsAuthority = false, Missing, "ASK"),
        ["an expired ASK"] = (snp => snp.IsAskExpired = true, Expired, "ASK"),
        ["an expired VCEK"] = (snp => snp.IsVcekExpired = true, Expired, "VCEK"),
        ["a revoked ASK"] = (snp => snp.List = MadeSnp.Ark.List(Issuer.Serial), Revoked, "ASK"),
        ["a stranger's list"] = (snp => snp.List = MadeSnp.Stranger.List(), Forged, "revocation list"),
        ["an old list"] = (snp => snp.List = MadeSnp.Ark.List(isExpired: true), Expired, "revocation list"),
        ["a VCEK that passes for a VLEK"] = (snp => snp.Report[0x48] = 4, Forged, "ASVK"),
        ["a VLEK that passes for a VCEK"] = (snp => snp.Intermediate = MadeSnp.Ask with { Name = "SEV-VLEK-Test" }, Forged, "ASK"),
        ["a newer boot loader"] = (snp => snp.Report[0x180]++, Forged, "boot loader"),
        ["a newer TEE"] = (snp => snp.Report[0x181]++, Forged, "TEE"),
        ["a newer SNP"] = (snp => snp.Report[0x186]++, Forged, "SNP"),
        ["newer microcode"] = (snp => snp.Report[0x187]++, Forged, "microcode"),
        ["another chip"] = (snp => snp.Report[0x1DF]++, Forged, "chips"),
        ["asked for by the host"] = (snp => snp.Report.AsSpan(0x30, 4).Fill(0xFF), Unsafe, "host"),
        ["debugging"] = (snp => snp.Report[10] = 8, Debug, "debug"),
        ["a migration agent"] = (snp => snp.Report[10] = 4, Unsafe, "migration"),
    };

    public static TheoryData<string> Names => [.. Cases.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void Report_is_judged_by_its_one_flaw(string name)
    {
        var (snp, (spoil, fault, words)) = (new MadeSnp(), Cases[name]);
        spoil(snp);
        var verdict = snp.Verify();
        Assert.Equal(fault, verdict.Fault);
        Assert.Contains(words, verdict.Detail, StringComparison.Ordinal);
    }

    // The host's own certificates come first, and it may never renew them.
    [Fact]
    public void Expired_certificates_do_not_hide_their_renewals()
    {
        var (snp, old) = (new MadeSnp(), new MadeSnp { IsAskExpired = true, IsVcekExpired = true });
        var verifier = Issuer.Verifier(
            new TeeRoots([MadeSnp.Ark.Key.ExportSubjectPublicKeyInfo()], default),
            [.. old.Chain(), .. snp.Chain()]
        );

        Assert.Null(verifier.Verify(TeeEvidence.Parse(snp.Signed()).Value).Fault);
    }

    [Fact]
    public void Azure_claims_count_only_if_the_paravisor_had_them_signed()
    {
        var (snp, key) = (new MadeSnp(), (RSA)MadeSnp.Stranger.Key);
        var azure = snp.AsAzure(key);
        Assert.Null(snp.Verify(azure).Fault);
        Assert.Equal(Enumerable.Repeat((byte)0xAA, 64), TeeEvidence.Parse(azure).Value.Data.ToArray());

        azure[^3] = (byte)'B';
        Assert.Equal(Forged, snp.Verify(azure).Fault);

        snp.Report[0x30] = 2;
        Assert.Equal(Unsafe, snp.Verify(snp.AsAzure(key)).Fault);
    }

    [Fact]
    public void What_a_vTPM_key_signed_is_no_quote_unless_the_TPM_made_it()
    {
        var key = (RSA)MadeSnp.Stranger.Key;
        var azure = (AzureReport)TeeEvidence.Parse(new MadeSnp().AsAzure(key)).Value;
        Assert.Null(azure.VerifyQuote("any"u8, key.SignData("any"u8, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)));
    }
}
