namespace VaultGrid.Grains;

/// <summary>Follows one chain (key: its id) for all accounts that are watched. Every command may be repeated.</summary>
[Alias("vg.deposits.watcher.v1")]
public interface IChainWatcherGrain : IGrainWithStringKey
{
    /// <summary>Goes on following the chain, if any account is watched, and tells how far it has come.</summary>
    [Alias("wake")]
    Task<Answer<WatchReport>> WakeAsync(CancellationToken cancellationToken);

    /// <summary>The same for a routine look, which leaves an idle watcher idle: its final block may then be a minute old.</summary>
    [Alias("report")]
    Task<Answer<WatchReport>> ReportAsync(CancellationToken cancellationToken);

    /// <summary>Watches an account's own addresses from now on, and reads the blocks from a height on again if one is given.</summary>
    [Alias("watch")]
    Task<Answer<WatchReport>> WatchAsync(WalletAccount account, ulong? rescanFrom, CancellationToken cancellationToken);

    /// <summary>Accepts the chain that the nodes have now, and ends the alarm.</summary>
    [Alias("resume")]
    Task<Answer<WatchReport>> ResumeAsync(CancellationToken cancellationToken);

    /// <summary>Takes the overdue blocks up to a final one off the list of unread ones.</summary>
    [Alias("give-up")]
    Task<Answer<WatchReport>> GiveUpAsync(ulong through, CancellationToken cancellationToken);

    /// <summary>Holds, blocks or freezes final deposits, as their key's policy and their ledger say.</summary>
    [Alias("hold")]
    Task<Answer<WatchReport>> HoldAsync(ImmutableArray<string> deposits, CancellationToken cancellationToken);

    /// <summary>Adds a verified verdict to a held deposit.</summary>
    [Alias("judge")]
    Task<Answer<WatchReport>> JudgeAsync(string deposit, GivenVerdict verdict, CancellationToken cancellationToken);
}
