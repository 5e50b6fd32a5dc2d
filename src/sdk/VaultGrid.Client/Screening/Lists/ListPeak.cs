using System.Globalization;
using System.Text;

namespace VaultGrid.Client;

/// <summary>The largest that a list has been, on the disk, so that neither a restart nor many small losses hide a shrinking.</summary>
internal sealed class ListPeak(string path, ListScreeningOptions options)
{
    private readonly string _file = Path.Combine(
        options.StateDirectory,
        $"list-{Hash256.Sha256(Encoding.UTF8.GetBytes(Path.GetFullPath(path)))}"
    );

    private string? _admitted;
    private Size? _remembered;

    private string Acceptance => $"{path}.accepted";

    /// <summary>Notes the list's size; or says how it has shrunk.</summary>
    public string? Admit(SanctionsList list)
    {
        if (list.Hash == _admitted)
            return null;

        // Only what decodes: a list whose addresses were garbled has shrunk.
        var size = new Size(list.Content.Addresses.Count, list.Content.Entries, list.Content.HasEnd);
        var peak = IsAccepted(list) ? size : _remembered ?? Stored(otherwise: size);
        var wayOut = $"if the list is right, accept it with: echo {list.Hash} > {Acceptance}";
        if (peak is null)
            return $"its earlier size in {_file} can't be read; {wayOut}";
        if (size.LossSince(peak) is { } loss)
            return $"it has shrunk: {loss}; {wayOut}";
        if (!options.IsDryRun)
        {
            DurableFile.CreateDirectory(options.StateDirectory);
            DurableFile.Write(_file, size.AtLeast(peak).ToString());
        }

        _remembered = size.AtLeast(peak);
        _admitted = list.Hash;
        return null;
    }

    private Size? Stored(Size otherwise) => File.Exists(_file) ? Size.Parse(File.ReadAllText(_file)) : otherwise;

    private bool IsAccepted(SanctionsList list) =>
        File.Exists(Acceptance) && File.ReadAllText(Acceptance).Contains(list.Hash, StringComparison.OrdinalIgnoreCase);

    private sealed record Size(int Addresses, int Entries, bool HasEnd)
    {
        public static Size? Parse(string text) =>
            text.Split(' ') is [var first, var second, var third]
            && int.TryParse(first, CultureInfo.InvariantCulture, out var addresses)
            && int.TryParse(second, CultureInfo.InvariantCulture, out var entries)
            && bool.TryParse(third, out var hasEnd)
                ? new(addresses, entries, hasEnd)
                : null;

        public string? LossSince(Size peak)
        {
            if (IsSharp(peak.Addresses, Addresses))
                return $"it has {Addresses} addresses, and had {peak.Addresses}";
            if (IsSharp(peak.Entries, Entries))
                return $"it has {Entries} entries, and had {peak.Entries}";
            return peak.HasEnd && !HasEnd ? "the mark at its end is gone" : null;
        }

        public Size AtLeast(Size peak) => new(Math.Max(Addresses, peak.Addresses), Math.Max(Entries, peak.Entries), HasEnd);

        public override string ToString() => $"{Addresses} {Entries} {HasEnd}";

        // A short list may lose one.
        private static bool IsSharp(int before, int now) => before - now > Math.Max(1, before / 10);
    }
}
