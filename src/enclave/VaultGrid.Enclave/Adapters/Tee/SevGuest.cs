using System.Buffers.Binary;
using System.Runtime.InteropServices;
using VaultGrid.Enclave.Native;

namespace VaultGrid.Enclave;

/// <summary>The keys that an SNP processor derives for its guest (AMD's publication 56860, MSG_KEY_REQ; linux/sev-guest.h).</summary>
internal static class SevGuest
{
    /// <summary>The driver's device.</summary>
    public const string Device = "/dev/sev-guest";

    // _IOWR('S', 1, struct snp_guest_request_ioctl)
    private const nuint GetDerivedKey = 0xC020_5301;
    private const int ReadWrite = 2;
    private const int RequestLength = 32;
    private const int ResponseLength = 64;
    private const int KeyAt = 32;

    // The chip's own key. The default would be the VLEK where there is one, which all of a provider's machines share.
    private const uint Vcek = 1 << 1;

    // The policy is mixed in so that a guest launched for debugging gets another key.
    private const ulong GuestPolicy = 1 << 0;
    private const ulong Measurement = 1 << 3;
    private const ulong TcbVersion = 1 << 5;

    private const int CommittedTcbAt = 0x1E0;
    private const int LaunchTcbAt = 0x1F0;

    /// <summary>Sends a request of 32 bytes to the processor, and receives its 64.</summary>
    /// <exception cref="AdapterException">The driver failed.</exception>
    public delegate void KeyRequest(ReadOnlySpan<byte> request, Span<byte> response);

    /// <summary>The highest level of firmware whose key the guest that made a report may ask for.</summary>
    public static ulong HighestTcb(ReadOnlySpan<byte> report)
    {
        Span<byte> parts = stackalloc byte[sizeof(ulong)];
        for (var part = 0; part < parts.Length; part++)
            parts[part] = Math.Min(report[CommittedTcbAt + part], report[LaunchTcbAt + part]);
        return BinaryPrimitives.ReadUInt64LittleEndian(parts);
    }

    /// <summary>True if any part of a level is above that of another.</summary>
    public static bool Exceeds(ulong tcb, ulong other) =>
        Enumerable.Range(0, sizeof(ulong)).Any(part => (byte)(tcb >> (8 * part)) > (byte)(other >> (8 * part)));

    /// <summary>The key of this chip, measurement and policy, for a level of firmware.</summary>
    /// <exception cref="AdapterException">The processor gave none.</exception>
    public static SecretBytes DeriveKey(KeyRequest send, uint vmpl, ulong tcb)
    {
        Span<byte> request = stackalloc byte[RequestLength];
        BinaryPrimitives.WriteUInt32LittleEndian(request, Vcek);
        BinaryPrimitives.WriteUInt64LittleEndian(request[8..], GuestPolicy | Measurement | TcbVersion);
        BinaryPrimitives.WriteUInt32LittleEndian(request[16..], vmpl);
        BinaryPrimitives.WriteUInt64LittleEndian(request[24..], tcb);

        using var response = new SecretBytes(ResponseLength);
        send(request, response.Span);
        if (BinaryPrimitives.ReadUInt32LittleEndian(response.Span) is not 0 and var status)
            throw new AdapterException(
                $"the processor derives no key (status 0x{status:x}); where the provider has turned the chip's key off, give --tee-ephemeral"
            );
        return response.Slice(KeyAt, ResponseLength - KeyAt);
    }

    /// <summary>The <see cref="KeyRequest"/> of a real machine.</summary>
    public static unsafe void RequestKey(ReadOnlySpan<byte> request, Span<byte> response)
    {
        var device = Posix.Open(Device, ReadWrite | Posix.CloseOnExec);
        if (device < 0)
            throw new AdapterException($"{Device} can't be opened for reading and writing: {Marshal.GetLastPInvokeErrorMessage()}");
        try
        {
            fixed (
                byte* from = request,
                    to = response
            )
            {
                // struct snp_guest_request_ioctl { __u8 msg_version; __u64 req_data, resp_data, exitinfo2; }
                var call = stackalloc ulong[] { 1, (ulong)from, (ulong)to, 0 };
                if (Posix.Control(device, GetDerivedKey, (nint)call) != 0)
                    throw new AdapterException(
                        $"{Device} failed: {Marshal.GetLastPInvokeErrorMessage()} (0x{call[3]:x}); it may work again only after a reboot"
                    );
            }
        }
        finally
        {
            _ = Posix.Close(device);
        }
    }
}
