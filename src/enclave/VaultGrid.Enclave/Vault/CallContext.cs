namespace VaultGrid.Enclave;

/// <summary>
/// The context of one call. Code that changes the state or uses a key must go through it, so that the answer waits for the disk and for
/// witnesses. One thread at a time.
/// </summary>
/// <param name="kind">Which call.</param>
/// <param name="vault">The state and the audit log.</param>
internal sealed class CallContext(EnclaveCallKind kind, SealedVault vault)
{
    /// <summary>The state now: a snapshot.</summary>
    public VaultState State => vault.State;

    /// <inheritdoc cref="SealedVault.Coming"/>
    public VaultState Coming => vault.Coming;

    /// <summary>What the call wrote into the audit log.</summary>
    public CallEntries Entries { get; } = new();

    /// <summary>The step that the call took and that waits for witnesses; null for none.</summary>
    public WaitingVersion? LeftWaiting { get; set; }

    /// <summary>
    /// Changes the state. The phase is checked again under the vault's gate, because it may have changed since the call arrived.
    /// </summary>
    /// <param name="decide">The next state and the answer.</param>
    /// <param name="note">What the audit log says of a change where the step doesn't say it: no change goes without.</param>
    public Outcome<T> Change<T>(Func<VaultState, Outcome<Step<T>>> decide, Func<T, AuditNote>? note = null)
        where T : notnull =>
        vault.Change<T>(
            state =>
            {
                if (!PhaseTable.Answers(state.Phase, kind))
                    return PhaseTable.Refused(state.Phase, $"{kind} calls");
                if (!decide(state).Is(out var step, out var refusal))
                    return refusal;

                // Here, because policies arrive by many calls.
                if (!ReferenceEquals(step.Next.Keys, state.Keys))
                    step = step with { Next = step.Next.WithoutCarriedOutRemovals() };
                return ReferenceEquals(step.Next, state) || step.Note is not null
                    ? step
                    : step with
                    {
                        Note = note?.Invoke(step.Answer) ?? new AuditNote($"call.{(byte)kind}"),
                    };
            },
            this
        );

    /// <summary>Answers under the vault's gate, without a change.</summary>
    public Outcome<T> Exclusive<T>(Func<VaultState, Outcome<T>> answer)
        where T : notnull => Change<T>(state => answer(state).Is(out var value, out var refusal) ? new Step<T>(state, value) : refusal);

    /// <summary>Has the audit log tell of what changed no state: the answer waits until that is on disk.</summary>
    public void Note(AuditNote note) => vault.Trail.Write(note, Entries);

    /// <summary>The same where the call still has work to do: the log's own thread brings the entry to disk meanwhile.</summary>
    public void NoteAhead(AuditNote note) => vault.Trail.WriteAhead(note, Entries);

    /// <summary>Has the audit log tell of an answer; not of a refusal.</summary>
    public Outcome<T> Noted<T>(Outcome<T> outcome, Func<T, AuditNote?> note)
        where T : notnull
    {
        if (outcome.Is(out var answer, out _) && note(answer) is { } written)
            Note(written);
        return outcome;
    }
}
