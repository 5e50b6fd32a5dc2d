using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Backups;

/// <summary><c>--recovery-key</c>: an administrator's piece of a backup is encrypted to another key than their own.</summary>
internal sealed class RecoveryKeyOption : OptionGroup
{
    public Option<string[]> Option { get; } =
        Inputs.Repeated(
            "--recovery-key ADMIN=KEY",
            "For an administrator whose own key can only sign: their number, '=', and a public key's file or a PKCS#11 URI; once for each"
        );

    /// <summary>The keys, in the order that a request has them.</summary>
    public List<(PolicyAdmin Named, CertificateKey Key)> Read(Invocation run, KeyPolicy policy)
    {
        var keys = new SortedDictionary<string, CertificateKey>(StringComparer.Ordinal);
        foreach (var given in run.Get(Option))
        {
            if (given.Split('=', 2) is not [var number, var source] || !number.All(char.IsAsciiDigit))
                throw CommandEndedException.Usage("--recovery-key takes ADMIN=KEY, such as 1=recovery-1.pub");
            var identity = $"{CertificateIdentity.Scheme}admin/{number}";
            if (!policy.Admins.Any(admin => admin.Identity == identity))
                throw CommandEndedException.Usage($"--recovery-key: {identity} is no administrator of '{policy.KeyId}'");
            var key = CertificateFile.ReadPublicKey(run, source);
            if (keys.ContainsValue(key) || policy.Admins.Any(admin => admin.Key == key.Hash))
                throw CommandEndedException.Usage($"the recovery key of {identity} must be a key of its own: nobody gets two pieces");
            if (!keys.TryAdd(identity, key))
                throw CommandEndedException.Usage($"--recovery-key is given twice for {identity}");
        }

        return [.. keys.Select(named => (new PolicyAdmin(named.Key, named.Value.Hash), named.Value))];
    }
}
