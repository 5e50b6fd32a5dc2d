using System.Text.RegularExpressions;

namespace VaultGrid.ListScreener;

/// <summary>
/// The addresses anywhere in a text file: one to a line, in CSV, JSON or XML, behind <c>ethereum:</c> or a chain's id, in any case, with or
/// without <c>0x</c>. Any thread may call.
/// </summary>
internal sealed partial class AddressList(string path)
{
    private readonly Lock _gate = new();
    private (DateTime Written, long Length) _version;
    private HashSet<string> _addresses = [];

    public int Count => Current().Count;

    public bool Has(string address) => Current().Contains(KeyOf(address));

    private static string KeyOf(string address) =>
        address.ToUpperInvariant() is ['0', 'X', .. var digits] ? digits : address.ToUpperInvariant();

    // The shortest address of Bitcoin has 26 characters.
    [GeneratedRegex("[0-9A-Za-z]{26,}")]
    private static partial Regex Address();

    // Neither the 40 digits of an address nor the 64 of a hash.
    [GeneratedRegex(@"\b0x(?![0-9a-f]{40}\b|[0-9a-f]{64}\b)\w{20,}", RegexOptions.IgnoreCase)]
    private static partial Regex DamagedAddress();

    // A list that is missing or empty clears nothing: it may be about to be written.
    private HashSet<string> Current()
    {
        lock (_gate)
        {
            var file = File.ResolveLinkTarget(path, returnFinalTarget: true) as FileInfo ?? new FileInfo(path);
            if (_version != (file.LastWriteTimeUtc, file.Length))
            {
                var text = File.ReadAllText(path);
                _addresses = [.. Address().Matches(text).Select(match => KeyOf(match.Value))];
                foreach (Match damaged in DamagedAddress().Matches(text))
                    Console.Error.WriteLine($"warning: {path} has {damaged.Value}, which is no whole address");
                _version = (file.LastWriteTimeUtc, file.Length);
            }

            return _addresses.Count > 0 ? _addresses : throw new InvalidDataException($"{path} has no address: save the list as text");
        }
    }
}
