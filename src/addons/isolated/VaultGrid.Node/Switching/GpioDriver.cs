using System.Diagnostics;

namespace VaultGrid.Node;

/// <summary>
/// Moves the relays that feed two boards, break before make, and believes the lines that sense their voltage rather than its own orders.
/// </summary>
internal sealed class GpioDriver(Lines lines, TimeSpan discharge) : ISwitchDriver
{
    /// <summary>How long a side may keep voltage after its relay has opened.</summary>
    public static readonly TimeSpan UsualDischarge = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(1);

    public bool Feed(Side side, CancellationToken cancellationToken)
    {
        CutBoth();
        try
        {
            lines.Power(side).Set(true);
            for (var fed = Stopwatch.StartNew(); !cancellationToken.WaitHandle.WaitOne(Poll); )
            {
                if (lines.Fed(side.Other()).IsHigh)
                    throw new IOException(
                        $"the {side.Other().Name()} side has voltage in the {side.Name()} side's turn: both are cut; check the relays"
                    );
                if (lines.Done(side).IsHigh)
                    return true;
                if (side == Side.Inner && fed.Elapsed > Parts.Patience(side))
                    break;
            }

            return false;
        }
        finally
        {
            CutBoth();
        }
    }

    private void CutBoth()
    {
        Side[] both = [Side.Outer, Side.Inner];
        foreach (var side in both)
            lines.Power(side).Set(false);
        for (
            var cut = Stopwatch.StartNew();
            Array.Find(both, side => lines.Fed(side).IsHigh) is not Side.None and var live;
            Thread.Sleep(Poll)
        )
        {
            if (cut.Elapsed > discharge)
                throw new IOException(
                    $"the {live.Name()} side has voltage although its relay was opened: nothing is fed until that is mended"
                );
        }
    }
}
