using VaultGrid.Grains.Custodies;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Approvals;

/// <summary>What the <see cref="DepositGate"/> asks of the wallet, which knows the funds.</summary>
internal interface IScreenedFunds
{
    /// <summary>Calls <paramref name="sign"/>, unless the signature could spend what isn't cleared.</summary>
    Task<Outcome<Attempt>> SpendAsync(Spending spending, Func<Task<Attempt>> sign, CancellationToken cancellationToken);

    /// <summary>Has a key's accounts watched.</summary>
    Task WatchAsync(Hash256 key, CancellationToken cancellationToken);
}

/// <summary>A signature that is asked of a key whose deposits are screened.</summary>
/// <param name="Request">The request or call.</param>
/// <param name="Report">Its bytes and its document.</param>
/// <param name="Policy">The key's newest policy.</param>
/// <param name="Reading">What is signed.</param>
/// <param name="IsWaived">True where the quorum has approved it with the <see cref="ScreeningWaiver"/>.</param>
internal sealed record Spending(SignRequest Request, RequestReport Report, KeyPolicy Policy, SigningReading Reading, bool IsWaived)
{
    /// <summary>True for a replacement or a gap's filler, which enclaves keep within the fee that its request names.</summary>
    public bool IsCovered => ReplacementDocument.Is(Report.Request.Span);

    /// <summary>Refuses what nobody can vouch for.</summary>
    public static Refusal Unjudged(string why) =>
        new(
            RefusalCode.ScreeningHeld,
            $"the key's deposits are screened, and {why}; "
                + $"its quorum can approve a request whose purpose begins with '{ScreeningWaiver.Prefix}'"
        );

    /// <summary>Refuses what may fit once the watcher has caught up.</summary>
    public static Refusal Unread(ulong block) =>
        NotYet($"the watcher has read only to block {block}: see 'vaultgrid wallet watch', and ask again");

    /// <summary>Refuses what can't be told now. The nonce is that of an earlier transaction which must be mined first.</summary>
    public static Refusal NotYet(string why, ulong? nonce = null) =>
        new(RefusalCode.ScreeningWaits, $"deposits are screened, and {why}")
        {
            Reason = new(ReasonKind.DepositsUnread) { Nonce = (long?)nonce },
        };

    /// <summary>Refuses as <see cref="Unjudged"/> does, unless the quorum has waived that.</summary>
    public Refusal? Doubt(string why) => IsWaived ? null : Unjudged(why);
}
