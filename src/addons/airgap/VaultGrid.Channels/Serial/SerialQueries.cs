using System.Security.Cryptography;

namespace VaultGrid.Channels;

/// <summary>The outer side's queries: one at a time, each repeated until its reply comes.</summary>
internal sealed class SerialQueries(SerialLine line)
{
    private const int PartMin = 64;
    private const int SilencesBeforeReopening = 5;

    // Random, so that replies to an earlier process that still wait in the device are not taken.
    private uint _sequence = (uint)RandomNumberGenerator.GetInt32(int.MaxValue);
    private int _partSize = SerialFrame.DataMax;

    /// <summary>Asks until there is a reply; null once the query is no longer needed.</summary>
    /// <param name="query">Makes the query for a part of at most the given size.</param>
    /// <param name="isStillNeeded">Is asked after each attempt without a reply, with the number of attempts.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public async Task<SerialFrame?> AskAsync(
        Func<int, SerialFrame> query,
        Func<int, bool> isStillNeeded,
        CancellationToken cancellationToken
    )
    {
        var sequence = ++_sequence;
        for (var attempts = 1; ; attempts++)
        {
            await line.SendAsync(query(_partSize) with { Sequence = sequence }, cancellationToken).ConfigureAwait(false);
            if (line.IsOpen && await line.ReceiveAsync(IsReply, cancellationToken).ConfigureAwait(false) is { } reply)
            {
                _partSize = Math.Min(_partSize + PartMin, SerialFrame.DataMax);
                return reply;
            }

            // Short frames get through noise that spoils every long one.
            _partSize = Math.Max(_partSize / 2, PartMin);
            if (!isStillNeeded(attempts))
                return null;

            // Bluetooth connects when its device is opened.
            if (attempts % SilencesBeforeReopening == 0)
                line.Close();
        }

        bool IsReply(SerialFrame frame) => frame.IsReply && frame.Sequence == sequence;
    }
}
