using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using CertificateRequest = System.Security.Cryptography.X509Certificates.CertificateRequest;
using PublicKey = System.Security.Cryptography.X509Certificates.PublicKey;

namespace VaultGrid.Agent.Tests.Pkcs11;

/// <summary>One agent with a socket, and a key of each kind, for all tests of PKCS#11.</summary>
internal sealed class TokenSite
{
    public static readonly string Module = Repository.PathOf("bin", "libvaultgrid-pkcs11.so");

    private static Task<TokenSite>? _only;

    public required AgentProcess Agent { get; init; }

    public required string Socket { get; init; }

    /// <summary>The PEM file of the CA that certified <see cref="Shared"/> and <see cref="Rsa"/> for localhost.</summary>
    public required string Authority { get; init; }

    /// <summary>A P-256 key in shares on the three nodes of cluster 1.</summary>
    public required AgentKey Shared { get; init; }

    /// <summary>A P-256 Domain, whose signatures are cheap.</summary>
    public required AgentKey P256 { get; init; }

    public required AgentKey Rsa { get; init; }

    public required AgentKey Ed25519 { get; init; }

    public required AgentKey Secp256k1 { get; init; }

    public static Task<TokenSite> OfAsync(AgentGrid grid) => _only ??= CreateAsync(grid);

    public static async ValueTask EndAsync()
    {
        if (_only is { IsCompletedSuccessfully: true } site)
            await (await site).Agent.DisposeAsync();
    }

    public static async Task<AgentKey> KeyAsync(AgentGrid grid, Task<KeyReference> created) =>
        await grid.Core.Keys.FindAsync((await created).ToString(), Cancel).Must();

    /// <summary>Runs a bash script in a new folder, with the module in $MODULE; returns all that it printed.</summary>
    public async Task<string> RunAsync(string script, params string[] variables)
    {
        var folder = Directory.CreateDirectory(Path.Combine(Path.GetDirectoryName(Socket)!, Path.GetRandomFileName())).FullName;
        string[] environment = [$"MODULE={Module}", $"VAULTGRID_AGENT={Socket}", $"CA={Authority}", $"REPOSITORY={Repository.Root}"];
        string[] shell = ["timeout", "300", "bash", "-euo", "pipefail", "-c", $"exec 2>&1\nPATH=$PATH:/usr/sbin\n{script}"];
        var result = await Command.RunAsync("env", [.. environment, .. variables, .. shell], folder);
        Assert.True(result.ExitCode == 0, $"exit {result.ExitCode}\n{result.Output}\nThe agent's log:\n{Agent.Log}");
        return result.Output;
    }

    private static async Task<TokenSite> CreateAsync(AgentGrid grid)
    {
        Assert.True(File.Exists(Module), $"{Module} is missing: run eng/pkcs11-module");
        var folder = Directory.CreateDirectory(Path.Combine(grid.Folder, "pkcs11")).FullName;
        var shared = await KeyAsync(
            grid,
            grid.ShareAsync(grid.Permitting("p11-web", [SigningAlgorithm.EcdsaP256], "m"), KeyKind.EcdsaP256)
        );
        var rsa = await KeyAsync(grid, grid.DomainAsync(MasterKeyKind.Rsa2048));
        var socket = Path.Combine(folder, "agent.sock");
        var site = new TokenSite
        {
            Socket = socket,
            Authority = Certify(grid, folder, shared, rsa),
            Shared = shared,
            Rsa = rsa,
            P256 = await KeyAsync(grid, grid.DomainAsync(MasterKeyKind.EcdsaP256)),
            Secp256k1 = await KeyAsync(grid, grid.DomainAsync(MasterKeyKind.EcdsaSecp256k1)),
            Ed25519 = await KeyAsync(
                grid,
                grid.ShareAsync(grid.Permitting("p11-edwards", [SigningAlgorithm.Ed25519], "m"), KeyKind.Ed25519)
            ),
            Agent = await grid.StartAgentAsync("--socket", socket),
        };
        await site.Agent.WaitForLogAsync($"offering {site.Ed25519.Name}");
        return site;
    }

    private static string Certify(AgentGrid grid, string folder, params AgentKey[] keys)
    {
        var (from, until) = (DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddYears(1));
        using var authorityKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var own = new CertificateRequest("CN=PKCS11 test CA", authorityKey, HashAlgorithmName.SHA256);
        own.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        using var authority = own.CreateSelfSigned(from, until);

        foreach (var key in keys)
        {
            var publicKey = PublicKey.CreateFromSubjectPublicKeyInfo(key.SubjectPublicKeyInfo.Span, out _);
            var request = new CertificateRequest(new X500DistinguishedName($"CN={key.Name}"), publicKey, HashAlgorithmName.SHA256);
            var names = new SubjectAlternativeNameBuilder();
            names.AddIpAddress(System.Net.IPAddress.Loopback);
            request.CertificateExtensions.Add(names.Build());
            var signer = X509SignatureGenerator.CreateForECDsa(authorityKey);
            using var leaf = request.Create(authority.SubjectName, signer, from, until, [1, .. key.Id.ToByteArray()]);
            File.WriteAllText(
                Path.Combine(grid.CertificatesFolder, $"{key.Name}.pem"),
                $"{leaf.ExportCertificatePem()}\n{authority.ExportCertificatePem()}\n"
            );
        }

        var file = Path.Combine(folder, "ca.pem");
        File.WriteAllText(file, authority.ExportCertificatePem());
        return file;
    }
}
