namespace VaultGrid.Enclave.Contracts.Coordinating;

/// <summary>A member of a ceremony as its coordinator sees it.</summary>
internal sealed class CeremonyMember(byte place, NodeId node)
{
    public byte Place => place;

    public NodeId Node => node;

    public MemberState State { get; private set; }

    /// <summary>Where it was when it last answered; null if it never has.</summary>
    public CeremonyStage? Stage { get; private set; }

    /// <summary>The places of the members that it waited for when it last answered.</summary>
    public IReadOnlyList<byte> Awaited { get; private set; } = [];

    /// <summary>Its last refusal; null if it has answered since.</summary>
    public Refusal? Refusal { get; private set; }

    /// <summary>How many of the post's messages it has been brought.</summary>
    public int Brought { get; set; }

    /// <summary>How many of them it had been brought when it last answered.</summary>
    public int Answered { get; private set; }

    /// <summary>How many of the changes of session keys it has been told.</summary>
    public int Told { get; set; }

    /// <summary>What its next step proposes.</summary>
    public CeremonyProposal Proposal { get; set; } = CeremonyProposal.None;

    public bool IsOpen => State == MemberState.Open;

    public bool IsResting => State is MemberState.Unreached or MemberState.Failed;

    public bool WasAskedToOpen => State is not (MemberState.New or MemberState.Unreached);

    public bool IsDone => Stage == CeremonyStage.Done;

    public bool IsBoundElsewhere => Refusal?.Code == RefusalCode.StateConflict;

    public void OnAskedToOpen()
    {
        if (!WasAskedToOpen)
            State = IsResting ? MemberState.Failed : MemberState.Unconfirmed;
    }

    public void OnAnswered(CeremonyStage stage, IReadOnlyList<byte> awaited)
    {
        State = MemberState.Open;
        Stage = stage;
        Awaited = awaited;
        Refusal = null;
        Answered = Brought;
    }

    public void OnRefused(Refusal refusal)
    {
        State = MemberState.Failed;
        Refusal = refusal;
        Rewind();
    }

    public void OnKeyRefused(Refusal refusal)
    {
        if (IsOpen)
            return;
        State = WasAskedToOpen ? MemberState.Failed : MemberState.Unreached;
        Refusal = refusal;
    }

    /// <summary>It has forgotten what it had not written down, perhaps between two calls of which none failed.</summary>
    public void OnRestarted()
    {
        if (IsDone)
            return;
        Told = 0;
        Rewind();
    }

    public void EndRest()
    {
        if (IsResting)
            State = WasAskedToOpen ? MemberState.Unconfirmed : MemberState.New;
    }

    /// <summary>Has it opened again, and brought every message once more.</summary>
    public void Reopen()
    {
        if (WasAskedToOpen)
            State = MemberState.Unconfirmed;
        Rewind();
    }

    private void Rewind()
    {
        Brought = 0;
        Answered = 0;
    }
}
