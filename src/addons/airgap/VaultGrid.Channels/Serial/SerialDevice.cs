using System.IO.Ports;

namespace VaultGrid.Channels;

internal static class SerialDevice
{
    /// <summary>Opens the device in raw mode at its baud rate. Disposing of the stream closes it.</summary>
    /// <exception cref="IOException">It is missing, busy, forbidden or no serial device.</exception>
    public static Stream Open(SerialOptions options)
    {
        try
        {
            // The port is only the settings of its stream. Disposing of the port itself would wait for unsent bytes, also on a dead line.
            var port = new SerialPort(options.Device, options.BaudRate, Parity.None, dataBits: 8, StopBits.One)
            {
                Handshake = Handshake.None,
            };
            port.Open();
            return port.BaseStream;
        }
        catch (Exception failure) when (failure is UnauthorizedAccessException or ArgumentException)
        {
            throw new IOException(failure.InnerException?.Message ?? failure.Message, failure);
        }
    }
}
