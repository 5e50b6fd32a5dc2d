using System.Globalization;

namespace VaultGrid.Enclave;

/// <summary>Asks an enclave for its status, to tell a hung one from a live one: <c>probe</c>, and the watchdog.</summary>
internal static class Probe
{
    private const int DefaultSeconds = 10;
    private const int MaxSeconds = 3600;

    /// <summary>Runs the command; the exit code.</summary>
    public static async Task<int> RunAsync(string[] arguments)
    {
        if (Parse(arguments) is not var (socket, seconds))
        {
            Notices.Say($"error: probe takes --socket PATH, and optionally --timeout with 1 to {MaxSeconds} seconds");
            return ExitCodes.Usage;
        }

        if (await FailureAsync(socket, TimeSpan.FromSeconds(seconds)) is not { } failure)
            return ExitCodes.Done;
        Notices.Say($"error: {failure}");
        return ExitCodes.Refused;
    }

    /// <summary>Why the enclave gave no status; null if it did, in whatever phase.</summary>
    /// <remarks>Not a ping: the socket's reader answers that even if every thread that handles calls is stuck.</remarks>
    public static async Task<string?> FailureAsync(string socket, TimeSpan timeout)
    {
        await using var connection = new EnclaveConnection(socket);
        using var deadline = new CancellationTokenSource(timeout);
        try
        {
            return (await connection.CallAsync(EnclaveCallKind.Status, default, deadline.Token)).Refusal?.Detail;
        }
        catch (OperationCanceledException)
        {
            return $"the enclave at {socket} did not answer within {timeout.TotalSeconds} s";
        }
    }

    /// <summary>The same from inside, for an enclave that can't connect to its own port.</summary>
    public static async Task<string?> FailureAsync(EnclaveCore core, TimeSpan timeout)
    {
        try
        {
            return (await Task.Run(() => core.Handle(EnclaveCallKind.Status, [])).WaitAsync(timeout)).Refusal?.Detail;
        }
        catch (TimeoutException)
        {
            return $"the enclave did not answer within {timeout.TotalSeconds} s";
        }
    }

    private static (string Socket, int Seconds)? Parse(string[] arguments) =>
        arguments switch
        {
            ["--socket", var socket] => (socket, DefaultSeconds),
            ["--socket", var socket, "--timeout", var text] when Seconds(text) is { } seconds => (socket, seconds),
            ["--timeout", var text, "--socket", var socket] when Seconds(text) is { } seconds => (socket, seconds),
            _ => null,
        };

    private static int? Seconds(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds) && seconds is >= 1 and <= MaxSeconds
            ? seconds
            : null;
}
