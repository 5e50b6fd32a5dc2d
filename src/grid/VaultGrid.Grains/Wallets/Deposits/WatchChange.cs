using VaultGrid.Grains.Events;

namespace VaultGrid.Grains.Wallets;

/// <summary>One step of a chain's watcher: all that is stored in one commit.</summary>
/// <param name="before">The state that it follows.</param>
/// <param name="now">Its time.</param>
public sealed class WatchChange(ChainWatchState before, DateTimeOffset now)
{
    // Untraced blocks that lie closer together are one gap.
    private const ulong GapsApart = 32;

    private const string DecimalsAlarm = "decimals";

    private readonly List<Movement> _movements = [];
    private readonly List<NewEvent> _events = [];
    private readonly Dictionary<string, byte[]> _sources = [];

    /// <summary>The next state. Its tip joins the kept blocks, and those above it are forgotten.</summary>
    public ChainWatchState State { get; internal set; } = before with { Version = before.Version + 1 };

    /// <summary>An account's own addresses, which are watched from now on.</summary>
    public IReadOnlyList<WatchedAddress> Addresses { get; internal init; } = [];

    /// <summary>New and changed movements. Of two with one id, the later counts.</summary>
    public IReadOnlyList<Movement> Movements => _movements;

    /// <summary>The Bitcoin transactions that made coins on deposit addresses, by id.</summary>
    public IReadOnlyDictionary<string, byte[]> Sources => _sources;

    /// <summary>What the feed gets.</summary>
    public IReadOnlyList<NewEvent> Events => _events;

    /// <summary>Records a change that leaves the movement's state as it is.</summary>
    internal Movement Amend(Movement movement)
    {
        State = State with { Sequence = State.Sequence + 1 };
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
        if (moved is not { Kind: MovementKind.Deposit, IsHeld: null, IsOnlyClaimed: null })
            return moved;

        var type = state switch
        {
            MovementState.Seen => "deposit.seen",
            MovementState.Final => "deposit.final",
            _ => "deposit.lost",
        };
        var onceFor = state == MovementState.Final ? moved.Id : null;
        _events.Add(new NewEvent(type, moved.Account, moved.Sequence, now, new EventBody { Deposit = moved }) { OnceFor = onceFor });
        return moved;
    }

    internal void KeepSource(string hash, byte[] transaction) => _sources[hash] = transaction;

    internal void Raise(string kind, string detail) =>
        _events.Add(NewEvent.AlarmRaised(null, State.Version, now, new AlarmNotice(kind, detail) { Chain = State.Chain }));

    internal void Clear(string kind, string detail) =>
        _events.Add(NewEvent.AlarmCleared(null, State.Version, now, new AlarmNotice(kind, detail) { Chain = State.Chain }));

    /// <summary>Holds an account's deposits of a token, in the place of an earlier hold of them, and raises its alarm.</summary>
    internal void Hold(TokenHold hold)
    {
        State = State with { Holds = [.. HoldsBeside(hold), hold] };
        _events.Add(NewEvent.AlarmRaised(hold.Account, State.Version, now, new(DecimalsAlarm, hold.Detail) { Chain = State.Chain }));
    }

    internal void EndHold(TokenHold hold)
    {
        State = State with { Holds = HoldsBeside(hold) is [_, ..] others ? others : null };
        var notice = new AlarmNotice(DecimalsAlarm, $"the held deposits of {hold.Token.Symbol} are released") { Chain = State.Chain };
        _events.Add(NewEvent.AlarmCleared(hold.Account, State.Version, now, notice));
    }

    /// <summary>
    /// Notes that a block was read without traces. Where they are wanted, an old gap that can't be closed hides no new one.
    /// </summary>
    internal void LackTraces(ulong block, bool areWanted)
    {
        if (State.Untraced is null || (areWanted && block > State.Untraced.Through + GapsApart))
            Raise("untraced", $"block {block} was read without traces: coin that contracts pay is not found until it is rescanned");
        var (from, through) = State.Untraced ?? new BlockRange(block, block);
        State = State with { Untraced = new(Math.Min(from, block), Math.Max(through, block)) };
    }

    /// <summary>Notes that a block was read again, with traces.</summary>
    internal void GainTraces(ulong block)
    {
        if (State.Untraced is not { } range || range.From != block)
            return;
        State = State with { Untraced = block < range.Through ? range with { From = block + 1 } : null };
        if (State.Untraced is null)
            Clear("untraced", $"all blocks through {block} are traced");
    }

    private ImmutableList<TokenHold> HoldsBeside(TokenHold hold) =>
        State.Holds?.RemoveAll(other => (other.Account, other.Token.Contract) == (hold.Account, hold.Token.Contract)) ?? [];
}
