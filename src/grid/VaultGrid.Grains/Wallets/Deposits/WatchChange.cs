using VaultGrid.Grains.Events;

namespace VaultGrid.Grains.Wallets;

/// <summary>One step of a chain's watcher: all that is stored in one commit.</summary>
/// <param name="before">The state that it follows.</param>
/// <param name="now">Its time.</param>
public sealed class WatchChange(ChainWatchState before, DateTimeOffset now)
{
    // Unread blocks that lie closer together are one gap.
    private const ulong GapsApart = 32;

    private const string DecimalsAlarm = "decimals",
        UnreadAlarm = "untraced",
        BalanceAlarm = "balance",
        FinalEvent = "deposit.final";

    private readonly List<Movement> _movements = [];
    private readonly List<ChainBlock> _blocks = [];
    private readonly List<ScreeningCase> _cases = [];
    private readonly List<NewEvent> _events = [];
    private readonly Dictionary<string, byte[]> _sources = [];

    /// <summary>The state that it follows.</summary>
    public ChainWatchState Before { get; } = before;

    /// <summary>The next state. Its tip joins the kept blocks, and those above it are forgotten.</summary>
    public ChainWatchState State { get; internal set; } = before with { Version = before.Version + 1 };

    /// <summary>An account's own addresses, which are watched from now on.</summary>
    public IReadOnlyList<WatchedAddress> Addresses { get; internal set; } = [];

    /// <summary>The accounts from which refused deposits can be returned. Those that exist stay as they are.</summary>
    public IReadOnlyList<DepositPayer> Payers { get; internal set; } = [];

    /// <summary>New and changed movements. Of two with one id, the later counts.</summary>
    public IReadOnlyList<Movement> Movements => _movements;

    /// <summary>Blocks below the tip whose hashes are kept from now on.</summary>
    public IReadOnlyList<ChainBlock> Blocks => _blocks;

    /// <summary>The Bitcoin transactions that made coins on deposit addresses, by id.</summary>
    public IReadOnlyDictionary<string, byte[]> Sources => _sources;

    /// <summary>The cases of held deposits. Of two for one sheet, the later counts.</summary>
    public IReadOnlyList<ScreeningCase> Cases => _cases;

    internal DateTimeOffset Now => now;

    /// <summary>What the feed gets.</summary>
    public IReadOnlyList<NewEvent> Events => _events;

    /// <summary>Records a change that leaves the movement's state as it is.</summary>
    internal Movement Amend(Movement movement)
    {
        // In microseconds, so that no rate of changes runs ahead of the clock.
        State = State with { Sequence = Math.Max(State.Sequence + 1, 1000 * now.ToUnixTimeMilliseconds()) };
        var numbered = movement.Number == 0 ? movement with { Number = State.Sequence, Seen = now } : movement;
        _movements.Add(numbered with { Sequence = State.Sequence });
        return _movements[^1];
    }

    /// <summary>Records a movement in a new state, with its event if it is a deposit that is announced.</summary>
    internal Movement Move(Movement movement, MovementState state)
    {
        var moved = Amend(
            movement with
            {
                State = state,
                Changed = now,
                Due = state == MovementState.Seen ? movement.Due : null,
                Finalised = state == MovementState.Final ? now : movement.Finalised,
            }
        );
        return Announce(moved);
    }

    /// <summary>Records a final deposit whose screening has moved on, with its event.</summary>
    internal Movement Screen(Movement deposit)
    {
        var isCleared = deposit.Screening!.State is ScreeningState.Cleared or ScreeningState.Released;
        var screened = Amend(deposit with { Changed = now, IsUncredited = isCleared ? null : deposit.IsUncredited });

        // One that was held only after it had been credited must not be credited again.
        if (!isCleared || deposit.IsUncredited is true)
            Announce(screened);
        return isCleared && deposit.Screening.LastFreeze() is not null ? Announce(Amend(screened), "deposit.unfrozen") : screened;
    }

    /// <summary>Stores a deposit's case as it is now.</summary>
    internal void List(ScreeningCase deposit) => _cases.Add(deposit);

    internal void KeepSource(string hash, byte[] transaction) => _sources[hash] = transaction;

    internal void Raise(string kind, string detail) =>
        _events.Add(NewEvent.AlarmRaised(null, now, new AlarmNotice(kind, detail) { Chain = State.Chain }));

