namespace VaultGrid.Node;

/// <summary>Runs one part once, if it is its turn.</summary>
internal static class Parts
{
    /// <summary>How long a side is fed at most. The outer part waits for work as long as there is none.</summary>
    public static TimeSpan Patience(Side side) => side == Side.Inner ? TimeSpan.FromMinutes(5) : Timeout.InfiniteTimeSpan;

    public static Outcome<Done> Run(Side side, NodeSettings settings, CancellationToken cancellationToken)
    {
        var notItsTurn = new Refusal(
            RefusalCode.PhaseRefused,
            $"it is not the {side.Name()} part's turn: 'vaultgrid-node switch' starts it when the other part is off"
        );
        if (settings.Gpio is null)
        {
            using var turn = settings.Directory.Interlock.TryEnter(side);
            return turn is null ? notItsTurn : Work(side, settings, cancellationToken);
        }

        if (!settings.Lines.Fed(side).IsHigh || settings.Lines.Fed(side.Other()).IsHigh)
            return notItsTurn;
        try
        {
            return Work(side, settings, cancellationToken);
        }
        finally
        {
            settings.Lines.Done(side).Set(true);
        }
    }

    private static Outcome<Done> Work(Side side, NodeSettings settings, CancellationToken cancellationToken)
    {
        using var mailbox = new Mailbox(settings.Mailbox);
        return side == Side.Inner
            ? InnerPart.Run(settings, mailbox)
            : OuterPart.RunAsync(settings, mailbox, cancellationToken).GetAwaiter().GetResult();
    }
}
