using System.Globalization;
using System.Text.RegularExpressions;

namespace VaultGrid.Model.Tee;

/// <summary>One clause of a <see cref="TeeDemand"/>, written <c>KIND:NAME=VALUE</c> (docs/security/tees.md, "Clauses").</summary>
internal sealed partial record TeeClause(TeeKind Kind, string Name, string Value)
{
    public const string Measurement = "measurement";
    public const string Signer = "signer";
    public const string Firmware = "firmware";
    public const string Advisory = "advisory";
    public const string Machine = "machine";
    public const string Platform = "platform";
    public const string Vmpl = "vmpl";
    public const string Adapter = "adapter";
    public const string Root = "root";

    /// <summary>The platform has made sure that no two addresses reach the same memory.</summary>
    public const string AliasChecked = "alias-checked";

    private const string Bytes32 = "0x[0-9a-f]{64}";
    private const string Bytes48 = "0x[0-9a-f]{96}";
    private const string Number = "(0|[1-9][0-9]{0,8})";

    /// <summary>True if it names code that may hold keys.</summary>
    public bool NamesCode => Name is Measurement or Signer;

    /// <summary>The value before its last colon: a signer without its version, or a processor without its level.</summary>
    public string Subject => Value[..Math.Max(0, Value.LastIndexOf(':'))];

    public string Words =>
        (Name, Kind) switch
        {
            (Measurement, TeeKind.Tdx) => $"TDX with MRTD and RTMR 0 to 2 {Value}",
            (Measurement, _) => $"{KindName} with the measurement {Value}",
            (Signer, TeeKind.Snp) => $"SNP with any code that the ID key {Subject} signed, from version {Level} on",
            (Signer, _) => $"SGX with any code of the signer and product {Subject}, from version {Level} on",
            (Firmware, TeeKind.Snp) => $"SNP on {Subject} needs at least the firmware {Level}",
            (Firmware, _) => $"{KindName} needs firmware that is current by Intel's evaluation {Level} or a later one",
            (Advisory, _) => $"{KindName} counts in spite of {Value}",
            (Machine, _) => $"the {KindName} machine {Value}, and no machine that isn't listed",
            (Platform, _) => $"SNP's platform must report '{Value}'",
            (Vmpl, _) => $"SNP's report may be asked for at VMPL {Value}",
            (Adapter, _) => $"{KindName} counts with a store under the adapter '{Value}'",
            _ => $"{KindName} under the root key with the SHA-256 {Hash256.Sha256(Hex.Decode(Value))}",
        };

    public string KindName => Kind.ToString().ToUpperInvariant();

    private string Level => Value[(Value.LastIndexOf(':') + 1)..];

    /// <summary>The clause; null if the text is none.</summary>
    public static TeeClause? Of(string text) =>
        Form().IsMatch(text) && text.IndexOf('=', StringComparison.Ordinal) is var equals
            ? new(Enum.Parse<TeeKind>(text[..3], ignoreCase: true), text[4..equals], text[(equals + 1)..])
            : null;

    /// <summary>True if it is the same as a lowest version or firmware, or higher in some numbers and lower in none.</summary>
    public bool Reaches(TeeClause lowest)
    {
        var (has, needs) = (Level.Split('.'), lowest.Level.Split('.'));
        return (Kind, Name, Subject, has.Length) == (lowest.Kind, lowest.Name, lowest.Subject, needs.Length)
            && has.Zip(needs).All(pair => NumberOf(pair.First) >= NumberOf(pair.Second));
    }

    public override string ToString() => $"{Kind.ToString().ToLowerInvariant()}:{Name}={Value}";

    private static long NumberOf(string text) => long.Parse(text, CultureInfo.InvariantCulture);

    [GeneratedRegex(
        $$"""
            \A(
              snp:measurement={{Bytes48}}
            | tdx:measurement={{Bytes48}}(:{{Bytes48}}){3}
            | sgx:measurement={{Bytes32}}
            | snp:signer={{Bytes48}}:{{Number}}
            | sgx:signer={{Bytes32}}:{{Number}}:{{Number}}
            | snp:firmware=[a-z]{1,16}:{{Number}}(\.{{Number}}){3,4}
            | (tdx|sgx):firmware={{Number}}
            | (tdx|sgx):advisory=INTEL-[A-Z]{2,8}-[0-9]{1,8}
            | snp:machine=0x([0-9a-f]{16}|[0-9a-f]{128})
            | (tdx|sgx):machine=0x[0-9a-f]{32}
            | snp:platform=(alias-checked|ciphertext-hidden|smt-off)
            | snp:vmpl=[0-3]
            | (snp|tdx|sgx):adapter=[a-z0-9]{1,16}
            | (snp|tdx|sgx):root=0x([0-9a-f]{2}){64,1024}
            )\z
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Form();
}
