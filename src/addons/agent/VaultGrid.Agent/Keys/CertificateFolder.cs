using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace VaultGrid.Agent;

/// <summary>
/// The certificates beside keys: PEM files with a certificate and then its chain, found by public key. Of two for one key, the one that
/// expires later counts. One caller at a time.
/// </summary>
internal sealed class CertificateFolder(string? directory)
{
    private const int FileLimit = 64 * 1024;

    private Dictionary<(string Path, DateTime Written, long Length), CertificateChain?> _files = [];
    private Dictionary<string, CertificateChain> _byKey = [];

    public IReadOnlyList<ReadOnlyMemory<byte>> Of(ReadOnlyMemory<byte> subjectPublicKeyInfo) =>
        _byKey.Count > 0 && !subjectPublicKeyInfo.IsEmpty && _byKey.TryGetValue(KeyOf(subjectPublicKeyInfo), out var chain)
            ? chain.Certificates
            : [];

    /// <summary>Reads the files that changed. If the directory can't be read, the certificates stay as they were.</summary>
    public void Reload(Action<string> warn)
    {
        if (directory is null)
            return;
        try
        {
            _files = new DirectoryInfo(directory)
                .EnumerateFiles()
                .Where(file => file.Extension is ".pem" or ".crt")
                .Select(file => (FileInfo?)file.ResolveLinkTarget(returnFinalTarget: true) ?? file)
                .Where(file => file.Exists)
                .Select(file => (Path: file.FullName, Written: file.LastWriteTimeUtc, file.Length))
                .Distinct()
                .ToDictionary(
                    stamp => stamp,
                    stamp => _files.GetValueOrDefault(stamp) ?? (stamp.Length <= FileLimit ? Load(stamp.Path) : null)
                );
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            warn($"can't read the certificates in {directory}: {fault.Message}");
            return;
        }

        foreach (var unread in _files.Where(file => file.Value is null))
            warn($"{unread.Key.Path} is left out: expected a readable file of at most {FileLimit} bytes with certificates in PEM");
        _byKey = _files
            .Values.OfType<CertificateChain>()
            .GroupBy(chain => chain.Key)
            .ToDictionary(same => same.Key, same => same.MaxBy(chain => chain.Expires)!);
    }

    private static CertificateChain? Load(string path)
    {
        var all = new X509Certificate2Collection();
        try
        {
            all.ImportFromPemFile(path);
            return all is [var leaf, ..]
                ? new CertificateChain(
                    Convert.ToHexString(leaf.GetPublicKey()),
                    leaf.NotAfter,
                    [.. all.Select(each => (ReadOnlyMemory<byte>)each.RawData)]
                )
                : null;
        }
        catch (Exception fault) when (fault is CryptographicException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
        finally
        {
            foreach (var certificate in all)
                certificate.Dispose();
        }
    }

    private static string KeyOf(ReadOnlyMemory<byte> subjectPublicKeyInfo)
    {
        var fields = new AsnReader(subjectPublicKeyInfo, AsnEncodingRules.DER).ReadSequence();
        _ = fields.ReadSequence();
        return Convert.ToHexString(fields.ReadBitString(out _));
    }

    private sealed record CertificateChain(string Key, DateTime Expires, IReadOnlyList<ReadOnlyMemory<byte>> Certificates);
}
