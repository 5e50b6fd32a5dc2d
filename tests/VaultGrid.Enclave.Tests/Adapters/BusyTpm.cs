using System.Buffers.Binary;
using System.Net.Sockets;
using VaultGrid.Testing.Hardware;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Stands in front of a TPM in software and answers some commands itself, as real ones do that are busy, save their memory or see a
/// register change.
/// </summary>
internal sealed class BusyTpm : IDisposable
{
    public const uint Unseal = 0x15E;
    public const uint Sign = 0x15D;
    public const uint DefineSpace = 0x12A;

    private const int HeadLength = 10;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("vg-busy-");
    private readonly Socket _listener = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private readonly string _behind;
    private readonly Task _serving;
    private (uint Command, uint Code, int Times) _answer;

    public BusyTpm(SoftTpm tpm)
    {
        _behind = tpm.Tcti.Split("path=")[1];
        var path = Path.Combine(_folder.FullName, "tpm");
        File.CreateSymbolicLink(path + ".ctrl", _behind + ".ctrl");
        _listener.Bind(new UnixDomainSocketEndPoint(path));
        _listener.Listen();
        Tcti = $"swtpm:path={path}";
        _serving = Task.Factory.StartNew(Serve, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
    }

    public string Tcti { get; }

    /// <summary>How often a command is still answered with a code instead of being done.</summary>
    public int Left => _answer.Times;

    public void Answer(uint command, uint code, int times) => _answer = (command, code, times);

    public void Dispose()
    {
        _listener.Dispose();
        _serving.Wait();
        _folder.Delete(recursive: true);
    }

    private void Serve()
    {
        try
        {
            while (true)
            {
                using var caller = _listener.Accept();
                using var tpm = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
                tpm.Connect(new UnixDomainSocketEndPoint(_behind));
                while (Read(caller) is { } command)
                    caller.Send(Refused(command) ?? Done(tpm, command));
            }
        }
        catch (Exception closed) when (closed is SocketException or ObjectDisposedException)
        {
            // The listener was closed.
        }
    }

    private byte[]? Refused(byte[] command)
    {
        if (_answer.Times == 0 || BinaryPrimitives.ReadUInt32BigEndian(command.AsSpan(6)) != _answer.Command)
            return null;
        _answer.Times--;
        return new WireWriter().U16(0x8001).U32(HeadLength).U32(_answer.Code).ToArray();
    }

    private static byte[] Done(Socket tpm, byte[] command)
    {
        tpm.Send(command);
        return Read(tpm)!;
    }

    // Tag (2), length of all (4), command or return code (4); null where the other side has gone.
    private static byte[]? Read(Socket from)
    {
        var head = new byte[HeadLength];
        if (!Fill(from, head))
            return null;
        byte[] message = [.. head, .. new byte[BinaryPrimitives.ReadInt32BigEndian(head.AsSpan(2)) - HeadLength]];
        return Fill(from, message.AsSpan(HeadLength)) ? message : null;
    }

    private static bool Fill(Socket from, Span<byte> room)
    {
        while (!room.IsEmpty)
        {
            var read = from.Receive(room);
            if (read == 0)
                return false;
            room = room[read..];
        }

        return true;
    }
}