    internal void Clear(string kind, string detail) =>
        _events.Add(NewEvent.AlarmCleared(null, now, new AlarmNotice(kind, detail) { Chain = State.Chain }));

    /// <summary>Holds an account's deposits of a token, in the place of an earlier hold of them, and raises its alarm.</summary>
    internal void Hold(TokenHold hold)
    {
        State = State with { Holds = [.. HoldsBeside(hold), hold] };
        _events.Add(NewEvent.AlarmRaised(hold.Account, now, new(DecimalsAlarm, hold.Detail) { Chain = State.Chain }));
    }

    internal void EndHold(TokenHold hold)
    {
        State = State with { Holds = HoldsBeside(hold) is [_, ..] others ? others : null };
        var notice = new AlarmNotice(DecimalsAlarm, $"the held deposits of {hold.Token.Symbol} are released") { Chain = State.Chain };
        _events.Add(NewEvent.AlarmCleared(hold.Account, now, notice));
    }

    /// <summary>Keeps the hash of a block below the tip, unless its height has one.</summary>
    internal void Keep(ChainBlock block) => _blocks.Add(block);

    /// <summary>
    /// Takes another list of unread blocks. Each gap that becomes overdue raises the alarm, so that an old one hides no new one; where
    /// traces aren't wanted, only the first without them does.
    /// </summary>
    internal void List(ImmutableList<UnreadBlocks> unread, bool wantsTraces = true)
    {
        var known = State.Unread.FindAll(entry => entry.IsOverdue);
        State = State with { Unread = unread };
        if (unread.Find(entry => entry.IsOverdue && !known.Exists(other => IsOneGap(entry, other))) is { } news)
            Raise(UnreadAlarm, $"{news.Words()}: deposits there may be missing, and the watcher goes on trying");
        else if (known.Count > 0 && !unread.Exists(entry => entry.IsOverdue))
            Clear(UnreadAlarm, "no unread block is overdue any more");

        bool IsOneGap(UnreadBlocks one, UnreadBlocks other) =>
            one.Cause == other.Cause
            && (
                (one.From <= other.Through + GapsApart && other.From <= one.Through + GapsApart)
                || (one.Cause == UnreadCause.Traces && !wantsTraces)
            );
    }

    /// <summary>Tells of addresses whose balances have contradicted a block, with one alarm for each account.</summary>
    internal void Contradict(IReadOnlyList<BalanceDifference> differences)
    {
        State = State with { Differences = State.Differences + differences.Count };
        foreach (var (account, detail) in differences.DistinctBy(difference => difference.Account))
            Withhold(account, $"{detail}; only what balances show is credited");
    }

    /// <summary>Tells an account that the balances and the books of its addresses disagree.</summary>
    internal void Withhold(string account, string detail) =>
        _events.Add(NewEvent.AlarmRaised(account, now, new(BalanceAlarm, detail) { Chain = State.Chain }));

    // Programs credit on deposit.final, so a held deposit has that only once it is cleared.
    private Movement Announce(Movement movement, string? type = null)
    {
        if (movement is not { Kind: MovementKind.Deposit, IsHeld: null, IsOnlyClaimed: null })
            return movement;

        type ??= (movement.State, movement.Screening?.State) switch
        {
            (MovementState.Seen, _) => "deposit.seen",
            (MovementState.Lost, _) => "deposit.lost",
            (_, ScreeningState.Waiting) => "deposit.held",
            (_, ScreeningState.Refused) => "deposit.refused",
            (_, ScreeningState.Returned) => "deposit.returned",
            (_, ScreeningState.Blocked) => "deposit.blocked",
            (_, ScreeningState.Frozen) => "deposit.frozen",
            _ => FinalEvent,
        };
        var onceFor = type == FinalEvent ? movement.Id : null;
        _events.Add(
            new NewEvent(type, movement.Account, movement.Sequence, now, new EventBody { Deposit = movement }) { OnceFor = onceFor }
        );
        return movement;
    }

    private ImmutableList<TokenHold> HoldsBeside(TokenHold hold) =>
        State.Holds?.RemoveAll(other => (other.Account, other.Token.Contract) == (hold.Account, hold.Token.Contract)) ?? [];
}
