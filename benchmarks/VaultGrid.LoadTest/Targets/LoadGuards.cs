using System.Net;
using VaultGrid.Client.Grains;

namespace VaultGrid.LoadTest;

/// <summary>What load is put on only when an option says so: other hosts, and real money.</summary>
internal static class LoadGuards
{
    private static readonly string[] TestChains =
    [
        "eip155:1337",
        "eip155:31337",
        "eip155:17000",
        "eip155:560048",
        "eip155:11155111",
        "bitcoin:regtest",
        "bitcoin:testnet",
    ];

    /// <param name="text">A URL.</param>
    /// <param name="mayBeRemote">Whether <c>--allow-remote</c> is given; null where that option has no say.</param>
    public static Uri Address(string text, bool? mayBeRemote)
    {
        if (!Uri.TryCreate(text, UriKind.Absolute, out var address) || address.Scheme is not ("http" or "https"))
            throw new UsageException("an address is a URL, such as https://127.0.0.1:8443");
        CheckHost(address.IdnHost, mayBeRemote);
        return address;
    }

    public static void CheckDatabase(string connection, bool mayBeRemote)
    {
        // A path is the directory of a socket on this machine.
        foreach (var host in DatabaseConnection.Parse(connection).Host?.Split(',').Where(host => !host.StartsWith('/')) ?? [])
            CheckHost(Uri.TryCreate($"tcp://{host.Trim()}", UriKind.Absolute, out var read) ? read.IdnHost : host, mayBeRemote);
    }

    public static void CheckChain(WalletAccountStatus account, TargetSettings settings)
    {
        if (TestChains.Contains(account.Chain))
            return;
        if (!settings.MayBeRealMoney)
            throw new UsageException(
                $"'{account.Name}' is on {account.Chain}, whose money may be real: if you mean that, give --real-money"
            );
        if (settings.MostPayments is null)
            throw new UsageException("with --real-money, say with --max-payments how many payments the run may make");
    }

    public static void CheckHost(string host, bool? mayBeRemote)
    {
        if (mayBeRemote is true || host == "localhost" || (IPAddress.TryParse(host, out var address) && IPAddress.IsLoopback(address)))
            return;
        var wayOut = mayBeRemote is null ? "an exchange is driven on loopback alone" : "if it is yours to load, give --allow-remote";
        throw new UsageException($"{host} is no loopback address: {wayOut}");
    }
}
