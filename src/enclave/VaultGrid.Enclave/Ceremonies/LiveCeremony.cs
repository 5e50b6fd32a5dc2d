namespace VaultGrid.Enclave;

/// <summary>
/// This enclave's part of one ceremony. Any thread may call. Calls are serialised, so that no step can bind the enclave between the check
/// of <see cref="IsBound"/> and the abort.
/// </summary>
internal abstract class LiveCeremony(CeremonyPlan plan, EnclaveClock clock) : IDisposable
{
    private bool _isClosed;

    /// <summary>The plan.</summary>
    public CeremonyPlan Plan => plan;

    /// <summary>The existing key whose shares it carries. The plan of a repair inside another ceremony doesn't name it.</summary>
    public Hash256 Key { get; set; } = plan.Key;

    /// <summary>What it is about.</summary>
    public abstract CeremonySubject Subject { get; }

    /// <summary>When it was last heard of.</summary>
    public DateTimeOffset Heard { get; private set; } = clock.Now;

    /// <summary>
    /// True while it takes no messages: it was given up, or gave way to another, before it had to be held to. Opened again it goes on where
    /// it was.
    /// </summary>
    public bool IsSetAside { get; private set; }

    /// <summary>Until when it keeps its slot, also if it is set aside or left.</summary>
    public DateTimeOffset KeptUntil { get; init; }

    /// <summary>How often it was set aside, or went on again.</summary>
    public long Turn { get; private set; }

    /// <summary>True once the ceremony is over here.</summary>
    public abstract bool IsDone { get; }

    /// <summary>One step at a time.</summary>
    protected Lock Gate { get; } = new();

    /// <summary>True while it takes messages; asked under the gate.</summary>
    protected bool IsLive => !_isClosed && !IsSetAside;

    /// <summary>True if this enclave must not abort the ceremony, because other members may rely on what the enclave has sent.</summary>
    protected abstract bool IsBound { get; }

    /// <summary>
    /// Processes incoming messages and returns the replies. Refuses if the ceremony was set aside since the caller read <see cref="Turn"/>,
    /// because the caller's check for competing ceremonies is then out of date.
    /// </summary>
    public Outcome<CeremonyAnswer> Step(StepCeremonyCall call, long turn, VaultState state, CallContext context)
    {
        lock (Gate)
        {
            if (!IsLive || turn != Turn)
                return CeremonyTable.Unknown(Plan.Id);
            Heard = clock.Now;
            return Take(call, state, context);
        }
    }

    /// <summary>Where it is, with all that was said.</summary>
    public Outcome<CeremonyAnswer> Status(VaultState state, CallContext context)
    {
        lock (Gate)
            return IsLive ? Repeat(state, context) : CeremonyTable.Unknown(Plan.Id);
    }

    /// <summary>Sets it aside, or lets it go on.</summary>
    /// <returns>False where this enclave is bound by it.</returns>
    public bool TrySetAside(bool isAside = true)
    {
        lock (Gate)
        {
            if (isAside && IsBound)
                return false;
            if (IsSetAside != isAside)
                Turn++;
            IsSetAside = isAside;
            if (isAside)
                OnSetAside();
            return true;
        }
    }

    /// <summary>True where nothing can come of it any more; not of one that has come to its end here.</summary>
    /// <param name="coming">The state on disk: a step that is under way here has taken its own by then.</param>
    public bool IsOver(VaultState coming)
    {
        if (!Subject.IsOver(coming))
            return false;
        lock (Gate)
            return !IsDone;
    }

    /// <summary>Destroys its state, on disk too.</summary>
    /// <param name="evenIfBound">True where no other holder can need this enclave's part any more, as after a certificate.</param>
    /// <returns>False where this enclave is bound by it.</returns>
    public bool TryClose(bool evenIfBound = false)
    {
        lock (Gate)
        {
            if (IsBound && !evenIfBound)
                return false;
            End(isForGood: true);
            return true;
        }
    }

    /// <summary>Wipes what is in memory; what is on disk stays for the next start.</summary>
    public void Dispose()
    {
        lock (Gate)
            End(isForGood: false);
    }

    /// <summary>What <see cref="Step"/> does, under the gate.</summary>
    protected abstract Outcome<CeremonyAnswer> Take(StepCeremonyCall call, VaultState state, CallContext context);

    /// <summary>What <see cref="Status"/> does, under the gate.</summary>
    protected abstract Outcome<CeremonyAnswer> Repeat(VaultState state, CallContext context);

    /// <summary>Wipes the secrets that must not stay in memory while the ceremony is set aside. Called under the gate.</summary>
    protected virtual void OnSetAside() { }

    /// <summary>Wipes what is in memory, and destroys what is on disk where it is not needed any more; once.</summary>
    protected abstract void Wipe(bool isForGood);

    private void End(bool isForGood)
    {
        if (_isClosed)
            return;
        _isClosed = true;
        Wipe(isForGood);
    }
}
