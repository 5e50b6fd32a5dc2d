namespace VaultGrid.Node;

/// <summary>Runs the cycles: outer part, nobody, inner part, nobody.</summary>
internal sealed class Switch(Interlock interlock, ISwitchDriver driver)
{
    private static readonly TimeSpan AfterFailure = TimeSpan.FromSeconds(1),
        Moment = TimeSpan.FromMilliseconds(20);

    public Outcome<Done> Run(CancellationToken cancellationToken)
    {
        using var operating = interlock.TryOperate();
        if (operating is null)
            return new Refusal(RefusalCode.EnclaveBusy, "another switch runs this node");

        // The inner part first: it finishes what a power cut interrupted, and says at once whether store and randomness are in order.
        if (!Turn(Side.Inner, cancellationToken) && !cancellationToken.IsCancellationRequested)
            return new Refusal(RefusalCode.EnclaveFault, "the inner part does not start");
        while (!cancellationToken.IsCancellationRequested)
        {
            if (!Turn(Side.Outer, cancellationToken) || !Turn(Side.Inner, cancellationToken))
                cancellationToken.WaitHandle.WaitOne(AfterFailure);
        }

        return default(Done);
    }

    private bool Turn(Side side, CancellationToken cancellationToken)
    {
        try
        {
            return Move(side, cancellationToken) && driver.Feed(side, cancellationToken);
        }
        finally
        {
            Move(Side.None, cancellationToken);
        }
    }

    private bool Move(Side side, CancellationToken cancellationToken)
    {
        while (!interlock.TryMove(side))
        {
            if (cancellationToken.WaitHandle.WaitOne(Moment))
                return false;
        }

        return true;
    }
}
