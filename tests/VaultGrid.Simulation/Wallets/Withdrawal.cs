using System.Globalization;
using System.Text.RegularExpressions;

namespace VaultGrid.Simulation;

/// <summary>An order, and what its backend and the judges have learnt of it. No two have the same <see cref="Payout"/>.</summary>
internal sealed class Withdrawal
{
    /// <summary>The end of one that was refused for good. Its id is free, so it is never repeated.</summary>
    public const string Refused = "refused";

    public required string Id { get; init; }

    public required Account Account { get; init; }

    public required Asset Asset { get; init; }

    public required int Payee { get; init; }

    public required decimal Amount { get; init; }

    public required TimeSpan Ordered { get; init; }

    /// <summary>When administrators begin to look at it; null where the backend signs.</summary>
    public TimeSpan? ApproversCome { get; init; }

    /// <summary>Null where it expires as late as the wallet allows.</summary>
    public TimeSpan? Lifetime { get; set; }

    public bool GivesWay { get; set; }

    public bool FillsGaps { get; set; }

    public bool RaisesFees { get; set; }

    public bool IsBatched { get; set; }

    public DailyTotal? Total { get; set; }

    public Claim? Claim { get; set; }

    /// <summary>The nonce or the coins of each transaction that was sent for it.</summary>
    public List<string[]> SentPlaces { get; } = [];

    /// <summary>The grid's last answer, unless that was a refusal.</summary>
    public PaymentStatus? Status { get; set; }

    /// <summary>The cause that the grid has named last.</summary>
    public Cause? Told { get; set; }

    /// <summary>Why the backend still asks about it; null while it doesn't.</summary>
    public string? Awaits { get; set; }

    /// <summary>True where its payee was in the book from its order until the grid took that; null before.</summary>
    public bool? WasListed { get; set; }

    public TimeSpan? LastApproved { get; set; }

    /// <summary>True where it was seen without a nonce while it waited for approvals.</summary>
    public bool GaveWay { get; set; }

    /// <summary>True where it has had its nonce while every node was up.</summary>
    public bool HadNonceWithAllNodes { get; set; }

    /// <summary>True where a node has gone away since, and may have taken room in a total with it.</summary>
    public bool HasLostNode { get; set; }

    /// <summary>True where fees have been above its ceiling ever since its first approval.</summary>
    public bool WasApprovedBeyondCeiling { get; set; }

    /// <summary>The chain's fee level when it was last sped up.</summary>
    public int SpedUpTo { get; set; }

    /// <summary>Set while a true cause keeps it from being sped up.</summary>
    public Cause? SpeedUpRefusal { get; set; }

    public bool MayBeCancelled { get; set; }

    public int CancellationsUnderWay { get; set; }

    public int TimesFreed { get; set; }

    /// <summary>The first end that the backend was told.</summary>
    public string? End { get; set; }

    public TimeSpan? Ended { get; set; }

    /// <summary>Its notes were lost while no block had it.</summary>
    public bool IsExcused { get; set; }

    /// <summary>A known failure holds it up, which is reported once.</summary>
    public bool HasBrokenPromise { get; set; }

    public bool IsOwnCall => ApproversCome is null;

    public bool IsSigned => Status?.Hash is not null;

    public long? Nonce => Status?.Nonce;

    public bool MayBeUnderpriced =>
        Told == Cause.Fees || Account.Chain.FeeLevel > Math.Max(SpedUpTo, Account.Chain.FeeLevelsSince(Ordered).Min());

    // The wallet cuts times to whole seconds.
    public TimeSpan ShortestLife => (Lifetime ?? (IsOwnCall ? TimeSpan.FromMinutes(5) : TimeSpan.FromDays(1))) - TimeSpan.FromSeconds(1);

    public Payout Payout => field ??= new(Account.Chain.Ledger.StrangerAddress(Payee), Asset.Contract, Asset.Units(Amount));

    public int TimesPaid => Asset.PaidTo(Payout.To).Count(transfer => transfer.Amount == Payout.Units);

    public bool AwaitsApprovers(TimeSpan time) => time < ApproversCome;

    public bool IsNamedIn(string sentence) => Regex.IsMatch(sentence, $@"\b{Id}\b");

    public PaymentOrder OrderAt(DateTimeOffset now) =>
        new()
        {
            Id = Id,
            To = Payout.To,
            Amount = Amount.ToString(CultureInfo.InvariantCulture),
            Asset = Asset.Contract is null ? null : Asset.Symbol,
            Unlisted = true,
            GivesWay = GivesWay ? true : null,
            FillGaps = FillsGaps ? true : null,
            RaiseFees = RaisesFees ? true : null,
            Expires = now + Lifetime,
        };
}
