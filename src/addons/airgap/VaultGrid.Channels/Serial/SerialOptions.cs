namespace VaultGrid.Channels;

/// <summary>A serial device, and the timing on its line.</summary>
public sealed record SerialOptions
{
    /// <summary>The baud rate unless another is given.</summary>
    public const int DefaultBaudRate = 115_200;

    // With its start and stop bits.
    private const int BitsPerByte = 10;

    /// <summary>The device, such as <c>/dev/ttyUSB0</c> or <c>/dev/rfcomm0</c>. It needn't exist yet.</summary>
    public required string Device { get; init; }

    /// <summary>The baud rate, with 8 data bits, no parity, one stop bit and no flow control.</summary>
    /// <value>115,200.</value>
    public int BaudRate { get; init; } = DefaultBaudRate;

    /// <summary>How long a reply may take beyond the time that its bytes and the query's need at the baud rate.</summary>
    /// <value>One second.</value>
    public TimeSpan Latency { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>How often the outer side looks for requests and answers, and how soon a lost device is tried again.</summary>
    /// <value>200 milliseconds.</value>
    public TimeSpan Poll { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>How long a request that the inner side refused rests before it is sent again.</summary>
    /// <value>One minute.</value>
    public TimeSpan Rest { get; init; } = TimeSpan.FromMinutes(1);

    // Only one frame of an exchange carries data, and few of its bytes are escaped.
    internal TimeSpan ReplyTimeout => Latency + TimeSpan.FromSeconds((double)SerialFraming.EncodedMax * BitsPerByte / BaudRate);
}
