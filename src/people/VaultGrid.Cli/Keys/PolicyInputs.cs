using System.Collections.Immutable;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Cli.Keys;

/// <summary>How a policy is given on the command line.</summary>
internal static class PolicyInputs
{
    public const string EthereumPaths = "m/44'/60'/*'/0/*";

    public static IEnumerable<string> AlgorithmNames => Enum.GetValues<SigningAlgorithm>().Select(algorithm => algorithm.Name());

    public static Option<int> Quorum() => Inputs.Required<int>("--quorum M", "How many administrators must approve");

    public static Option<string[]> Admins() =>
        Inputs.Required<string[]>("--admin FILE", "Certificate of an administrator; given once for each");

    public static Option<string?> Rules() =>
        Inputs.Optional("--rules FILE", "What the key may do with what it signs: a file of rules, one a line (docs/build/rules.md)");

    public static Option<string[]> TokenNames() =>
        Inputs.Repeated(
            "--token-name TOKEN",
            "A token that approvers see by name, as 'eip155:1/0x… SYMBOL DECIMALS'; given once for each, or 'none'"
        );

    public static ImmutableArray<Token> ReadTokenNames(string[] texts) =>
        texts is ["none"]
            ? []
            :
            [
                .. texts
                    .Select(text =>
                        PolicyToken.Understand(text).OrEnd("--token-name").Token
                        ?? throw CommandEndedException.Usage("--token-name names a token's contract: a chain's coin needs no name")
                    )
                    .OrderBy(token => token.ToString(), StringComparer.Ordinal),
            ];

    public static ImmutableArray<PolicyAdmin> ReadAdmins(string[] files) =>
        [
            .. files
                .Select(file => (File: file, Certificate: CertificateFile.Read(file)))
                .Select(entry =>
                    entry.Certificate.Role == CertificateRole.Admin
                        ? PolicyAdmin.Of(entry.Certificate)
                        : throw CommandEndedException.Refused(
                            new Refusal(
                                RefusalCode.CertificateRole,
                                $"{entry.File} is the certificate of {entry.Certificate.Identity}, not of an administrator"
                            )
                        )
                )
                .OrderBy(admin => admin.Identity, StringComparer.Ordinal),
        ];

    public static ImmutableArray<SigningAlgorithm> ReadAlgorithms(string[] names) =>
        [
            .. names.Select(name =>
                SigningAlgorithms.TryParse(name, out var algorithm)
                    ? algorithm
                    : throw CommandEndedException.Usage($"'{name}' is not an algorithm: {string.Join(", ", AlgorithmNames)}")
            ),
        ];

    public static ImmutableArray<PathPattern> ReadPaths(string[] patterns) =>
        [
            .. patterns.Select(text =>
                PathPattern.TryParse(Inputs.PathText(text), out var pattern)
                    ? pattern
                    : throw CommandEndedException.Usage($"'{text}' is not a path pattern, such as m/44'/60'/*'/0/*")
            ),
        ];

    /// <summary>The administrators' first policy, checked.</summary>
    public static KeyPolicy FirstAdmins(int quorum, ImmutableArray<PolicyAdmin> admins, ImmutableArray<AdminName> names) =>
        Checked(
            new KeyPolicy
            {
                KeyId = KeyId.Provisioning,
                Number = 1,
                Predecessor = null,
                Quorum = quorum,
                Admins = admins,
                Names = names,
                Algorithms = [],
                Paths = [],
            }
        );

    /// <summary>The passkeys of those who stay with the same key: a number with another key may be another person.</summary>
    public static PasskeyRules? KeptPasskeys(KeyPolicy before, ImmutableArray<PolicyAdmin> admins) =>
        before.Passkeys?.For(
            before.Passkeys.Keys.Where(passkey => before.Admins.Intersect(admins).Any(admin => admin.Identity == passkey.Holder.Identity))
        );

    /// <summary>The policy as everyone else will read it.</summary>
    public static KeyPolicy Checked(KeyPolicy policy) => policy.CheckSize().Then(_ => KeyPolicy.Parse(policy.ToUtf8())).OrEnd();
}
