using System.Text.RegularExpressions;
using VaultGrid.Testing.Hardware;
using VaultGrid.Testing.Postgres;

namespace VaultGrid.Testing;

/// <summary>Something that tests need and <c>dotnet build</c> doesn't make.</summary>
/// <param name="Name">Its name in the reason of a skip.</param>
/// <param name="Remedy">The command that gets it.</param>
/// <param name="Symptom">A pattern for the errors that its absence causes.</param>
/// <param name="IsPresent">Whether this machine has it.</param>
public sealed record Prerequisite(string Name, string Remedy, string Symptom, bool IsPresent)
{
    private const string Setup = "eng/setup test";

    private const string Programs = """
        aws cc certutil chromium curl gcc groff jarsigner java jq keytool litecoind mke2fs nginx node npm openssl p11tool pg_dump
        pk12util pkcs11-tool psql python3 socat softhsm2-util ssh ssh-keygen sshd swtpm zbarimg
        """;

    /// <summary>Why a test without it is skipped.</summary>
    public string SkipReason => $"missing {Name}: run '{Remedy}'";

    /// <summary>The prerequisite whose absence explains an error. Null if the error names none, or only those that are present.</summary>
    public static Prerequisite? MissingIn(string error) =>
        All().FirstOrDefault(each => !each.IsPresent && Regex.IsMatch(error, each.Symptom));

    private static IEnumerable<Prerequisite> All() =>
        [
            .. Programs.Split(' ', '\n').Select(Program),
            new("PostgreSQL", "eng/setup quick", "PostgreSQL.* not installed", PostgresServer.Programs is not null),
            new("SoftHSM2", Setup, @"libsofthsm2\.so", OperatingSystem.IsLinux() && SoftHsm.Module is not null),
            new("the PKCS#11 headers", Setup, @"pkcs11\.h", Directory.Exists("/usr/include/p11-kit-1")),
            new("the headers of libsrtp2", Setup, @"srtp\.h", Directory.Exists("/usr/include/srtp2")),
            InCheckout("eng/anvil/node_modules", "eng/setup chain", "needs Foundry's anvil|@foundry-rs/anvil"),
            InCheckout("tests/node_modules", Setup, "Cannot find (package|module) '[^./]|(?<!anvil|hardhat|typescript)/node_modules"),
            InCheckout("src/sdk/typescript/node_modules", Setup, "tsc: not found"),
            InCheckout("bin/vaultgrid", "make build", "bin/vaultgrid: No such file"),
            InCheckout("bin/libvaultgrid-pkcs11.so", "make build", @"libvaultgrid-pkcs11\.so"),
        ];

    // The symptoms are those of .NET, a shell, env or timeout, and Node.js.
    private static Prerequisite Program(string name) =>
        new(
            name,
            Setup,
            $@"start process '(\S*/)?{name}'|[ /'‘]{name}['’]?: ((command )?not found|No such file)|command -v {name}\b| {name} ENOENT",
            Tools.Has(name) || File.Exists($"/usr/sbin/{name}")
        );

    private static Prerequisite InCheckout(string path, string remedy, string symptom) =>
        new(path, remedy, symptom, Path.Exists(Repository.PathOf(path)));
}
