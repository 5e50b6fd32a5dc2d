using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Text;

namespace VaultGrid.Boot;

/// <summary>Gives the first network card its address, by the ioctls of netdevice(7).</summary>
internal static class Network
{
    private const string Card = "eth0";

    // linux/sockios.h
    private const nuint AddRoute = 0x890B,
        SetFlags = 0x8914,
        SetAddress = 0x8916,
        SetMask = 0x891C;

    // IFF_UP and RTF_UP; RTF_GATEWAY.
    private const byte Up = 0x1,
        ByGateway = 0x2;

    public static void Configure(NodeSettings settings)
    {
        _ = Machine.WaitFor(
            () => Directory.Exists($"/sys/class/net/{Card}") ? Card : null,
            "the machine has no network card that is known"
        );
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        Span<byte> mask = stackalloc byte[4];
        BinaryPrimitives.WriteUInt32BigEndian(mask, uint.MaxValue << (32 - settings.PrefixLength));

        Linux.Must("set its address", Linux.Control(socket.SafeHandle, SetAddress, OfCard(Socketed(settings.Address))));
        Linux.Must("set its network's mask", Linux.Control(socket.SafeHandle, SetMask, OfCard(Socketed(new IPAddress(mask)))));
        Linux.Must("start its network card", Linux.Control(socket.SafeHandle, SetFlags, OfCard([Up, 0])));
        if (settings.Gateway is { } gateway)
            Linux.Must($"use the gateway {gateway}", Linux.Control(socket.SafeHandle, AddRoute, DefaultRoute(gateway)));
        Notices.Say($"the enclave will listen at {settings.Address}:{settings.Port}");
    }

    // struct ifreq: the card's name in 16 bytes, then the value.
    private static byte[] OfCard(ReadOnlySpan<byte> value)
    {
        var request = new byte[40];
        Encoding.ASCII.GetBytes(Card, request);
        value.CopyTo(request.AsSpan(16));
        return request;
    }

    // struct rtentry: destination at 8, gateway at 24, mask at 40, flags at 56.
    private static byte[] DefaultRoute(IPAddress gateway)
    {
        var route = new byte[120];
        Socketed(IPAddress.Any).CopyTo(route, 8);
        Socketed(gateway).CopyTo(route, 24);
        Socketed(IPAddress.Any).CopyTo(route, 40);
        MemoryMarshal.Write<ushort>(route.AsSpan(56), Up | ByGateway);
        return route;
    }

    // struct sockaddr_in
    private static byte[] Socketed(IPAddress address) => new IPEndPoint(address, 0).Serialize().Buffer[..16].ToArray();
}
