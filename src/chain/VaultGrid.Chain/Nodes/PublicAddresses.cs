using System.Net;
using System.Net.Sockets;

namespace VaultGrid.Chain;

/// <summary>Tells the Internet's addresses from those with a special purpose, which may lead into a server's own network.</summary>
public static class PublicAddresses
{
    // Outside it lie loopback, link-local, unique local and multicast addresses, and mapped and translated IPv4.
    private static readonly IPNetwork GlobalUnicast = IPNetwork.Parse("2000::/3");

    private static readonly IPNetwork[] Special = Array.ConvertAll(
        [
            "0.0.0.0/8",
            "10.0.0.0/8",
            "100.64.0.0/10",
            "127.0.0.0/8",
            "169.254.0.0/16",
            "172.16.0.0/12",
            "192.0.0.0/24",
            "192.0.2.0/24",
            "192.88.99.0/24",
            "192.168.0.0/16",
            "198.18.0.0/15",
            "198.51.100.0/24",
            "203.0.113.0/24",
            "224.0.0.0/3",
            "168.63.129.16/32", // looks public, and is the host of every machine in Azure
            "2001::/23",
            "2001:db8::/32",
            "2002::/16",
            "3fff::/20",
        ],
        IPNetwork.Parse
    );

    /// <summary>True for an address of the Internet.</summary>
    public static bool Contains(IPAddress address)
    {
        ArgumentNullException.ThrowIfNull(address);
        return (address.AddressFamily == AddressFamily.InterNetwork || (!address.IsIPv4MappedToIPv6 && GlobalUnicast.Contains(address)))
            && !Special.Any(network => network.Contains(address));
    }
}
