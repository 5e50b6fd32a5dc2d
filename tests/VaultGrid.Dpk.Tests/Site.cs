using System.Net;
using System.Net.Sockets;
using VaultGrid.Chain.Evm;

namespace VaultGrid.Dpk.Tests;

/// <summary>
/// A chain with a registry and its key manager. The owner's key is in this process; docs/more/dpk.md and the demonstration have it in a
/// vault.
/// </summary>
public sealed class Site : IAsyncLifetime
{
    public string Folder { get; } = Directory.CreateTempSubdirectory("vg-dpk-").FullName;

    public LocalAccount Owner { get; } = new(SecretBytes.Random(32));

    public LocalChain Chain { get; private set; } = null!;

    public LocalRegistry Registry { get; private set; } = null!;

    public DpkNetwork Network => Registry.Network;

    public RegistryContract Contract => new(Network.Contract);

    public async ValueTask InitializeAsync()
    {
        Chain = await LocalChain.StartAsync(Folder);
        await Chain.CallAsync("anvil_autoImpersonateAccount", true);
        Registry = new LocalRegistry(Chain, Folder);
        await Registry.DeployAsync(Owner.Address);
        await ManageAsync();
    }

    public Task ManageAsync(Func<KeyManagerOptions, KeyManagerOptions>? change = null) =>
        Registry.ManageAsync(Owner, change?.Invoke(Registry.NewMachine()) ?? Registry.NewMachine());

    public Task<DeviceModule> ListedAsync() => Registry.RegisterAsync(Registry.Install());

    public async Task DoAsync(EthereumAddress from, EvmCall call) =>
        Assert.True((await Chain.TransactAsync(call with { From = from })).Succeeded);

    public async ValueTask DisposeAsync()
    {
        await Registry.DisposeAsync();
        await Chain.DisposeAsync();
        Owner.Dispose();
        Directory.Delete(Folder, recursive: true);
    }
}

internal static class Checks
{
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    public static IPEndPoint AnyPort => new(IPAddress.Loopback, 0);

    public static CancellationToken InTime => new CancellationTokenSource(Patience).Token;

    public static string Refused<T>(RefusalCode code, Outcome<T> outcome)
        where T : notnull
    {
        Assert.True(outcome.Refusal?.Code == code, $"expected {code.Name()}, got {outcome.Refusal?.ToString() ?? "a value"}");
        return outcome.Refusal!.Detail;
    }

    public static string HexOf(SecretBytes secret) => Convert.ToHexStringLower(secret.PublicPart(0));

    public static DeviceModule Reopen(DeviceModule device, TimeProvider? time = null) =>
        DeviceModule.Open(Path.GetDirectoryName(device.Folder.Identity)!, time).Value;

    public static TcpListener Listening()
    {
        var listener = new TcpListener(AnyPort);
        listener.Start();
        return listener;
    }

    public static async Task<Stream> NextAsync(this TcpListener listener) =>
        new NetworkStream(await listener.AcceptSocketAsync(InTime), ownsSocket: true);

    public static async Task<(Stream Client, Stream Server)> PairAsync()
    {
        using var listener = Listening();
        return (await Endpoints.ConnectAsync(listener.LocalEndpoint, InTime), await listener.NextAsync());
    }

    /// <summary>The bytes cut at every place, with a bit changed at every place, and with one more.</summary>
    public static IEnumerable<byte[]> Damaged(byte[] bytes) =>
        Enumerable
            .Range(0, bytes.Length)
            .SelectMany(at => (byte[][])[bytes[..at], [.. bytes[..at], (byte)(bytes[at] ^ (1 << (at % 8))), .. bytes[(at + 1)..]]])
            .Append([.. bytes, 0]);
}
