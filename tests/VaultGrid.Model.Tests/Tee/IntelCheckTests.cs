using VaultGrid.Model.Tee;
using VaultGrid.Testing.Tee;
using static VaultGrid.Model.Tee.TeeFault;
using static VaultGrid.Testing.Tee.MadeQuote;

namespace VaultGrid.Model.Tests.Tee;

/// <summary>For each check of Intel's quotes, one that is well signed and that only this check refuses.</summary>
public sealed class IntelCheckTests
{
    private const string NoLevel = "below every level";
    private const string NotTheQe = "wasn't made by Intel's quoting enclave";

    private static readonly Dictionary<string, (Action<MadeTdx> Spoil, TeeFault? Fault, string Words)> Cases = new()
    {
        ["as made"] = (_ => { }, null, "UpToDate"),
        ["a CA of another root"] = (tdx => tdx.CaCertificate = Stranger.Certify(PckCa, true), Untrusted, "PCK's certificate path"),
        ["a CA that is none"] = (tdx => tdx.CaCertificate = IntelRoot.Certify(PckCa, false), Untrusted, "PCK's certificate path"),
        ["a PCK of another CA"] = (tdx => tdx.PckIssuer = Stranger with { Name = PckCa.Name }, Untrusted, "PCK's certificate path"),
        ["a QE's report that a stranger signed"] = (tdx => tdx.QeSigner = Stranger, Forged, "PCK didn't sign"),
        ["a QE's report of another key"] = (tdx => tdx.Qe[0x140]++, Forged, "another attestation key"),
        ["a QE's report with more data"] = (tdx => tdx.Qe[0x17F]++, Forged, "another attestation key"),
        ["a quote that a stranger signed"] = (tdx => tdx.QuoteSigner = Stranger, Forged, "didn't sign the quote"),
        ["debugging"] = (tdx => tdx.Body[0x78] = 1, Debug, "debug"),
        ["profiling"] = (tdx => tdx.Body[0x78] = 0x10, Debug, "debug"),
        ["exceptions from the host"] = (tdx => tdx.Body[0x7B] = 0, Unsafe, "SEPT_VE_DISABLE"),
        ["migration"] = (tdx => tdx.Body[0x7B] = 0x30, Unsafe, "migrate"),
        ["an expired CA"] = (tdx => tdx.CaCertificate = IntelRoot.Certify(PckCa, true, isExpired: true), Expired, "PCK's CA"),
        ["an expired PCK"] = (tdx => tdx.IsPckExpired = true, Expired, "PCK's certificate"),
        ["a revoked CA"] = (tdx => tdx.RootList = IntelRoot.List(Issuer.Serial), Revoked, "PCK's CA"),
        ["a revoked PCK"] = (tdx => tdx.PckList = PckCa.List(Issuer.Serial), Revoked, "PCK's certificate"),
        ["no list of the root"] = (tdx => tdx.RootList = null, Missing, "PCK's CA"),
        ["no list of the CA"] = (tdx => tdx.PckList = null, Missing, "PCK's certificate"),
        ["a stranger's list"] = (tdx => tdx.RootList = Stranger.List(), Forged, "revocation list"),
        ["an old list"] = (tdx => tdx.PckList = PckCa.List(isExpired: true), Expired, "revocation list"),
        ["no signer of documents"] = (tdx => tdx.SignersCertificate = null, Missing, "TCB Signing"),
        ["a signer of another root"] = (tdx => tdx.SignersCertificate = SignerUnder(Stranger), Untrusted, "signer"),
        ["an expired signer"] = (tdx => tdx.SignersCertificate = SignerUnder(IntelRoot, isExpired: true), Expired, "signer"),
        ["a revoked signer"] = (tdx => tdx.RootList = IntelRoot.List(SignersSerial), Revoked, "signer"),
        ["a stranger's TCB info"] = (tdx => tdx.TcbSigner = Stranger, Forged, "TCB info"),
        ["a stranger's QE identity"] = (tdx => tdx.IdentitySigner = Stranger, Forged, "QE's identity"),
        ["old TCB info"] = (tdx => tdx.Tcb["nextUpdate"] = "2026-05-31T00:00:00Z", Expired, "TCB info"),
        ["a QE identity from the future"] = (tdx => tdx.Identity["issueDate"] = "2026-06-02T00:00:00Z", Expired, "QE's identity"),
        ["SGX's TCB info"] = (tdx => tdx.Tcb["id"] = "SGX", Missing, "TCB info"),
        ["another platform's TCB info"] = (tdx => tdx.Tcb["fmspc"] = "010203040507", Missing, "010203040506"),
        ["another PCE's TCB info"] = (tdx => tdx.Tcb["pceId"] = "0001", Missing, "TCB info"),
        ["SGX's QE identity"] = (tdx => tdx.Identity["id"] = "QE", Missing, "TD_QE"),
        ["another signer's QE"] = (tdx => tdx.Qe[0x80]++, Forged, NotTheQe),
        ["another product as QE"] = (tdx => tdx.Qe[0x100]++, Forged, NotTheQe),
        ["a QE under debug"] = (tdx => tdx.Qe[0x30] |= 2, Forged, NotTheQe),
        ["a QE with other features"] = (tdx => tdx.Qe[0x10]++, Forged, NotTheQe),
        ["an old QE"] = (tdx => tdx.Qe[0x102] = 4, Firmware, "OutOfDate"),
        ["an older QE"] = (tdx => tdx.Qe[0x102] = 3, Firmware, NoLevel),
        ["one old component"] = (tdx => (tdx.Svns[0], tdx.Svns[15]) = (9, 4), Firmware, NoLevel),
        ["an old PCE"] = (tdx => tdx.Svns[16] = 4, Firmware, NoLevel),
        ["one old TDX component"] = (tdx => tdx.Body[2] = 4, Firmware, NoLevel),
        ["an old module"] = (tdx => tdx.Body[0] = 4, Firmware, "OutOfDate"),
        ["an unknown module"] = (tdx => tdx.Body[1] = 2, Firmware, NoLevel),
        ["a first module below the platform's level"] = (tdx => tdx.Body[1] = 0, Firmware, NoLevel),
        ["another signer's module"] = (tdx => tdx.Body[0x40]++, Firmware, NoLevel),
        ["a module with other attributes"] = (tdx => tdx.Body[0x70]++, Firmware, NoLevel),
    };

