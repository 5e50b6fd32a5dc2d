using VaultGrid.Crypto.Pkcs11;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Ca;

/// <summary><c>--key</c>: a new CA takes a key that is on a token, instead of a new key file.</summary>
internal static class TokenKeyOptions
{
    private static readonly CertificateRole[] Roles =
    [
        CertificateRole.Root,
        CertificateRole.AdminCa,
        CertificateRole.OperatorCa,
        CertificateRole.RelayCa,
        CertificateRole.DeviceCa,
    ];

    public static Option<string?> One() =>
        Inputs.Optional("--key URI", "PKCS#11 URI of the new CA's key on a token, instead of a new key file");

    public static Option<string[]> Several() =>
        Inputs.Repeated(
            "--key CA=URI",
            "A CA's key on a token, instead of a new key file: root, admin-ca, operator-ca, relay-ca, device-ca or cluster-N, '=' and a PKCS#11 URI; once for each"
        );

    /// <summary>The CAs of a new grid, by the names of their folders.</summary>
    public static Dictionary<string, CertificateIdentity> Names(IEnumerable<ClusterId> clusters) =>
        Roles
            .Select(role => (role.Name(), CertificateIdentity.Authority(role)))
            .Concat(clusters.Select(cluster => ($"cluster-{cluster}", CertificateIdentity.ClusterAuthority(cluster))))
            .ToDictionary(StringComparer.Ordinal);

    public static Dictionary<CertificateIdentity, Pkcs11Uri> Read(string? uri, CertificateIdentity authority) =>
        uri is null ? [] : new() { [authority] = Pkcs11Uri.Parse(uri).OrEnd("--key") };

    public static Dictionary<CertificateIdentity, Pkcs11Uri> Read(string[] given, Dictionary<string, CertificateIdentity> names)
    {
        Dictionary<CertificateIdentity, Pkcs11Uri> keys = [];
        foreach (var text in given)
        {
            if (text.Split('=', 2) is not [var name, var uri] || !names.TryGetValue(name, out var authority))
                throw CommandEndedException.Usage(
                    $"--key takes CA=URI, where CA is one of {string.Join(", ", names.Keys.Take(Roles.Length + 3))}"
                );
            if (!keys.TryAdd(authority, Pkcs11Uri.Parse(uri).OrEnd($"--key {name}")))
                throw CommandEndedException.Usage($"--key is given twice for {name}");
        }

        return keys;
    }
}
