namespace VaultGrid.Benchmarks;

/// <summary>Where results go. The manual quotes the record, so only a whole run in which every group counted replaces it.</summary>
internal static class Destination
{
    public const string Record = "benchmarks/results";
    public const string Trials = "artifacts/bench";

    public static DirectoryInfo Of(DirectoryInfo? asked, bool isWhole, Referee referee)
    {
        if (asked is not null && Path.GetRelativePath(Record, asked.FullName) != ".")
            return asked;
        return new DirectoryInfo(isWhole && !referee.HasDropped ? Record : Trials);
    }
}
