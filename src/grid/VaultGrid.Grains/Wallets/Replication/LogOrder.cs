namespace VaultGrid.Grains.Wallets;

/// <summary>How terms are numbered and entries compared. Pure.</summary>
internal static class LogOrder
{
    private const int RandomBits = 20;

    /// <summary>
    /// A Raft term above the known one. Random low bits tell rival candidates apart. The high bits follow the clock, only so that a forced
    /// recovery from quorum loss outranks the terms in the nodes' logs that it couldn't read.
    /// </summary>
    public static long NextTerm(long known, DateTimeOffset now, long random) =>
        (Math.Max((known >> RandomBits) + 1, now.ToUnixTimeMilliseconds()) << RandomBits) | (random & ((1 << RandomBits) - 1));

    /// <summary>Raft's "more up-to-date": the higher term wins, then the higher index.</summary>
    public static bool IsAfter(this NotePlace one, NotePlace other) => (one.Term, one.Number).CompareTo((other.Term, other.Number)) > 0;
}