    public static TheoryData<string> Names => [.. Cases.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void Quote_is_judged_by_its_one_flaw(string name)
    {
        var (tdx, (spoil, fault, words)) = (new MadeTdx(), Cases[name]);
        spoil(tdx);
        var verdict = tdx.Verify();
        Assert.Equal(fault, verdict.Fault);
        Assert.Contains(words, verdict.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void Guest_with_a_service_td_that_cannot_be_migrated_is_accepted()
    {
        var tdx = new MadeTdx();
        tdx.Body[^1] = 1;
        Assert.Null(tdx.Verify().Fault);
    }

    [Theory]
    [InlineData("SWHardeningNeeded", "A B", "A B", true)]
    [InlineData("ConfigurationNeeded", "A", "a", true)]
    [InlineData("ConfigurationAndSWHardeningNeeded", "A B", "A", false)]
    [InlineData("ConfigurationNeeded", "", "", false)]
    [InlineData("OutOfDate", "A", "A", false)]
    [InlineData("Revoked", "A", "A", false)]
    [InlineData("NewStatus", "A", "A", false)]
    public void Accepted_advisories_excuse_only_current_firmware(string status, string advisories, string accepted, bool counts)
    {
        var tdx = new MadeTdx { Accepted = accepted.Split(' ') };
        tdx.Rate(status, advisories.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        var verdict = tdx.Verify();
        Assert.Equal((counts ? null : Firmware, status), (verdict.Fault, verdict.TcbStatus));
    }
}
