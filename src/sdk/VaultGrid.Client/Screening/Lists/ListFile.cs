namespace VaultGrid.Client;

/// <summary>A list on the disk, which is read again when it has changed. One thread at a time.</summary>
internal sealed class ListFile(string path, ListScreeningOptions options)
{
    // OFAC publishes when it has news, at times weeks apart.
    private const int PublicationGapDays = 30;

    private readonly ListPeak _peak = new(path, options);
    private Stamp[] _stamps = [];
    private Outcome<SanctionsList> _list;

    /// <summary>The list as it is now, or why nothing may be cleared on it.</summary>
    public Outcome<SanctionsList> Current()
    {
        try
        {
            if (!Load().Is(out var list, out var refusal))
                return Unfit(refusal.Detail);
            return (CheckAge(list) ?? _peak.Admit(list)) is { } fault ? Unfit(fault) : list;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return Unfit(fault.Message);
        }
    }

    private Refusal Unfit(string cause) =>
        new(RefusalCode.InputMalformed, $"nothing is cleared on {path}: {cause}") { Reason = ReasonKind.SanctionsListUnfit };

    private Outcome<SanctionsList> Load()
    {
        var stamps = Stamps();
        if (stamps.SequenceEqual(_stamps))
            return _list;
        if (stamps[0].Length == 0)
            return new Refusal(RefusalCode.InputMalformed, "it is empty, or no regular file");
        using var file = File.OpenRead(stamps[0].Path);
        using var comments = stamps is [_, var second] ? File.OpenRead(second.Path) : null;
        var list = SanctionsList.Read(file, comments);
        if (!stamps.SequenceEqual(Stamps()))
            return new Refusal(RefusalCode.InputMalformed, "it is being written; write a new list beside it, and rename that");
        _stamps = stamps;
        return _list = list;
    }

    private Stamp[] Stamps()
    {
        var anyCase = new EnumerationOptions { MatchCasing = MatchCasing.CaseInsensitive };
        var file = new FileInfo(path);
        var own = Stamp.Of(file);
        var comments = file.Directory!.EnumerateFiles(OfacCsvList.CommentsNameOf(path), anyCase).Select(Stamp.Of);
        return [own, .. comments.OrderByDescending(stamp => stamp.Written).Take(1)];
    }

    private string? CheckAge(SanctionsList list)
    {
        var now = options.Time.GetUtcNow().UtcDateTime;
        var oldest = _stamps.MinBy(stamp => stamp.Written);
        if (now - oldest.Written > options.MaxAge)
            return $"{Path.GetFileName(oldest.Path)} is old, written {oldest.Written:u}; download it again, or touch a list that you keep";
        var days = DateOnly.FromDateTime(now).DayNumber - list.Published?.DayNumber;
        return days > options.MaxAge.TotalDays + PublicationGapDays
            ? $"it is old, published {list.Published:O}; download the newest, or raise --max-age"
            : null;
    }

    private readonly record struct Stamp(string Path, DateTime Written, long Length)
    {
        // Kubernetes replaces a mounted file by turning a link.
        public static Stamp Of(FileInfo named)
        {
            var file = named.ResolveLinkTarget(returnFinalTarget: true) as FileInfo ?? named;
            return new(file.FullName, file.LastWriteTimeUtc, file.Length);
        }
    }
}
